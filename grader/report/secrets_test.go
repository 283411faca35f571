package report_test

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// withMarkers returns a result that has a marker in each part of a hidden case, and in each field for the instructor.
func withMarkers() result.Result {
	r := wrongAnswer()
	lines := []string{"SECRET"}
	c := &r.Cases[slices.IndexFunc(r.Cases, func(c result.CaseResult) bool { return c.Hidden })]
	c.Evidence = &result.Evidence{
		Trace: lines, Rest: lines, Expected: lines, Actual: lines, Reasoning: lines, Stderr: lines, Diff: lines,
	}
	for _, text := range []*string{&c.Name, &c.Command, &c.Expected, &c.Actual, &c.Reason, &r.Fingerprint} {
		*text = "SECRET"
	}
	r.ScoreIfFixed = new(result.Points(9817))
	r.Edited = &result.EditedCases{Run: 731731, Failed: 731731}
	r.ChoiceDoubts = []result.Doubt{{Kind: result.DoubtAttempt, Text: "DOUBT"}}
	return r
}

var (
	secretMarker = regexp.MustCompile(`.{0,40}SECRET`)
	anyMarker    = regexp.MustCompile(`.{0,40}(SECRET|DOUBT|98\.17|731,?731)`)
)

func TestNoFormatShowsAStudentAMarker(t *testing.T) {
	// These have the instructor's fields by design. Gradescope's file has parts for both, and a test of its own.
	forInstructors := []string{"json", "class json", "csv", "index", "gradescope"}
	for name, format := range formats {
		for _, show := range []result.Show{result.ShowHint, result.ShowNone} {
			t.Run(name+"/"+string(show), func(t *testing.T) {
				forbidden := anyMarker
				if slices.Contains(forInstructors, name) {
					forbidden = secretMarker
				}
				text := render(t, func(w *strings.Builder) error { return format.write(w, result.Conceal(withMarkers(), show)) })
				if found := forbidden.FindString(text); found != "" {
					t.Errorf("it shows %q", found)
				}
			})
		}
	}
}

func TestGradescopeNeverShowsAStudentAMarker(t *testing.T) {
	for _, hidden := range []string{"hidden", "after_due_date", "after_published", "visible"} {
		t.Run(hidden, func(t *testing.T) {
			var document struct {
				Output string
				Tests  []struct{ Name, Output, Visibility string }
			}
			whole := gradescopeWith(t, withMarkers(), result.ShowHint, hidden)
			notes := strings.Join(report.InstructorNotes(withMarkers()), "\n")
			if err := json.Unmarshal([]byte(whole), &document); err != nil || !anyMarker.MatchString(whole+notes) {
				t.Fatalf("the instructor sees no marker either (%v)", err)
			}
			seen := document.Output
			for _, test := range document.Tests {
				if test.Visibility != "hidden" {
					seen += test.Name + test.Output
				}
			}
			if found := anyMarker.FindString(seen); found != "" {
				t.Errorf("students see %q", found)
			}
		})
	}
}
