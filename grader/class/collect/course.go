package collect

import (
	"slices"

	"isrgrade/grader/internal/intake"
	"isrgrade/runner/toolchain"
)

// MostlyCourse reports whether more than half of the submissions are course folders, that is, project
// folders of the course "Build Kafka".
func MostlyCourse(submissions []Submission) bool {
	course, others := 0, 0
	for _, submission := range submissions {
		if submission.isCourseFolder() {
			course++
		} else {
			others++
		}
		// The answer is known, so avoid unpacking the remaining submissions.
		if 2*course > len(submissions) || 2*others >= len(submissions) {
			break
		}
	}
	return 2*course > len(submissions)
}

// isCourseFolder reports whether the submission contains the manifest file that marks a course folder. It
// returns false if the submission cannot be unpacked.
func (e Submission) isCourseFolder() bool {
	var found bool
	_, _ = e.WithUnpackedCopy(func(staged intake.Staged) error {
		found = slices.ContainsFunc(staged.Parts, func(part intake.Part) bool {
			_, found := toolchain.CourseFolder(part.Path)
			return found
		})
		return nil
	})
	return found
}
