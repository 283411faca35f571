package machine

import (
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
	"isrgrade/internal/sourceline"
)

// locationRulePrefix begins the SARIF rule id of a location, which is a source line suspected of a
// fault. The rest of the id is the kind of evidence against the line, such as grader.EvidenceCrash.
const locationRulePrefix = "location-"

// locationFindings returns a finding for each suspected source line. If the grader found a variable with
// a wrong value (result.Divergence), that variable is described in the findings for the lines that set
// it. If no such line is known, the variable gets a finding of its own.
func locationFindings(result grader.Result) []finding {
	var all []finding
	variable, reported := "", false
	if result.Divergence != nil {
		variable = wording.DivergenceText(*result.Divergence)
	}
	for i, one := range result.Locations {
		message := wording.LocationText(result, one) + "."
		if one.Evidence == grader.EvidenceState {
			message, reported = strings.TrimSpace(variable+" "+message), true
		}
		if one.Fix != "" && one.Change != grader.ChangeRemove {
			message += " With the change: " + wording.Clip(wording.Visible(strings.TrimSpace(one.Fix)), wording.MaxExcerpt)
		}
		all = append(all, finding{locationPlace(result, one), locationRulePrefix + one.Evidence, message, strconv.Itoa(i)})
	}
	if variable != "" && !reported {
		all = append(all, finding{likeliestPlace(result), locationRulePrefix + grader.EvidenceState, variable, ""})
	}
	return all
}

// locationPlace returns the file and line of a location. The file's path is built from the path that the
// user gave for the program.
func locationPlace(result grader.Result, one grader.Location) place {
	switch {
	case len(result.Sources) > 0:
		return place{path.Join(result.Program, one.File), one.Line}
	case one.File == filepath.Base(result.Program):
		return place{result.Program, one.Line}
	default:
		return place{path.Join(path.Dir(filepath.ToSlash(result.Program)), one.File), one.Line}
	}
}

// likeliestPlace returns the source line most likely to cause a wrong answer. If several mistakes were
// diagnosed, it falls back to [mainPlace], since it is unknown which mistake a location belongs to.
func likeliestPlace(result grader.Result) place {
	at := slices.IndexFunc(result.Locations, func(one grader.Location) bool {
		return one.Evidence == grader.EvidenceEdit || one.Evidence == grader.EvidenceState
	})
	if at < 0 || len(result.Mistakes) > 1 {
		return mainPlace(result)
	}
	return locationPlace(result, result.Locations[at])
}

// place is a line of the program's source.
type place struct {
	file string
	line int // 1-based
}

// sourceFiles returns the files that a finding can point to, the main file first.
func sourceFiles(result grader.Result) []string {
	if len(result.Sources) == 0 {
		return []string{result.Program}
	}
	var files []string
	for _, name := range result.Sources {
		files = append(files, path.Join(result.Program, name))
	}
	return files
}

// mainPlace is the first line of the main file, for a finding without a known line.
func mainPlace(result grader.Result) place { return place{sourceFiles(result)[0], 1} }

// firstOwnPlace returns the position of the first stack frame that lies in one of the program's own
// files. The frames were parsed from the program's output, so they may name any file.
func firstOwnPlace(result grader.Result, frames []sourceline.Frame) (place, bool) {
	files := sourceFiles(result)
	for _, frame := range frames {
		// The program was built from a copy in another folder, so the paths cannot be compared exactly.
		if file := sourceline.ClosestFile(files, frame.File); file != "" && frame.Line > 0 {
			return place{file, frame.Line}, true
		}
	}
	return place{}, false
}

// placeOf returns the line to blame for a failed case, preferring the site of a crash.
func placeOf(result grader.Result, one grader.CaseResult) place {
	if one.Evidence != nil {
		stderr := strings.Join(one.Evidence.Stderr, "\n")
		if at, found := firstOwnPlace(result, slices.Concat(sourceline.AnyStack(stderr), sourceline.Mentions(stderr))); found {
			return at
		}
	}
	crash := slices.IndexFunc(result.Locations, func(l grader.Location) bool { return l.Evidence == grader.EvidenceCrash })
	if crash >= 0 && one.Verdict == grader.RunTimeError {
		return locationPlace(result, result.Locations[crash])
	}
	return likeliestPlace(result)
}

// firstPlace returns the first line of the program that the compiler's output mentions.
func firstPlace(result grader.Result) place {
	output := result.Build.Output
	if at, found := firstOwnPlace(result, slices.Concat(sourceline.PythonStack(output), sourceline.Mentions(output))); found {
		return at
	}
	return mainPlace(result)
}

// finding is one problem of the program, with a file and a line, for display in an editor or a code
// scanning tool.
type finding struct {
	place
	rule    string // a mistake's id, a verdict, or the rule of a location
	message string
	// stage tells apart findings that have the same rule and file. It is the stage of a failed case, the
	// index of a location in Result.Locations, or "" for any other finding.
	stage string
}

const warningRule = locationRulePrefix + grader.EvidenceWarning

// level returns the finding's severity, as SARIF and GitHub name it.
func (f finding) level() string {
	if f.rule == warningRule {
		return "warning"
	}
	return "error"
}

// title returns the heading for a finding on a source line.
func (f finding) title() string {
	if f.rule == locationRulePrefix+grader.EvidenceEdit {
		return wording.ConfirmedTitle
	}
	return wording.SuspectedTitle
}

// findings returns the problems of a program, most useful first.
func findings(result grader.Result) []finding {
	if build := result.Build; build != nil {
		return []finding{{firstPlace(result), string(grader.CompileFailed), wording.BuildNote(build), ""}}
	}
	all := locationFindings(result)
	for _, d := range diagnoses(result) {
		all = append(all, finding{likeliestPlace(result), d.rule, d.message, ""})
	}
	for _, one := range firstFailures(result) {
		if one.Verdict == grader.JudgeError {
			continue // a failure of the grader has no place in the program's source
		}
		parts := append([]string{wording.CaseName(one) + ": " + wording.FailureTitle(one)}, failureParts(one)...)
		all = append(all, finding{placeOf(result, one), string(one.Verdict), strings.Join(parts, "; "), one.Stage})
	}
	return all
}

func failureParts(one grader.CaseResult) []string {
	parts := wording.NonEmpty(one.Reason)
	if one.Expected != "" || one.Actual != "" {
		parts = append(parts, "expected "+lineOr(one.Expected, "no further line"), "found "+lineOr(one.Actual, "no line"))
	}
	return parts
}

// firstFailures returns the first failed case of each stage.
func firstFailures(result grader.Result) []grader.CaseResult {
	var first []grader.CaseResult
	seen := map[string]bool{}
	for _, one := range wording.FailedCases(result) {
		if !seen[one.Stage] {
			seen[one.Stage] = true
			first = append(first, one)
		}
	}
	return first
}
