package report

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/runner/source/sourceline"
)

// position is a line of the program's source.
type position struct {
	file string
	line int // 1-based
}

// locationPosition returns the file and line of a location, a source line suspected of a fault. The file's path
// is built from the path that the user gave for the program.
func locationPosition(result result.Result, location result.Location) position {
	switch {
	case len(result.Sources) > 0: // the program is a folder
		return position{path.Join(result.Program, location.File), location.Line}
	case location.File == filepath.Base(result.Program):
		return position{result.Program, location.Line}
	default:
		return position{path.Join(path.Dir(filepath.ToSlash(result.Program)), location.File), location.Line}
	}
}

// positionOf returns the first line of a finding at which an edit removed it, or else [mainPosition].
func positionOf(r result.Result, f findings.Finding) position {
	if at := slices.IndexFunc(f.Locations, wording.IsConfirmed); at >= 0 {
		return locationPosition(r, f.Locations[at])
	}
	return mainPosition(r)
}

// likeliestPosition returns the line to blame for any wrong answer. That is known only if there is a single finding.
func likeliestPosition(r result.Result) position {
	if shown := findings.Of(r, false /* detailed */).Findings; len(shown) == 1 {
		return positionOf(r, shown[0])
	}
	return mainPosition(r)
}

// sourceFiles returns the files that a finding can point to, the main file first.
func sourceFiles(result result.Result) []string {
	if len(result.Sources) == 0 {
		return []string{result.Program}
	}
	var files []string
	for _, name := range result.Sources {
		files = append(files, path.Join(result.Program, name))
	}
	return files
}

// mainPosition is the first line of the main file, for a finding without a known line.
func mainPosition(result result.Result) position { return position{sourceFiles(result)[0], 1} }

// firstOwnPosition returns the position of the first stack frame that lies in one of the program's own
// files. The frames were parsed from the program's output, so they may name any file.
func firstOwnPosition(result result.Result, frames []sourceline.Frame) (position, bool) {
	files := sourceFiles(result)
	for _, frame := range frames {
		// The program was built from a copy in another folder, so the paths cannot be compared exactly.
		if file := sourceline.ClosestFile(files, frame.File); file != "" && frame.Line > 0 {
			return position{file, frame.Line}, true
		}
	}
	return position{}, false
}

// casePosition returns the line to blame for a failed case, preferring the site of a crash.
func casePosition(r result.Result, c result.CaseResult) position {
	if c.Evidence != nil {
		stderr := strings.Join(c.Evidence.Stderr, "\n")
		if at, found := firstOwnPosition(r, slices.Concat(sourceline.AnyStack(stderr), sourceline.Mentions(stderr))); found {
			return at
		}
	}
	crash := slices.IndexFunc(r.Locations, func(l result.Location) bool { return l.Evidence == result.EvidenceCrash })
	if crash >= 0 && c.Verdict == result.RunTimeError {
		return locationPosition(r, r.Locations[crash])
	}
	return likeliestPosition(r)
}

// buildErrorPosition returns the first line of the program that the compiler's output mentions.
func buildErrorPosition(result result.Result) position {
	output := result.Build.Output
	if at, found := firstOwnPosition(result, slices.Concat(sourceline.PythonStack(output), sourceline.Mentions(output))); found {
		return at
	}
	return mainPosition(result)
}
