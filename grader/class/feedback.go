package class

import (
	"isrgrade/grader/class/manifest"
	"isrgrade/grader/class/pages"
)

// writeFeedback writes the archive of the run m, if one is wanted. It returns the ids of the submissions that have no
// page in it.
func (s *session) writeFeedback(m manifest.Manifest) (omitted []string, err error) {
	if s.plan.Feedback == "" {
		return nil, nil
	}
	return pages.WriteFeedback(s.forReports(m), s.plan.Feedback, s.isGraded)
}
