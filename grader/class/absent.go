package class

import (
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
)

// This file handles students without a submission: those who never had one ("absent"), and those whose submission has left the
// class's folder ("gone"). The instructor can still give them points with "isrgrade decide".

// isAbsent reports whether the submission is a placeholder for a student who has no submission, but gets points.
func (e Submission) isAbsent() bool { return e.Program == "" && len(e.Files) == 0 }

// currentStudents returns the students who belong to the class in this run: one for each submission, and then the students on the
// roster who have no submission.
func (p Plan) currentStudents() []students.Student {
	submissions := slices.DeleteFunc(slices.Clone(p.Submissions), Submission.isAbsent)
	return toStored(append(submissions, p.Students.missingSubmissions(p.Roster)...))
}

// withAbsent returns the given submissions, and a placeholder for each student who has no submission but whose
// points the instructor has set with one of the commands.
func (p Plan) withAbsent(given []Submission, commands map[string]decision.Record) []Submission {
	submissions := slices.Clip(given)
	isListed := map[string]bool{}
	for _, submission := range given {
		isListed[submission.ID] = true
	}
	for id, c := range commands {
		// A shard ignores the commands here, because the other shards may not have them, and all shards of a class must have
		// the same submissions.
		if p.Shard.Count <= 1 && c.Adjustment.Points != nil && !isListed[id] {
			submissions = append(submissions, submissionOf(c.Student))
		}
	}
	if order := downloadname.IDOrder(); len(submissions) > len(given) {
		slices.SortStableFunc(submissions, func(a, b Submission) int { return order(a.ID, b.ID) })
	}
	return submissions
}

// syncAbsent updates the placeholders in a session that runs no programs, such as that of
// [RecordDecision] or [Merge]. A student without a submission has such a placeholder, and thus a row in the reports,
// exactly while the instructor has set points for that student. syncAbsent records a result for each new placeholder,
// and returns m with the updated submissions.
func (s *session) syncAbsent(m manifest.Manifest) (manifest.Manifest, error) {
	// A shard from before release 3.0.0 may have placeholders. It keeps them, because the other shards have them too.
	kept := slices.DeleteFunc(slices.Clone(s.class), func(e Submission) bool {
		return e.isAbsent() && s.plan.Shard.IsWhole()
	})
	s.setClass(s.plan.withAbsent(kept, s.store.Commands))
	for _, submission := range s.submissions {
		if !submission.isAbsent() || s.hasResult(submission.ID) || slices.Contains(m.Ungraded, submission.ID) {
			continue
		}
		example, err := s.anyResult()
		if err != nil {
			return m, err
		}
		s.keys[submission.ID] = newJob(s.key, submission).key
		if s.hasResult(submission.ID) {
			continue
		}
		absent := submission.assess(absentResult(example.Result))
		if err := s.journal.Add(submission.ID, s.keys[submission.ID], absent); err != nil {
			return m, err
		}
	}
	m.Submissions = toStored(s.class)
	return m, nil
}

func nothingHandedIn() *archive.RefusedError {
	return &archive.RefusedError{What: "nothing was handed in", Remedy: "tell your instructor if that is wrong"}
}

// absentResult returns the result that a run records for a student without a submission: a failed build with no
// points, which the reports show as [result.NoSubmission]. It copies the track, the stages and the cases from other,
// which may be any result of the same run.
func absentResult(other result.Result) result.Result {
	build := submission.RefusedBuild(nothingHandedIn().What, nothingHandedIn().Remedy)
	r := result.Result{
		Schema: other.Schema, Grader: other.Grader, Track: other.Track, Dialect: other.Dialect,
		DialectFile: other.DialectFile, Seed: other.Seed, Build: &build, Edition: other.Edition,
		Verdict: result.CompileFailed, MaxScore: other.MaxScore, HiddenCases: other.HiddenCases,
		Mistakes: []result.Claim{},
	}
	for _, stage := range other.Stages {
		r.Stages = append(r.Stages, result.StageResult{ID: stage.ID, Title: stage.Title, MaxScore: stage.MaxScore, Cases: stage.Cases})
	}
	for _, c := range other.Cases {
		r.Cases = append(r.Cases, result.CaseResult{Name: c.Name, Stage: c.Stage, Hidden: c.Hidden, Verdict: result.CompileFailed, MaxScore: c.MaxScore})
	}
	return r
}
