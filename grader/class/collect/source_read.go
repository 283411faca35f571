package collect

import (
	"bytes"
	"errors"
	"io/fs"
	"path/filepath"
	"strings"

	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
	"isrgrade/runner/source/scan"
	"isrgrade/runner/toolchain"
)

// This file reads the source files of a submission, to show them on the student's page.

// Limits on the amount of source code that one student's page shows.
const (
	maxSourceFiles = 40
	MaxSourceBytes = 128 << 10
)

// ReadSource adds to source the text of one part of a submission: a file, or the source files in a folder or an
// unpacked archive. Their names start with part.Label, such as "code.zip". It does not follow links.
func ReadSource(source *result.Source, part intake.Part) {
	root, left := part.Path, MaxSourceBytes
	for _, file := range source.Files {
		left -= len(file.Text)
	}
	_ = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return nil
		case path != root && entry.IsDir() && osfile.IsToolFolder(entry.Name()):
			return fs.SkipDir
		case !entry.Type().IsRegular() || path != root && !isSourceFile(entry.Name()):
			return nil
		case left == 0 || len(source.Files) == maxSourceFiles:
			source.Truncated = true
			return fs.SkipAll
		}
		text, err := osfile.ReadStart(osfile.OpenNoFollow, path, left+1)
		if err != nil || bytes.IndexByte(text, 0) >= 0 {
			return nil
		}
		if len(text) > left {
			text, source.Truncated = text[:left], true
		}
		left -= len(text)
		name := entry.Name()
		if relative, err := filepath.Rel(root, path); err == nil && path != root {
			name = filepath.ToSlash(relative)
		}
		source.Files = append(source.Files, result.SourceFile{
			Name: strings.TrimPrefix(part.Label+"/"+name, "/"), Text: string(text),
		})
		return nil
	})
}

func isSourceFile(name string) bool {
	_, known := CommentsOf(name)
	return !strings.HasPrefix(name, ".") && (known || strings.EqualFold(name, "Makefile"))
}

// CommentsOf returns the comment syntax of a file. It reports false if the file is not source code.
func CommentsOf(file string) (scan.Comments, bool) {
	comments, ok := toolchain.CommentsOf(strings.ToLower(filepath.Ext(file)))
	return scan.Comments(comments), ok
}

// Source reads the submission's source code, provided that its files still have the given digest. A
// failure is not an error; the student's page then shows no source code.
func (e Submission) Source(content string) (source result.Source, ok bool) {
	if now, err := e.Digest(); err != nil || now != content || e.IsPlaceholder() {
		return source, false
	}
	err, _ := e.WithUnpackedCopy(func(staged intake.Staged) error {
		for _, part := range staged.Parts {
			ReadSource(&source, part)
		}
		return nil
	})
	return source, err == nil || errors.As(err, new(*archive.RefusedError))
}
