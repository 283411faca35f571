package autograde

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// The default time limits for grading leave a margin below those of the platforms. By default Gradescope
// stops an autograder after 10 minutes. Classroom 50 stops its job after 15 minutes, including setup.
const (
	GradescopeDeadline  = 9 * time.Minute
	Classroom50Deadline = 12 * time.Minute
)

// GradescopeLanguages is the folder in which the exported setup.sh installs the languages.
const GradescopeLanguages = "/opt/isrgrade-languages"

// Platform holds what differs between the grading platforms, Gradescope and Classroom 50.
type Platform struct {
	Deadline time.Duration
	// ShowsHidden reports whether students see at once which hidden cases have failed.
	ShowsHidden bool
	// Tools is a folder of compilers and interpreters that comes before those of PATH, or "". It is not left to
	// run_autograder to set PATH, because an update keeps that script if the instructor has edited it.
	Tools string
	// Write writes the result file. A result with the verdict judge_error scores zero.
	Write func(w io.Writer, s Submission) error
}

// FindPlatform returns the named platform. The argument visibility is one of [Visibilities]. The argument
// log receives the output of the grading job, which Classroom 50 shows to the student.
func FindPlatform(name, visibility string, log io.Writer) (Platform, error) {
	if err := CheckVisibility(visibility); err != nil {
		return Platform{}, err
	}
	switch name {
	case "gradescope":
		write := func(w io.Writer, s Submission) error {
			r := s.Result.In(s.Terms.Total)
			if r.Verdict == result.JudgeError {
				return report.WriteGradescopeFault(w, r.Error)
			}
			writeForInstructor(log, r)
			options := s.lateOptions(log)
			options.Show, options.Hidden = s.Show, visibility
			return report.WriteGradescope(w, r, options)
		}
		return Platform{
			Deadline: GradescopeDeadline, ShowsHidden: visibility == "visible",
			Tools: GradescopeLanguages + "/bin", Write: write,
		}, nil
	case "classroom50":
		submitted, err := classroom50Submission(os.Getenv, time.Now())
		write := func(w io.Writer, s Submission) error {
			r := s.Result.In(s.Terms.Total)
			if r.Verdict != result.JudgeError { // the job's log is where a student reads what failed
				// The log disables GitHub's workflow commands until this token appears. The token is random, so that a
				// program cannot print it and then inject commands through its output.
				shown := result.Conceal(r, s.Show)
				if err := report.WriteGitHub(log, shown, report.Options{}, rand.Text()); err != nil {
					return err
				}
			}
			return report.WriteClassroom50(w, r, submitted)
		}
		return Platform{Deadline: Classroom50Deadline, ShowsHidden: true, Write: write}, usage.Wrap(err)
	}
	return Platform{}, usage.Errorf("--platform is %q; give gradescope or classroom50", name)
}

// Visibilities returns Gradescope's values for when a test is shown. The first is the default
// for hidden cases.
func Visibilities() []string {
	return []string{"hidden", "after_due_date", "after_published", "visible"}
}

// CheckVisibility validates the value of --hidden-visibility.
func CheckVisibility(visibility string) error {
	if !slices.Contains(Visibilities(), visibility) {
		return usage.Errorf("--hidden-visibility is %q; give one of %s", visibility, strings.Join(Visibilities(), ", "))
	}
	return nil
}

// classroom50Submission describes the submission from the environment variables that Classroom 50 sets
// for an autograder. It uses now as the submission time; Classroom 50 later replaces that with the time
// of the commit.
func classroom50Submission(getenv func(string) string, now time.Time) (report.Classroom50Submission, error) {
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

// writeForInstructor writes to the autograder's output, which Gradescope shows only to instructors. A hidden test with
// the same text would keep students from ever seeing their total.
func writeForInstructor(log io.Writer, r result.Result) {
	for _, note := range report.InstructorNotes(r) {
		fmt.Fprintln(log, note)
	}
	for _, c := range r.Cases {
		if c.Hidden && c.Verdict != result.Accepted {
			fmt.Fprintf(log, "failed hidden case: %s (%s)\n", textfmt.Visible(c.Name), c.Verdict)
		}
	}
}
