package report

import (
	"path"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/internal/sourceline"
)

// place is a line of the program's source that editors can go to.
type place struct {
	file string
	line int // from 1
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

// firstOwnPlace returns the first of the frames that is in the program's own files, whatever
// else a program prints.
func firstOwnPlace(result grader.Result, frames []sourceline.Frame) (place, bool) {
	files := sourceFiles(result)
	for _, frame := range frames {
		// Compilers name a copy of the file, in another folder.
		if file := sourceline.ClosestFile(files, frame.File); file != "" && frame.Line > 0 {
			return place{file, frame.Line}, true
		}
	}
	return place{}, false
}

// placeOf gives the line to look at for a failed case: where it crashed, if that is
// known.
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

// firstPlace is where a compiler's output names a line of the program first.
func firstPlace(result grader.Result) place {
	output := result.Build.Output
	if at, found := firstOwnPlace(result, slices.Concat(sourceline.PythonStack(output), sourceline.Mentions(output))); found {
		return at
	}
	return mainPlace(result)
}

// finding is one thing that is wrong, as editors and code scanning list them.
type finding struct {
	place
	rule    string // a mistake's id, a verdict, or the rule of a location
	message string
	stage   string // of the failed case, or the rank of a location; "" for other findings
}

// warningRule is the rule of a compiler warning.
const warningRule = locationRulePrefix + grader.EvidenceWarning

// level returns the finding's severity, as SARIF and GitHub name it.
func (f finding) level() string {
	if f.rule == warningRule {
		return "warning"
	}
	return "error"
}

// findings gives what is wrong with a program, the most telling first.
func findings(result grader.Result) []finding {
	if build := result.Build; build != nil {
		return []finding{{firstPlace(result), string(grader.CompileFailed), buildNote(build), ""}}
	}
	all := locationFindings(result)
	failures := firstFailures(result)
	for _, claim := range result.Mistakes {
		all = append(all, finding{likeliestPlace(result), claim.ID, claimText(claim), ""})
	}
	for _, b := range result.Behavior {
		all = append(all, finding{likeliestPlace(result), behaviorRulePrefix + b.Rule, behaviorText(b) + ". " + b.Should, ""})
	}
	for _, one := range failures {
		if one.Verdict == grader.JudgeError {
			continue // our fault is none of the program's lines
		}
		parts := append([]string{caseName(one) + ": " + failureTitle(one)}, failureParts(one)...)
		all = append(all, finding{placeOf(result, one), string(one.Verdict), strings.Join(parts, "; "), one.Stage})
	}
	return all
}

func failureParts(one grader.CaseResult) []string {
	parts := notEmpty(one.Reason)
	if one.Expected != "" || one.Actual != "" {
		parts = append(parts, "expected "+lineOr(one.Expected, "no further line"), "found "+lineOr(one.Actual, "no line"))
	}
	return parts
}
