package autograde

import (
	"cmp"
	"fmt"
	"time"

	"isrgrade/grader/report"
)

// Classroom50Submission describes the submission from the environment variables that Classroom 50 sets
// for an autograder. It uses now as the submission time; Classroom 50 later replaces that with the time
// of the commit.
func Classroom50Submission(getenv func(string) string, now time.Time) (report.Classroom50Submission, error) {
	for _, name := range []string{"CLASSROOM", "ASSIGNMENT", "SUBMISSION_TAG", "COMMIT_URL", "RELEASE_URL"} {
		if getenv(name) == "" {
			return report.Classroom50Submission{}, fmt.Errorf("the variable %s is not set; Classroom 50 sets it when it runs autograder.py", name)
		}
	}
	return report.Classroom50Submission{
		Classroom: getenv("CLASSROOM"), Assignment: getenv("ASSIGNMENT"),
		AssignmentType: cmp.Or(getenv("ASSIGNMENT_TYPE"), "individual"), Owner: cmp.Or(getenv("OWNER"), getenv("USERNAME")),
		Tag: getenv("SUBMISSION_TAG"), CommitURL: getenv("COMMIT_URL"), ReleaseURL: getenv("RELEASE_URL"),
		ReviewURL: cmp.Or(getenv("REVIEW_URL"), getenv("COMMIT_URL")), Time: now.UTC().Format(time.RFC3339),
	}, nil
}
