package collect

import (
	"errors"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
)

// MatchesOldDigest reports whether content is the digest that an earlier release would have
// computed for the submission's files. If so, the submission has not changed since that release graded it.
func (e Submission) MatchesOldDigest(content string, stored assessment.Assessment) bool {
	if unnamed, err := intake.DigestWithoutFolderNames(e.Files, e.choice()); err == nil && unnamed == content {
		return true
	}
	old, err := intake.OldDigest(e.Files, stored.LeftOut)
	if refused, ok := errors.AsType[*archive.RefusedError](err); ok {
		old, err = intake.RefusalDigest(refused), nil
	}
	// OldDigest applies only to results of releases up to 1.1.0, which are those with an empty GradedFile.
	return err == nil && old == content && e.choice() == "" && stored.GradedFile == ""
}
