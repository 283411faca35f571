package html

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases/play"
	"isrgrade/grader/report/internal/findings"
	"isrgrade/grader/report/internal/picture"
	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
)

// studentPage is the data for the template student.html. Control characters in its strings have already
// been replaced by visible symbols.
type studentPage struct {
	Frame
	result.Result

	Exercise    string // the track's title; "" for an unknown track
	VerdictText string
	Passed      bool
	Facts       []fact
	Hidden      string // a sentence on the hidden cases, or ""
	NotRun      string // a sentence on the skipped cases, or ""
	StageBars   []stageBar
	Summary     findings.Summary
	Findings    []findingView
	Failures    []failureView
	Rows        []caseRow
	Source      Source
	SourceViews []sourceView
}

type fact struct{ Name, Value string }

// stageBar is a stage with the length of its bar, 0 to 100.
type stageBar struct {
	result.StageResult
	Percent   int64
	CasesText string
}

// findingView is one fault, with the small trace or else the failed case that shows it.
type findingView struct {
	findings.Finding
	Example *counterexampleView
	Failure *failureView
	Picture *picture.Picture // of the trace or the case; only the first finding with one has it
}

type counterexampleView struct {
	result.Counterexample
	Paste            string // shell command that feeds the trace to the program; see wording.PasteCommand
	PlaygroundURL    string // URL that opens the trace in the site's playground; "" for none
	Lines            []traceLine
	Expected, Actual wording.MarkedLine
}

type traceLine struct {
	Text string
	Kind string // "comment", "reply", "last" (the command whose reply is wrong) or ""
}

type failureView struct {
	result.CaseResult
	DisplayName      string
	Title            string
	Expected, Actual wording.MarkedLine
	HasLines         bool
	Input            []traceLine
	DiffLines        []diffLine
	Replay, Paste    string // shell commands that check this case again, and that feed its input to the program
}

type diffLine struct{ Kind, Text string }

type caseRow struct {
	result.CaseResult
	DisplayName string
	VerdictText string
	Passed      bool
	// Measurements holds the wall time in ms, the CPU time in ms and the peak memory in MiB. For a hidden
	// case whose measurements are withheld, it holds dashes.
	Measurements [3]string
}

func newStudentPage(frame Frame, raw result.Result, tracks Tracks) studentPage {
	r := wording.MapStrings(raw, wording.VisibleLines)
	page := studentPage{
		Frame: frame, Result: r,
		VerdictText: wording.VerdictText(r.Verdict), Passed: r.Verdict == result.Accepted,
		Facts: facts(r), Hidden: wording.HiddenText(r), NotRun: wording.NotRunText(r),
	}
	const detailed, noPraise = true, ""
	all := findings.Of(r, detailed)
	page.Summary, page.Failures = findings.Summarize(r, all, noPraise), otherFailures(r, all)
	for _, finding := range all {
		page.Findings = append(page.Findings, newFindingView(r, finding))
	}
	for i, finding := range findings.Of(raw, detailed) { // the picture escapes text by itself
		if i < len(all) && (finding.Trace != nil || finding.Case != nil) {
			page.Findings[i].Picture = newPicture(raw, finding, tracks)
			break
		}
	}
	for _, stage := range r.Stages {
		page.StageBars = append(page.StageBars, stageBar{stage, Percent(wording.StageProgress(stage)), passedText(stage)})
	}
	if track, found := tracks(r.Track); found {
		page.Exercise = track.Title
	}
	if r.Build != nil { // the build failed
		return page // no case was run, so the table would show only zeros
	}
	for _, c := range r.Cases {
		page.Rows = append(page.Rows, caseRow{c, wording.CaseName(c), wording.VerdictText(c.Verdict), c.Verdict == result.Accepted, measurements(c)})
	}
	return page
}

// isWithheld reports whether a case is hidden and its measurements have been concealed.
func isWithheld(c result.CaseResult) bool {
	return c.Hidden && c.WallMS == 0 && c.CPUMS == 0 && c.PeakRSSKB == 0
}

func measurements(c result.CaseResult) [3]string {
	if isWithheld(c) {
		return [3]string{"–", "–", "–"}
	}
	return [3]string{strconv.FormatInt(c.WallMS, 10), strconv.FormatInt(c.CPUMS, 10), Megabytes(c.PeakRSSKB)}
}

func passedText(stage result.StageResult) string {
	if stage.NotRun == stage.Cases {
		return "not run"
	}
	return wording.WithNotRun(fmt.Sprintf("%d of %d", stage.Passed, stage.Cases), stage)
}

// Percent returns score as a percentage, rounded down, or 0 if maxScore is 0.
func Percent(score, maxScore result.Points) int64 {
	if maxScore == 0 {
		return 0
	}
	return int64(score) * 100 / int64(maxScore)
}

// Megabytes formats KiB as MiB with one decimal.
func Megabytes(kib int64) string {
	const kibPerMiB = 1024
	tenths := (kib*10 + kibPerMiB/2) / kibPerMiB
	return strconv.FormatInt(tenths/10, 10) + "." + strconv.FormatInt(tenths%10, 10)
}

func facts(result result.Result) []fact {
	all := []fact{{"Program", result.Program}, {"Graded file", result.GradedFile}, {"Language", result.Language}, {"Submission", result.ID}, {"Late", result.Late}}
	all = append(all, usageFacts(result.Cases)...)
	all = append(all, fact{"SHA-256", result.SHA256})
	if result.Seed != 0 {
		all = append(all, fact{"Seed", strconv.FormatUint(result.Seed, 10)})
	}
	all = append(all, fact{"Confinement", result.Confinement}, fact{"Grader", result.Grader}, fact{"Check again", result.Command})
	return slices.DeleteFunc(all, func(f fact) bool { return f.Value == "" })
}

// usageFacts returns the total CPU time and the peak memory of the cases, or nothing if none was measured.
func usageFacts(all []result.CaseResult) []fact {
	used := wording.UsageOf(all)
	if used == (wording.Usage{}) {
		return nil
	}
	scope := ""
	if slices.ContainsFunc(all, isWithheld) {
		scope = ", without the hidden cases"
	}
	return []fact{
		{"Total CPU time", strconv.FormatInt(used.CPUMS, 10) + " ms" + scope},
		{"Peak memory", Megabytes(used.PeakRSSKB) + " MiB" + scope},
	}
}

func newFindingView(result result.Result, finding findings.Finding) findingView {
	view := findingView{Finding: finding}
	if finding.Trace != nil {
		view.Example = newCounterexampleView(result, &finding.Trace.Counterexample)
	} else if finding.Case != nil {
		view.Failure = new(newFailureView(result, *finding.Case))
	}
	return view
}

func newCounterexampleView(result result.Result, found *result.Counterexample) *counterexampleView {
	view := &counterexampleView{Counterexample: *found}
	view.Paste = wording.PasteCommand(result, wording.InputOf(*found))
	if isSafeURL(result.Site) && !wording.UsesOtherDialect(result) { // the playground reads only the handout's format
		var ids []string
		for _, claim := range wording.ShownMistakes(result) {
			ids = append(ids, claim.ID)
		}
		view.PlaygroundURL = play.Address(result.Site+"/play.html", result.Track, found.Trace, ids...)
	}
	view.Lines = traceLines(strings.Split(strings.TrimSuffix(found.Trace, "\n"), "\n"), found.Command)
	view.Expected, view.Actual = wording.MarkLines(wording.LineAt(found.Expected, found.Line), wording.LineAt(found.Actual, found.Line))
	return view
}

// isSafeURL reports whether text is a URL that is safe to link to.
func isSafeURL(text string) bool {
	address, err := url.Parse(text)
	return err == nil && slices.Contains([]string{"http", "https", "file"}, address.Scheme)
}

// traceLines classifies the lines of a trace file for highlighting. The argument command is the text of
// the command whose reply is wrong. Its last occurrence is marked as "last".
func traceLines(texts []string, command string) []traceLine {
	lines := make([]traceLine, len(texts))
	last := -1
	for i, text := range texts {
		lines[i].Text = text
		switch {
		case strings.HasPrefix(text, "#"):
			lines[i].Kind = "comment"
		case strings.HasPrefix(text, ">"):
			lines[i].Kind = "reply"
		case text == command:
			last = i
		}
	}
	if last >= 0 {
		lines[last].Kind = "last"
	}
	return lines
}

// otherFailures returns the failed cases whose input and output were recorded, and that no finding shows.
func otherFailures(result result.Result, all []findings.Finding) []failureView {
	var views []failureView
	for _, c := range wording.FailedCases(result) {
		shows := func(f findings.Finding) bool {
			return f.Case != nil && f.Case.Name == c.Name && f.Case.Stage == c.Stage
		}
		if c.Evidence != nil && !slices.ContainsFunc(all, shows) {
			views = append(views, newFailureView(result, findings.WithWholeInput(c)))
		}
	}
	return views
}

func newFailureView(result result.Result, c result.CaseResult) failureView {
	view := failureView{
		CaseResult: c, DisplayName: wording.CaseName(c), Title: wording.FailureTitle(c),
		HasLines: c.Expected != "" || c.Actual != "",
		Input:    traceLines(c.Evidence.Trace, c.Command), Paste: wording.PasteCommand(result, c.Evidence.Trace),
	}
	view.Expected, view.Actual = wording.MarkLines(c.Expected, c.Actual)
	if c.Evidence.Replayed != "" { // the arguments of "check" that select this case
		view.Replay = wording.ReplayCommand(result, c.Evidence)
	}
	for _, text := range c.Evidence.Diff {
		view.DiffLines = append(view.DiffLines, newDiffLine(text))
	}
	return view
}

func newDiffLine(text string) diffLine {
	switch {
	case strings.HasPrefix(text, "-"):
		return diffLine{"expected", text}
	case strings.HasPrefix(text, "+"):
		return diffLine{"actual", text}
	default:
		return diffLine{"", text}
	}
}
