package session

import (
	"fmt"
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// warnOfNewPrograms adds a doubt (a warning for the instructor) to r if an earlier run already graded the same program, and
// the submission has since gained another program that was not chosen. The student may have meant the new program to replace
// the old one, as when a second download is unpacked over the first.
func (s *Session) warnOfNewPrograms(submission collect.Submission, r *assessment.Assessment) error {
	if r.Chosen == "" {
		return nil
	}
	content, first := s.Journal.ByID[submission.ID].Key.Content, ""
	// Go back through the student's results while they are for the same program. first ends up as the digest of the earliest
	// such version of the submission.
	for _, at := range slices.Backward(s.Journal.History(submission.ID)) {
		if at.Key.Content == content || at.IsJudgeError {
			continue
		}
		_, earlier, err := s.Journal.Read(at)
		if err != nil {
			return err
		}
		if !isSameProgram(earlier.Result, r.Result) {
			break
		}
		first = at.Key.Content
	}
	before := s.Folder.Sources().Read(first)
	if len(before.Files) == 0 || before.Truncated {
		return nil
	}
	for _, file := range s.Folder.Sources().Read(content).Files {
		wasThere := slices.ContainsFunc(before.Files, func(old result.SourceFile) bool { return old.Text == file.Text })
		if wasThere || !slices.Contains(r.OtherPrograms, file.Name) {
			continue
		}
		what := "is new"
		if slices.ContainsFunc(before.Files, func(old result.SourceFile) bool { return old.Name == file.Name }) {
			what = "has changed"
		}
		text := fmt.Sprintf("%s %s, but %s from an earlier run is still graded", file.Name, what, r.GradedFile)
		r.Doubts = append(r.Doubts, result.Doubt{Kind: result.DoubtChoice, Program: file.Name, Text: text})
	}
	return nil
}

// isSameProgram compares the graded sources. An executable script has no such digest, so its output decides.
func isSameProgram(a, b result.Result) bool {
	return a.SourceSHA256 == b.SourceSHA256 && (b.SourceSHA256 != "" || a.Fingerprint == b.Fingerprint)
}

// warnOfLostProgram adds a doubt (a warning for the instructor) to r if a submission has no program, but earned points in an
// earlier run. Canvas's download has only the student's last attempt, which may be just a written report.
func (s *Session) warnOfLostProgram(submission collect.Submission, r *assessment.Assessment) error {
	if r.Verdict != result.CompileFailed || r.Language != "" || submission.IsPlaceholder() {
		return nil
	}
	for _, at := range slices.Backward(s.Journal.History(submission.ID)) {
		_, earlier, err := s.Journal.Read(at)
		if err != nil {
			return err
		}
		if earlier.Result.Score > 0 && at.Key.Content != s.Journal.ByID[submission.ID].Key.Content {
			u := UnitOf(manifest.Manifest{Total: s.Scope.Total}, s.Store, s.Scope.Roster.Stored())
			doubt := lostProgramDoubt(earlier.Result.Score, u)
			if key := lostProgramDoubt(earlier.Result.Score, Unit{}).Text; key != doubt.Text {
				doubt.Key = key
			}
			r.Doubts = append(r.Doubts, doubt)
			break
		}
	}
	return nil
}

// lostProgramDoubt says that an earlier attempt has earned some points of 100.
func lostProgramDoubt(earned result.Points, u Unit) result.Doubt {
	points := result.ScaleScore(earned, result.Hundred, u.Total.Max(), 0)
	problem := fmt.Sprintf("an earlier attempt, which this download lacks, had a program with %s points", points)
	return result.NewDoubt(result.DoubtAttempt, problem, "to count it, decide with --points "+u.Argument(points))
}
