package html

import (
	"cmp"
	"fmt"
	"html/template"
	"maps"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/webpage"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/report/internal/picture"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// studentPage is the data for the template student.html. Control characters in its strings have already
// been replaced by visible symbols.
type studentPage struct {
	webpage.Frame
	result.Result

	FinalScore   *result.Points // see [PageOptions]
	DecisionNote string
	Steps        []ScoreStep
	ScoreNote    string
	IsHeld       bool
	Exercise     string // the track's title; "" for an unknown track
	VerdictText  string
	Passed       bool
	Facts        []Fact
	Hidden       string // a sentence on the hidden cases, or ""
	NotRun       string // a sentence on the skipped cases, or ""
	Penalty      string // see [wording.PenaltyText]
	StageBars    []stageBar
	StagesNote   string
	Summary      findings.Summary
	Findings     []findingView
	Remarks      []string
	Failures     []exampleView
	Rows         []caseRow
	CasesNote    string // says why the points of Rows do not add up to those of StageBars, or is ""
	Source       Source
	SourceViews  []sourceView
}

// IsMeasured reports false if the grader has failed, so that Score means nothing.
func (p studentPage) IsMeasured() bool { return p.Verdict != result.JudgeError }

// stageBar is the result of a stage, with the data for its progress bar. Percent is the filled part of the bar, from 0 to
// 100.
type stageBar struct {
	result.StageResult
	Percent   int64
	CasesText string
}

// findingView is a finding prepared for the template. The page shows the first finding in full, and collapses the others.
type findingView struct {
	findings.Finding
	Run     *exampleView
	Picture *picture.Picture // the example's timeline; set only for the first finding that has an example
}

// ItemsIntro returns the sentence before the finding's items.
func (findingView) ItemsIntro() string { return wording.OtherCausesIntro }

type exampleView struct {
	*findings.Example
	Title            string // the case's name and verdict; "" if the example is not a case
	Lines            []traceLine
	Heading          string // says how the output differs from the expected one
	Expected, Actual []wording.MarkedLine
	DiffLines        []diffLine
	Command          string       // a shell command that repeats the run, or ""
	IsInFolder       bool         // whether Command must be run in the program's folder
	PlaygroundURL    template.URL // opens the trace in the site's playground; "" for none
}

type traceLine struct {
	Text    string
	Reasons []string
	IsWrong bool // whether this is the command with the wrong reply
}

type diffLine struct{ Kind, Text string }

type caseRow struct {
	result.CaseResult
	DisplayName string
	VerdictText string
	Passed      bool
	// Measurements holds the wall time in ms, the CPU time in ms and the peak memory in MiB. A dash stands for a
	// measurement that is withheld or unknown.
	Measurements [3]string
}

func newStudentPage(frame webpage.Frame, raw result.Result, tracks *Dialects, options PageOptions) studentPage {
	r := textfmt.MapStrings(raw, textfmt.VisibleLines)
	page := studentPage{
		Frame: frame, Result: r, FinalScore: options.FinalScore, DecisionNote: options.DecisionNote,
		Steps: options.Steps, ScoreNote: options.ScoreNote, IsHeld: options.IsHeld,
		VerdictText: wording.VerdictText(r.Verdict), Passed: r.Verdict == result.Accepted,
		Facts: facts(r, options), Hidden: wording.HiddenText(r), NotRun: wording.NotRunText(r),
		Penalty: wording.JoinNonEmpty(wording.PenaltyText(r), wording.UnreadableText(r)),
	}
	const detailed, noPraise = false, ""
	report := findings.Of(r, detailed)
	page.Summary, page.Remarks = findings.Summarize(r, report.Findings, noPraise), report.Remarks
	page.Summary.Places = append(page.Summary.Places, wording.NonEmpty(findings.LaterPlace(report.Findings))...)
	for _, finding := range report.Findings {
		run := newExampleView(r, finding.Example, options.Options)
		if run != nil {
			run.PlaygroundURL = playgroundURL(options.Site, r, finding, tracks)
		}
		page.Findings = append(page.Findings, findingView{Finding: finding, Run: run})
	}
	// Draw the picture from the raw result instead of the escaped copy r, because package picture escapes text by itself.
	for i, finding := range findings.Of(raw, detailed).Findings {
		if i < len(page.Findings) && finding.Example != nil {
			page.Findings[i].Picture = newPicture(raw, finding.Example, tracks)
			break
		}
	}
	for i, c := range r.Cases {
		shows := func(f findings.Finding) bool { return f.Example != nil && f.Example.Case == &r.Cases[i] }
		if c.Verdict != result.Accepted && c.Evidence != nil && !slices.ContainsFunc(report.Findings, shows) {
			page.Failures = append(page.Failures, *newExampleView(r, findings.ExampleOfCase(&c), options.Options))
		}
	}
	page.StageBars, page.StagesNote = stageBars(r)
	page.CasesNote = casesNote(r)
	if track, found := tracks.Tracks(r.Track); found {
		page.Exercise = result.WithEdition(track.Title, r.Edition)
	}
	if r.Build != nil {
		return page // the build failed and no case was run, so the table of cases would show only zeros
	}
	var nameless []result.CaseResult
	for _, c := range r.Cases {
		if c.Name == "" {
			nameless = append(nameless, c)
			continue
		}
		page.Rows = append(page.Rows, caseRow{c, wording.CaseName(c), wording.VerdictText(c.Verdict), c.Verdict == result.Accepted, measurements(c)})
	}
	if len(nameless) > 0 {
		page.Rows = append(page.Rows, namelessRow(nameless))
	}
	return page
}

// stageBars returns the bars and the note of [wording.ShownStages].
func stageBars(r result.Result) (bars []stageBar, note string) {
	stages, note := wording.ShownStages(r)
	for _, stage := range stages {
		bars = append(bars, stageBar{stage, webpage.Percent(wording.StageProgress(stage)), passedText(stage)})
	}
	return bars, note
}

func casesNote(r result.Result) string {
	if r.RestoredPoints() == 0 {
		return ""
	}
	return "A case with a fault of output, such as a debug print, fails and has 0 points in this table. " +
		"If its replies are right, its points still count in the stages, and such faults are deducted only once: " +
		wording.PenaltyText(r) + "."
}

// namelessRow sums up the hidden cases that a student cannot tell apart.
func namelessRow(all []result.CaseResult) caseRow {
	row := caseRow{DisplayName: textfmt.Plural(len(all), "hidden case", "hidden cases"), Measurements: [3]string{"–", "–", "–"}}
	counts := map[result.Verdict]int{}
	for _, c := range all {
		row.Score += c.Score
		row.MaxScore += c.MaxScore
		counts[c.Verdict]++
	}
	var texts []string
	for _, verdict := range slices.Sorted(maps.Keys(counts)) {
		texts = append(texts, fmt.Sprintf("%s: %d", wording.VerdictText(verdict), counts[verdict]))
	}
	row.VerdictText, row.Passed = strings.Join(texts, ", "), counts[result.Accepted] == len(all)
	return row
}

// isWithheld reports whether a case is hidden and its measurements have been concealed.
func isWithheld(c result.CaseResult) bool {
	return c.Hidden && c.WallMS == 0 && c.CPUMS == 0 && c.PeakRSSKB == 0
}

func measurements(c result.CaseResult) [3]string {
	if isWithheld(c) {
		return [3]string{"–", "–", "–"}
	}
	memory := cmp.Or(webpage.PeakMemory(c.PeakRSSKB), "–")
	return [3]string{strconv.FormatInt(c.WallMS, 10), strconv.FormatInt(c.CPUMS, 10), memory}
}

func passedText(stage result.StageResult) string {
	if stage.NotRun == stage.Cases {
		return "not run"
	}
	return wording.WithNotRun(fmt.Sprintf("%d of %d", stage.Passed, stage.Cases), stage)
}

func facts(result result.Result, options PageOptions) []Fact {
	all := []Fact{{"Program", result.Program}, {"Graded file", result.GradedFile}, {"Language", result.Language}}
	all = slices.Concat(all, options.Facts, usageFacts(result.Cases))
	all = append(all, Fact{"Commit", options.Commit}, Fact{"SHA-256", result.SHA256})
	if result.Seed != 0 {
		all = append(all, Fact{"Seed", strconv.FormatUint(result.Seed, 10)})
	}
	all = append(all, Fact{"Confinement", result.Confinement}, Fact{"Grader", result.Grader})
	all = append(all, Fact{"Check again", options.Command.String()})
	return slices.DeleteFunc(all, func(f Fact) bool { return f.Value == "" })
}

// usageFacts returns the total CPU time and the peak memory of the cases, as far as they were measured.
func usageFacts(all []result.CaseResult) []Fact {
	used := wording.UsageOf(all)
	if used == (wording.Usage{}) {
		return nil
	}
	scope := ""
	if slices.ContainsFunc(all, isWithheld) {
		scope = ", without the hidden cases"
	}
	facts := []Fact{{"Total CPU time", strconv.FormatInt(used.CPUMS, 10) + " ms" + scope}}
	if memory := webpage.PeakMemory(used.PeakRSSKB); memory != "" {
		facts = append(facts, Fact{"Peak memory", memory + " MiB" + scope})
	}
	return facts
}

func newExampleView(r result.Result, e *findings.Example, options wording.Options) *exampleView {
	if e == nil {
		return nil
	}
	if r.ByHand != nil {
		r.Compile, r.Run = r.ByHand.Build, r.ByHand.Run
	}
	view := &exampleView{Example: e, Command: wording.PasteCommand(r, e.Input, options)}
	view.IsInFolder = r.ByHand != nil && view.Command != ""
	view.Heading = cmp.Or(e.Sentence(), fmt.Sprintf("Line %d of the output", e.Line))
	view.Expected, view.Actual = wording.MarkDifference(e.Difference)
	for i, line := range e.Input {
		view.Lines = append(view.Lines, traceLine{line, e.Reasons[i], i == faultyLine(e)})
	}
	if e.Case != nil {
		view.Title = wording.CaseName(*e.Case) + ": " + wording.VerdictText(e.Case.Verdict)
		view.Command = cmp.Or(view.Command, wording.ReplayCommand(r, *e.Case, options))
		for _, text := range e.Case.Evidence.Diff {
			view.DiffLines = append(view.DiffLines, newDiffLine(text))
		}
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
