package hold

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
)

// This file finds the doubts about which of a student's work counts, and whether its result is sound.

// newerWork compares the graded files with the dates in Moodle's worksheets.
func (r Record) newerWork() (all []Reason) {
	if !r.HasProgram() {
		return nil
	}
	isUndated := false
	for _, row := range r.Rows {
		isUndated = isUndated || row.Submission.IsUndated && row.Accepted == nil
		key := decision.ResubmissionKey(row)
		isOpen := row.Submission.IsNewer && row.Accepted == nil && !slices.Contains(r.Outcome().Answered, key)
		if isOpen && all == nil { // A group has a row for each member.
			all = []Reason{{Kind: Newer, Key: key, Row: row}}
		}
	}
	isDecided := r.Decision != nil && r.Decision.IsAboutPresentFiles()
	isRolledBack := r.fromEntries(RolledBack, decision.KindRollback) != nil
	return append(all, reasonIf(isUndated && !isDecided && !isRolledBack, Reason{Kind: Undated, Key: "undated"})...)
}

// otherWork finds the work that may have to count in place of the graded submission.
func (r Record) otherWork() []Reason {
	return slices.Concat(
		r.fromEntries(PendingProgram, decision.KindPendingProgram),
		r.fromEntries(UngradedWork, decision.KindUngraded),
		r.fromEntries(NotDownloaded, decision.KindNotDownloaded),
		r.fromEntries(Several, decision.KindSeveral),
		r.fromEntries(RolledBack, decision.KindRollback),
		r.fromEntries(LostChoice, decision.KindLostChoice),
		r.laterVersions(),
		r.fromEntries(Named, decision.KindNamed),
	)
}

// fromEntries returns a reason for each entry of a kind, unless later facts have made the entry pointless.
func (r Record) fromEntries(kind Kind, of decision.EntryKind) (all []Reason) {
	for _, e := range r.EntriesOf(of) {
		isGraded := kind == UngradedWork && r.hasSeen(e.Detail) ||
			kind == PendingProgram && decision.NamesFile(e.Detail, r.Program().GradedFile)
		if !isGraded && !e.IsReverted {
			all = append(all, Reason{Kind: kind, Key: e.Key(), Entry: e})
		}
	}
	return all
}

// laterVersions finds what the download has besides the graded version. Each key names that, so that a further push
// raises the reason again.
func (r Record) laterVersions() []Reason {
	if !r.HasProgram() {
		return nil
	}
	upstream, fetched := r.Version.Upstream, cmp.Or(r.Version.Fetched, new(students.Fetched))
	all := slices.Concat(
		reasonIf(upstream != "", Reason{Kind: Upstream, Key: keyOf("upstream", upstream), Branch: fetched.Upstream}),
		reasonIf(r.SupersededBy != "", Reason{Kind: Superseded, Key: keyOf("superseded", r.SupersededBy)}),
	)
	for _, branch := range fetched.Later {
		all = append(all, Reason{Kind: OtherBranch, Key: keyOf("branch", branch.Commit), Branch: &branch})
	}
	if fetched.Gone != "" && len(fetched.Later) == 0 {
		all = append(all, Reason{Kind: OtherBranch, Key: keyOf("branch", fetched.Gone)})
	}
	for _, second := range r.SecondRepositories {
		if key := keyOf("repository", second.ID+" "+second.Version.Commit); !r.Version.HasProgramOf(second.Version) {
			all = append(all, Reason{Kind: SecondRepository, Key: key, Repository: second})
		}
	}
	return all
}

// unsoundResult finds the results that may not be those of the work. Its reasons share their keys with the questions
// about a low score and about the hidden cases, whose place they take.
func (r Record) unsoundResult() []Reason {
	s := r.Program()
	memorized := Reason{Kind: Memorized, Key: decision.KeyEditedCases}
	if s.EditedCases == "" {
		memorized.Key = decision.KeyHiddenCases
	}
	return slices.Concat(
		reasonIf(s.IsUnopened, Reason{Kind: Unopened, Key: decision.KeyZero}),
		reasonIf(s.HasOlderTool && !s.PointsSet, Reason{Kind: OlderTool, Key: decision.KeyZero}),
		reasonIf(s.EditedCases != "" || s.FailedVariations != "", memorized),
	)
}

// otherFiles finds the doubts about which part of the submission counts.
func (r Record) otherFiles() (all []Reason) {
	for _, doubt := range r.Program().Doubts {
		if !assessment.IsAboutDecision(doubt) {
			key := keyOf(string(decision.KindDoubt), cmp.Or(doubt.Key, doubt.Text))
			all = append(all, Reason{Kind: OtherFile, Key: key, Doubt: doubt})
		}
	}
	isHarmful := len(r.EntriesOf(decision.KindHeldDraft)) > 0 || r.draftWouldReplaceGrade()
	all = append(all, reasonIf(isHarmful && r.HasProgram(), Reason{Kind: Draft, Key: decision.KeyDraft})...)
	return append(all, r.fromEntries(MissingProgram, decision.KindMissingProgram)...)
}

// draftWouldReplaceGrade reports whether the score of a draft differs from a grade that was sent for other work than a
// draft.
func (r Record) draftWouldReplaceGrade() bool {
	if !r.Notices.IsFromMoodle || !r.Status.Draft || r.Result == nil || !r.Result.HasScore() {
		return false
	}
	return slices.ContainsFunc(r.Rows, func(row uploaded.Row) bool {
		grade := row.Grade
		return grade != nil && grade.Points != nil && row.Base.MayReplace(*grade) && !row.Base.IsOfDraft(*grade) &&
			!grade.Agrees(r.Result.Score, r.Result.MaxScore)
	})
}
