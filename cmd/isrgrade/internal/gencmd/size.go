package gencmd

import (
	"errors"
	"fmt"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/inputfile"
)

// This file keeps gen from writing a suite that is too large to be read again.

var errTooLarge = errors.New("the cases would be too large to read again")

// withSizeAdvice is for an error about the size of random cases. Any other error stays as it is.
func withSizeAdvice(err error) error {
	if errors.Is(err, errTooLarge) {
		return usage.Errorf("%w; give a smaller --count or --commands", err)
	}
	return err
}

// checkExpectedSize judges the size of a suite from a sample of its random traces, before the long work of choosing
// them. The traces of a focused suite are shortened, so a sample says nothing about them.
func checkExpectedSize(track *gen.Exercise, options gen.Options, asPairs bool) error {
	const sampleSize = 50
	if options.Focused || options.Count <= sampleSize {
		return nil
	}
	var size int64
	for index := range sampleSize {
		trace, err := gen.Candidate(track, options, index)
		if err != nil {
			return usage.Wrap(err)
		}
		for _, file := range export.SuiteFiles([]cases.Case{{Trace: trace.WithReplies()}}, asPairs) {
			size += int64(len(file.Data))
		}
	}
	return checkTotal(size * int64(options.Count) / sampleSize)
}

// checkSize returns an error that wraps errTooLarge if the files exceed a limit of [cases.Track.Load].
func checkSize(files []export.File) error {
	var total int64
	for _, file := range files {
		if len(file.Data) > cases.MaxFileSize {
			const text = "%w: %s exceeds the limit of %d MiB for one file"
			return fmt.Errorf(text, errTooLarge, file.Name, cases.MaxFileSize/inputfile.MiB)
		}
		total += int64(len(file.Data))
	}
	return checkTotal(total)
}

func checkTotal(size int64) error {
	if size <= cases.MaxFolderSize {
		return nil
	}
	const text = "%w: about %d MiB, and the limit for a folder is %d MiB"
	return fmt.Errorf(text, errTooLarge, size/inputfile.MiB+1, cases.MaxFolderSize/inputfile.MiB)
}
