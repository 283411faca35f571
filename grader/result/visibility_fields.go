package result

// This file sorts the fields of a [Result] into the groups that [Conceal] shows or withholds together.

// copySubmission copies what identifies the submission and its build. None of it depends on a hidden case.
func (r *Result) copySubmission(from Result) {
	r.Schema = from.Schema
	r.Grader = from.Grader
	r.ID = from.ID
	r.Name = from.Name
	r.Track = from.Track
	r.Edition = from.Edition
	r.Dialect = from.Dialect
	r.DialectFile = from.DialectFile
	r.DialectFlag = from.DialectFlag
	r.Compile = from.Compile
	r.Run = from.Run
	r.SaveInput = from.SaveInput
	r.Sources = from.Sources
	r.Site = from.Site
	r.Program = from.Program
	r.Members = from.Members
	r.Email = from.Email
	r.Keys = from.Keys
	r.LeftOut = from.LeftOut
	r.Late = from.Late
	r.Chosen = from.Chosen
	r.OtherPrograms = from.OtherPrograms
	r.GradedFile = from.GradedFile
	r.GradedUpload = from.GradedUpload
	r.FolderSettings = from.FolderSettings
	r.Duplicates = from.Duplicates
	r.SHA256 = from.SHA256
	r.SourceSHA256 = from.SourceSHA256
	r.Language = from.Language
	r.Seed = from.Seed
	r.Confinement = from.Confinement
	r.Command = from.Command
	r.Build = from.Build
	r.Prebuilt = from.Prebuilt
	r.Commit = from.Commit
}

// copyGrade copies the points, the counts and the instructor's fields, which every level shows.
func (r *Result) copyGrade(from Result) {
	r.Verdict = from.Verdict
	r.Score = from.Score
	r.MaxScore = from.MaxScore
	r.GradedScore = from.GradedScore
	r.ScoreIfFixed = from.ScoreIfFixed
	r.VisibleScoreIfFixed = from.VisibleScoreIfFixed
	r.NoGainIfFixed = from.NoGainIfFixed
	r.OutputPenalty = from.OutputPenalty
	r.SoleFault = from.SoleFault
	r.Override = from.Override
	r.PointsSet = from.PointsSet
	r.Reviewed = from.Reviewed
	r.Doubts = from.Doubts
	r.Stages = from.Stages
	r.NextStage = from.NextStage
	r.Exam = from.Exam
	r.HiddenCases = from.HiddenCases
	r.Edited = from.Edited
	r.NotRun = from.NotRun
	r.NotRunBecause = from.NotRunBecause
	r.NotRunNames = from.NotRunNames
	r.IsSelection = from.IsSelection
}

// copyVisibleFindings copies the findings that quote no hidden case and name no mistake.
func (r *Result) copyVisibleFindings(from Result) {
	r.OtherDialect = from.OtherDialect
	r.OtherTrack = from.OtherTrack
	r.OnlyCase = from.OnlyCase
	r.Notes = from.Notes
	r.Starter = from.Starter
	r.Risks = from.Risks
	r.RunRisks = from.RunRisks
	r.Leniencies = from.Leniencies
	r.PrintsCRLF = from.PrintsCRLF
	r.Locations = from.Locations
	r.Divergence = from.Divergence
	r.SearchNote = from.SearchNote
	r.SearchTimedOut = from.SearchTimedOut
	r.LastFindingIsGone = from.LastFindingIsGone
	r.DiagnosedVisibleOnly = from.DiagnosedVisibleOnly
}

// copyDiagnosis copies the findings that may derive from a hidden case.
func (r *Result) copyDiagnosis(from Result) {
	r.Step = from.Step
	r.Mistakes = from.Mistakes
	r.Rules = from.Rules
	r.Behavior = from.Behavior
	r.Findings = from.Findings
	r.TooLarge = from.TooLarge
	r.NotBegun = from.NotBegun
	r.PrintsTheSame = from.PrintsTheSame
	r.Likeness = from.Likeness
	r.Explained = from.Explained
	r.Crash = from.Crash
	r.FailsWhen = from.FailsWhen
	r.Remaining = from.Remaining
	r.Counterexample = from.Counterexample
	r.Hints = from.Hints
	r.EndedByClock = from.EndedByClock
}
