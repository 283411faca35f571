package session

import (
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
)

// CurrentStudents returns the students who belong to the class in this run: one for each submission, and then the
// students on the roster who have no submission.
func (s Scope) CurrentStudents() []students.Student {
	submissions := slices.DeleteFunc(slices.Clone(s.Submissions), collect.Submission.IsPlaceholder)
	return collect.ToStored(append(submissions, s.Roster.MissingSubmissions(s.Gaps)...))
}

// WithAbsent returns the given submissions, and a placeholder for each student who has no submission but whose
// points the instructor has set with one of the commands.
func (s Scope) WithAbsent(given []collect.Submission, commands map[string]decision.Record) []collect.Submission {
	submissions := slices.Clip(given)
	isListed := map[string]bool{}
	for _, submission := range given {
		isListed[submission.ID] = true
	}
	for id, c := range commands {
		// A shard ignores the commands here, because the other shards may not have them, and all shards of a class must
		// have the same submissions.
		if s.Shard.Count <= 1 && c.Adjustment.Points != nil && !isListed[id] {
			submissions = append(submissions, collect.SubmissionOf(c.Student))
		}
	}
	if order := downloadname.IDOrder(); len(submissions) > len(given) {
		slices.SortStableFunc(submissions, func(a, b collect.Submission) int { return order(a.ID, b.ID) })
	}
	return submissions
}

// SyncAbsent updates the placeholders in a session that runs no programs, such as that of
// decide.Record or merge.Run. A student without a submission has such a placeholder, and thus a row in the reports,
// exactly while the instructor has set points for that student. SyncAbsent records a result for each new placeholder,
// and returns m with the updated submissions.
func (s *Session) SyncAbsent(m manifest.Manifest) (manifest.Manifest, error) {
	// A shard from before release 3.0.0 may have placeholders. It keeps them, because the other shards have them too.
	kept := slices.DeleteFunc(slices.Clone(s.Class), func(e collect.Submission) bool {
		return e.IsPlaceholder() && s.Scope.Shard.IsWhole()
	})
	s.SetClass(s.Scope.WithAbsent(kept, s.Store.Commands))
	for _, submission := range s.Submissions {
		if !submission.IsPlaceholder() || s.HasResult(submission.ID) || slices.Contains(m.Ungraded, submission.ID) {
			continue
		}
		example, err := s.anyResult()
		if err != nil {
			return m, err
		}
		key := s.Key
		key.Content = submission.Content().Digest
		s.Keys[submission.ID] = key
		if s.HasResult(submission.ID) {
			continue
		}
		absent := submission.Assess(absentResult(example.Result))
		if err := s.Journal.Add(submission.ID, s.Keys[submission.ID], absent); err != nil {
			return m, err
		}
	}
	m.Submissions = collect.ToStored(s.Class)
	return m, nil
}

// absentResult returns the result that a run records for a student without a submission: a failed build with no
// points, which the reports show as [result.NoSubmission]. It copies the track, the stages and the cases from other,
// which may be any result of the same run.
func absentResult(other result.Result) result.Result {
	build := submission.RefusedBuild(collect.NothingHandedIn().What, collect.NothingHandedIn().Remedy)
	r := result.Result{
		Schema: other.Schema, Grader: other.Grader, Track: other.Track, Dialect: other.Dialect,
		DialectFile: other.DialectFile, Seed: other.Seed, Build: &build, Edition: other.Edition,
		Verdict: result.CompileFailed, MaxScore: other.MaxScore, HiddenCases: other.HiddenCases,
		Mistakes: []result.Claim{},
	}
	for _, stage := range other.Stages {
		r.Stages = append(r.Stages, result.StageResult{
			ID: stage.ID, Title: stage.Title, MaxScore: stage.MaxScore, Cases: stage.Cases,
		})
	}
	for _, c := range other.Cases {
		r.Cases = append(r.Cases, result.CaseResult{
			Name: c.Name, Stage: c.Stage, Hidden: c.Hidden, Verdict: result.CompileFailed, MaxScore: c.MaxScore,
		})
	}
	return r
}
