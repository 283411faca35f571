package class

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// The secrets of a hidden case are numbers and words that appear nowhere else. A LEO
// appears in the trace, the expected output, the explanation and the diff.
const (
	secretNumber = "918273645"
	secretName   = "hidden/kept-secret"
	secretTitle  = "What nobody is to know."
)

const secretTrace = `# ` + secretTitle + `
LAG_MAX 50000
MIN_ISR 1
REPLICAS 5 6 7
t=0 APPEND ` + secretNumber + `
t=100 FETCH 6 offset ` + secretNumber + `
t=100 FETCH 7 offset 91827
t=150 STATUS
t=700 FETCH 7 offset 91820
t=800 STATUS
t=900 FETCH 6 offset 91820
t=950 STATUS
t=960 FETCH 6 offset 91820
`

func hiddenCase() cases.Case {
	trace, err := isrExercise().Parse("secret", []byte(secretTrace))
	if err != nil {
		panic(err) // the constant above is wrong
	}
	return cases.Case{Name: secretName, Stage: "hidden", Trace: trace}
}

func checkNoLeak(t *testing.T, reports map[string]string) {
	t.Helper()
	for name, text := range reports {
		for _, secret := range []string{secretNumber, secretName, secretTitle, "91827", "91820"} {
			if at := strings.Index(text, secret); at >= 0 {
				t.Errorf("%s shows %q: …%s…", name, secret, text[max(0, at-80):min(len(text), at+40)])
			}
		}
	}
}

// hiddenCaseFailures returns programs that fail the hidden case in ways that a report could quote.
func hiddenCaseFailures() map[string]string {
	return map[string]string{
		"hw.sh": scriptWith("hw-decreases"), "never.sh": scriptWith("never-shrinks"), "off.sh": scriptWith("hw-off-by-one"),
		"two.sh": scriptWith("hw-decreases", "any-fetch-counts"), "crash.sh": script(crashDirective), "right.sh": scriptWith(),
	}
}

func TestNoFormatShowsAHiddenCase(t *testing.T) {
	for _, show := range []result.Show{result.ShowHint, result.ShowNone} {
		s := newClassroom(t, hiddenCaseFailures())
		s.write("echo.sh", script(echoDirective)) // prints the input to both outputs
		s.write("spy.sh", script(spyDirective))
		s.plan.Grading.Suite, s.plan.Show = hiddenSuite(), show
		s.plan.Grading.Options.EvidenceForAll = true
		s.run()
		t.Run(string(show), func(t *testing.T) {
			checkNoLeak(t, s.reports())
			checkNoLeak(t, otherFormats(t, s))
			for name, text := range s.reports() {
				if !strings.Contains(text, "hidden") {
					t.Errorf("%s does not say that there are hidden cases", name)
				}
			}
		})
	}
}

// ShowActual reveals the program's output and nothing else. The trace's numbers appear in any
// output, so the test looks for text that only the grader writes.
func TestActualShowsTheProgramsOwnOutputAlone(t *testing.T) {
	s := newClassroom(t, hiddenCaseFailures())
	s.plan.Grading.Suite, s.plan.Show = hiddenSuite(), result.ShowActual
	s.run()
	for name, text := range s.reports() {
		for _, secret := range []string{secretName, secretTitle, "APPEND " + secretNumber, "offset 91820"} {
			if strings.Contains(text, secret) {
				t.Errorf("%s shows %q", name, secret)
			}
		}
	}
	if !strings.Contains(s.file(folder.JSONFile), "LEO="+secretNumber) {
		t.Error("what the programs printed is not shown")
	}
}

// This is the positive control for the leak tests: ShowFull conceals nothing.
func TestFullShowsHiddenCasesInEveryFormat(t *testing.T) {
	s := newClassroom(t, hiddenCaseFailures())
	s.plan.Grading.Suite, s.plan.Grading.Options.EvidenceForAll = hiddenSuite(), true
	s.run()
	for _, name := range []string{folder.JSONFile, folder.JUnitFile, folder.PageFolder + "/hw.html"} {
		if !strings.Contains(s.file(name), secretNumber) {
			t.Errorf("%s does not show the hidden case; the tests of leaks would find nothing", name)
		}
	}
}

// The fingerprint is withheld from what students may see; the class's page still
// groups equal programs by it.
func TestTheClassPageGroupsEqualOutputEvenWithConcealedCases(t *testing.T) {
	s := newClassroom(t, map[string]string{"ada.sh": script(echoDirective), "alan.sh": script(echoDirective) + "\n"})
	s.plan.Grading.Suite, s.plan.Show = hiddenSuite(), result.ShowHint
	s.run()
	if strings.Contains(s.file(folder.JSONFile), `"fingerprint"`) {
		t.Error("the results still hold the fingerprint")
	}
	concealed := s.file(folder.IndexFile)
	s.plan.Show = result.ShowFull
	s.run()
	const heading = "The same wrong output"
	if !strings.Contains(s.file(folder.IndexFile), heading) || !strings.Contains(concealed, heading) {
		t.Errorf("grouped with full: %v, with hint: %v; want both",
			strings.Contains(s.file(folder.IndexFile), heading), strings.Contains(concealed, heading))
	}
}

// otherFormats returns each result in the single-result formats that check also writes.
func otherFormats(t *testing.T, s *classroom) map[string]string {
	t.Helper()
	found := map[string]string{}
	for id, graded := range s.results() {
		for name, write := range map[string]func(io.Writer, result.Result) error{
			"text": func(w io.Writer, r result.Result) error {
				return report.WriteText(w, r, report.TextOptions{Verbose: true})
			},
			"json":  report.WriteJSON,
			"junit": report.WriteJUnit,
			"html":  func(w io.Writer, r result.Result) error { return report.WriteHTML(w, r, findTrack) },
		} {
			var text bytes.Buffer
			if err := write(&text, graded.Result); err != nil {
				t.Fatal(err)
			}
			found[id+" as "+name] = text.String()
		}
	}
	return found
}
