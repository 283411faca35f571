package summary

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// Of reduces an assessment to its scores, its named mistakes and other key facts, without the single cases.
func Of(a assessment.Assessment) Summary {
	r := a.Result
	shown := findings.Of(r, false /* detailed */).Findings
	used := wording.UsageOf(r.Cases)
	summary := Summary{
		Track: r.Track, ID: a.ID, Name: a.Name, Program: r.Program, Language: r.Language,
		Verdict: r.Verdict, Score: a.Score(), MaxScore: r.MaxScore,
		Fingerprint: r.Fingerprint, SHA256: r.SHA256, SourceSHA256: r.SourceSHA256,
		Late: a.Late, CPUMS: used.CPUMS, PeakRSSKB: used.PeakRSSKB,
		HiddenCases: r.HiddenCases, HiddenGap: HiddenGap(r), EditedCases: wording.EditedCasesText(r),
		Confinement: r.Confinement, Note: Note(a),
		FailsUnscored: wording.FailsUnscored(r), Flaky: r.Flaky != nil, Dialect: r.Dialect, OtherDialect: r.OtherDialect,
		OtherTrack: r.ForOtherTrack(), HasOtherSettings: r.FolderSettings != nil && r.FolderSettings.Differs != nil,
		Behavior: r.Behavior, Cause: causeOfZero(a, shown), GradedFile: r.GradedFile, Doubts: a.Doubts,
		Override: a.DecisionNote, Remark: a.Remark, PointsSet: a.PointsSet, Starter: r.Starter,
		DecidedLate: a.DecidedLate, Steps: a.Steps, ScoreIfLatest: a.ScoreIfLatest,
	}
	if a.FinalScore != nil {
		summary.GradedScore = new(r.Score)
	}
	summary.IsDecided = a.Reviewed || a.PointsSet && !slices.ContainsFunc(a.Doubts, assessment.IsAboutDecision)
	summary.FailedVariations = FailedVariations(r)
	summary.UnscoredHidden = wording.UnscoredHidden(r)
	summary.Faults = tagsOf(r, shown)
	summary.Unfinished = firstUnfinished(shown)
	summary.FirstFinding = firstFinding(r, shown)
	summary.CostlyFault = findings.CostlyFaultOf(r)
	summary.IfFixed = findings.IfFixedText(r)
	summary.ScoreIfFixed = r.ScoreIfFixed
	summary.UnreadablePoints = r.UnreadablePoints()
	summary.PenaltyShare = r.PenaltyShare()
	summary.HasOutputPenalty = r.OutputPenalty != nil
	summary.PredatesIfFixed = r.PredatesScoreIfFixed()
	summary.Crashes = frequentEnding(r, result.RunTimeError, "crashes")
	summary.Hangs = frequentEnding(r, result.TimeLimitExceeded, "reaches the time limit")
	summary.AlsoTrack = r.OtherTrack
	summary.Prebuilt = r.Prebuilt
	summary.HasOlderTool = r.OlderTool
	summary.IsUnopened = r.Build != nil && r.Build.Command == result.OpeningUpload && r.Program != ""
	if r.ScoreIfFixed != nil {
		summary.LostToOutput = *r.ScoreIfFixed - r.Score
	}
	for _, stage := range r.StagesIfFixed() {
		summary.Stages = append(summary.Stages, stageScore(stage, r.Cases))
	}
	for _, f := range findings.Named(shown) {
		summary.Mistakes = append(summary.Mistakes, ClaimedMistake{ID: f.ID, Title: f.Label, Certain: !f.Likely})
	}
	return summary
}

// OfAll applies [Of] to each assessment.
func OfAll(all []assessment.Assessment) (summaries []Summary) {
	for _, a := range all {
		summaries = append(summaries, Of(a))
	}
	return summaries
}

// Note returns the remarks about an assessment in one line, for the column "note" of results.csv.
func Note(a assessment.Assessment) string {
	if len(a.LeftOut) == 0 {
		return findings.Note(a.Result)
	}
	return findings.Note(a.Result, "other attempts or older versions were left out: "+strings.Join(a.LeftOut, ", "))
}

func firstFinding(r result.Result, shown []findings.Finding) string {
	switch {
	case wording.IsAbsent(r):
		return ""
	case len(shown) > 0:
		return shown[0].Brief()
	case r.FailedHiddenCase():
		return "it fails hidden cases"
	}
	return ""
}

// firstUnfinished returns the value of [Summary.Unfinished].
func firstUnfinished(shown []findings.Finding) ClaimedMistake {
	at := slices.IndexFunc(shown, findings.Finding.IsUnfinishedStage)
	if at < 0 {
		return ClaimedMistake{}
	}
	f := shown[at]
	tag := ClaimedMistake{Title: "stage " + f.Stage + " is missing or not working", Stage: f.Stage}
	if f.Covered != nil {
		tag.ID, tag.Certain = f.Covered.ID, !f.Covered.Likely
	}
	return tag
}

// tagsOf returns the faults that a student's page shows, in words that are the same for every student. An unfinished
// stage is no fault. It never returns nil.
func tagsOf(r result.Result, shown []findings.Finding) []ClaimedMistake {
	faults := []ClaimedMistake{}
	for i, f := range shown {
		tag := ClaimedMistake{Title: f.Label, Certain: !f.Likely}
		switch {
		case f.IsUnfinishedStage(), f.Is(findings.Build, findings.JudgeError):
			continue
		case f.Kind == findings.Mistake:
			tag.ID, tag.Stage = f.ID, f.Stage
		case f.Is(findings.Behavior, findings.Rule):
			tag.Rule, tag.Stage = f.ID, f.Stage
		case f.Kind == findings.Unexplained && i == 0 && r.NextStage != "":
			tag.Title, tag.Stage = firstFailure(r)
		case f.Kind == findings.Unexplained:
			tag.Title = "the program prints a wrong reply of unknown cause"
		}
		tag.Title = cmp.Or(tag.Title, f.Title)
		if !slices.Contains(faults, tag) {
			faults = append(faults, tag)
		}
	}
	return faults
}
