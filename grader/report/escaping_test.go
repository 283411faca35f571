package report_test

import (
	"encoding/csv"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode"

	"github.com/goccy/go-yaml"
	"golang.org/x/net/html"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/report/classpage"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// formats lists all formats that can contain text from a submission. Each check parses the output
// as a consumer would and verifies that the text was escaped.
var formats = map[string]struct {
	write func(io.Writer, result.Result) error
	check func(*testing.T, string)
}{
	"text": {writeWholeText, func(*testing.T, string) {}}, // a terminal has no markup other than control characters
	"json": {withOptions(report.WriteJSONWith), checkJSON},
	"class json": {func(w io.Writer, r result.Result) error {
		return assessment.WriteClass(w, hostileRoster(r), sequence(r, r))
	}, checkJSON},
	"gradescope": {func(w io.Writer, r result.Result) error {
		options := report.GradescopeOptions{Options: optionsOf(r), Show: result.ShowFull, Hidden: "hidden"}
		return report.WriteGradescope(w, r, options)
	}, checkJSON},
	"csv":         {writeHostileCSV, checkCSV},
	"junit":       {withOptions(report.WriteJUnitWith), checkXML},
	"class junit": {func(w io.Writer, r result.Result) error { return pages.WriteJUnit(w, sequence(r, r)) }, checkXML},
	"github":      {func(w io.Writer, r result.Result) error { return report.WriteGitHub(w, r, optionsOf(r), token) }, checkLog},
	"tap":         {report.WriteTAP, checkTAP},
	"tap13":       {writeTAP13, checkTAP},
	"classroom50": {func(w io.Writer, r result.Result) error {
		return report.WriteClassroom50(w, r, report.Classroom50Submission{})
	}, checkJSON},
	"line":           {report.WriteLines, checkLines},
	"sarif":          {report.WriteSARIF, checkJSON},
	"github outputs": {report.WriteGitHubOutputs, checkOutputs},
	"github summary": {withOptions(report.WriteGitHubSummary), checkMarkup("h2 h3 p code pre table thead tbody tr th td strong ul li details summary", "align")},
	"html": {writeHTML, checkMarkup(
		"html head meta title style body header main section article div h1 h2 h3 p span strong em mark code pre ol ul li dl dt dd table thead tbody tr th td details summary bdi svg g rect path circle text",
		"lang charset http-equiv content name class aria-hidden aria-label role scope tabindex open width height viewbox preserveaspectratio x y dx dy cx cy r rx d transform text-anchor xml:space")},
	"index": {writeHostileIndex, checkMarkup(
		"html head meta title style script body header main section div h1 h2 h3 p span strong code table colgroup col thead tbody tr th td details summary bdi svg g rect path text a label input noscript",
		"lang charset http-equiv content name class aria-hidden aria-label role scope tabindex open width height "+
			"viewbox preserveaspectratio x y dx dy rx d transform text-anchor href title id type for placeholder "+
			"autocomplete data-number data-rows data-absent-rows data-absent data-words data-label hidden colspan")},
}

// escapedInTAP matches an escaped # or backslash in TAP 14.
var escapedInTAP = regexp.MustCompile(`\\[\\#]`)

// checkTAP checks that a program's text injects no test, plan or directive.
func checkTAP(t *testing.T, text string) {
	t.Helper()
	ours := regexp.MustCompile(`^(TAP version 1[34]|1\.\.\d+|# .*|(not )?ok \d+ - .*|  (---|\.\.\.|score: .*|max_score: .*|severity: .*|(message|details): ".*"))$`)
	planned, tests := 0, 0
	for line := range strings.Lines(text) {
		line = strings.TrimSuffix(line, "\n")
		if !ours.MatchString(line) {
			t.Errorf("unexpected line %.80q", line)
		}
		_, _ = fmt.Sscanf(line, "1..%d", &planned)
		if strings.HasPrefix(line, "ok ") || strings.HasPrefix(line, "not ok ") {
			tests++
			if strings.Contains(escapedInTAP.ReplaceAllString(line, ""), "#") {
				t.Errorf("the test %.80q has a directive, so it would not count", line)
			}
		}
	}
	for _, part := range strings.Split(text, "\n  ---\n")[1:] {
		block, _, _ := strings.Cut(part, "\n  ...\n")
		if err := yaml.Unmarshal([]byte(block), &map[string]any{}); err != nil {
			t.Errorf("a block is not valid YAML: %v", err)
		}
	}
	if tests != planned {
		t.Errorf("%d tests are planned and %d are there", planned, tests)
	}
}

// checkLines checks that each line begins with the program's name.
func checkLines(t *testing.T, text string) {
	t.Helper()
	for line := range strings.Lines(text) {
		if !regexp.MustCompile(`^.+:\d+: .+\n$|^isrgrade: `).MatchString(line) || strings.ContainsAny(line, "\x1b\r\x00") {
			t.Errorf("the line %.80q does not have the form file:line: message", line)
		}
	}
}

// checkOutputs checks that a value cannot inject another output.
func checkOutputs(t *testing.T, text string) {
	t.Helper()
	for line := range strings.Lines(text) {
		if name, _, _ := strings.Cut(line, "="); name != "points" && name != "max-points" && name != "result" {
			t.Errorf("unexpected output %q", line)
		}
	}
}

func writeWholeText(w io.Writer, r result.Result) error {
	return report.WriteText(w, r, report.TextOptions{Options: optionsOf(r), Verbose: true})
}

func writeHostileCSV(w io.Writer, r result.Result) error {
	stages := []string{}
	for _, stage := range r.Stages {
		stages = append(stages, stage.ID)
	}
	return writeCSV(w, stages, sequence(r))
}

func writeHostileIndex(w io.Writer, r result.Result) error {
	one := summary.Of(assessed(r))
	return classpage.Write(w, attention.Index{
		Title: r.Program, Summaries: []summary.Summary{one, one}, Page: studentPath, Roster: hostileRoster(r),
	})
}

// hostileRoster returns roster gaps with the result's id and name in every field.
func hostileRoster(r result.Result) *students.RosterGaps {
	person := assessed(r).Person()
	return &students.RosterGaps{
		Unknown: []students.Person{person}, Missing: []students.Person{person},
		Several: []students.PersonSubmissions{{Person: person, Submissions: []string{person.ID, person.Name}}},
	}
}

func TestEveryFormatEscapesHostileText(t *testing.T) {
	for _, text := range hostileTexts() {
		checkEveryFormat(t, text)
	}
}

func TestEveryFormatNamesTheConfinement(t *testing.T) {
	result := wrongAnswer()
	result.Confinement = "level-of-this-run"
	for name, format := range formats {
		if name == "line" || name == "github outputs" {
			continue // machine-readable values that accompany a report
		}
		if name == "classroom50" {
			continue // the platform's schema has no field for it
		}
		var out strings.Builder
		if err := format.write(&out, result); err != nil || !strings.Contains(out.String(), result.Confinement) {
			t.Errorf("%s does not name it (%v)", name, err)
		}
	}
}

func FuzzEveryFormat(f *testing.F) {
	for _, text := range hostileTexts() {
		if len(text) < 100 {
			f.Add(text)
		}
	}
	f.Fuzz(checkEveryFormat)
}

func checkEveryFormat(t *testing.T, text string) {
	for _, result := range []result.Result{hostile(text), hostileTrace(text)} {
		for name, format := range formats {
			var out strings.Builder
			if err := format.write(&out, result); err != nil {
				t.Errorf("%s of %.60q: %v", name, text, err)
				continue
			}
			if at := strings.IndexFunc(out.String(), func(r rune) bool { return r != '\n' && isInvisible(r) }); at >= 0 {
				t.Errorf("%s of %.60q does not escape %q", name, text, out.String()[at:at+1])
			}
			format.check(t, out.String())
		}
	}
}

// hostileTrace is like hostile, but keeps the counterexample valid so that the program's output
// line reaches the picture.
func hostileTrace(text string) result.Result {
	result := hostile(text)
	result.Counterexample = wrongAnswer().Counterexample
	result.Counterexample.Actual = []string{"t=600 LEO=9223372036854775808 HW=4 ISR=" + text + " WRITES=" + text}
	return result
}

func checkJSON(t *testing.T, text string) {
	t.Helper()
	var document any
	if err := json.Unmarshal([]byte(text), &document); err != nil {
		t.Errorf("the JSON does not parse: %v", err)
	}
	if strings.ContainsAny(text, "<>&") {
		t.Error("the JSON is not safe to embed in HTML")
	}
}

func checkCSV(t *testing.T, text string) {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil || len(rows) != 2 {
		t.Errorf("the CSV has %d rows: %v", len(rows), err)
	}
	for _, cell := range slices.Concat(rows...) {
		for part := range strings.SplitSeq(cell, ";") {
			if _, err := strconv.ParseFloat(part, 64); err != nil && part != "" && strings.Contains("=+-@\t\r", part[:1]) {
				t.Errorf("a spreadsheet takes %.60q for a formula", part)
			}
		}
	}
}

func checkXML(t *testing.T, text string) {
	t.Helper()
	decoder := xml.NewDecoder(strings.NewReader(text))
	known := strings.Fields("testsuites testsuite testcase properties property failure error")
	for {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			return
		}
		if err != nil {
			t.Errorf("the XML does not parse: %v", err)
			return
		}
		if element, ok := token.(xml.StartElement); ok && !slices.Contains(known, element.Name.Local) {
			t.Errorf("the XML has an element %s", element.Name.Local)
		}
	}
}

func checkLog(t *testing.T, text string) {
	t.Helper()
	for _, command := range runnerCommands(text) {
		if command != "error" && command != "notice" {
			t.Errorf("the log has the command %.60q", command)
		}
	}
}

// checkMarkup returns a check that a page has only the given elements and attributes, and no link
// that runs a script.
func checkMarkup(elements, attributes string) func(*testing.T, string) {
	known, allowed := strings.Fields(elements), strings.Fields(attributes)
	return func(t *testing.T, text string) {
		t.Helper()
		tokens := html.NewTokenizer(strings.NewReader(text))
		for kind := tokens.Next(); kind != html.ErrorToken; kind = tokens.Next() {
			token := tokens.Token()
			switch kind {
			case html.CommentToken:
				t.Errorf("the page has a comment %.60q", token.Data)
			case html.StartTagToken, html.SelfClosingTagToken, html.EndTagToken:
				checkElement(t, token, known, allowed)
			}
		}
	}
}

func checkElement(t *testing.T, token html.Token, known, allowed []string) {
	t.Helper()
	if !slices.Contains(known, token.Data) {
		t.Errorf("the page has an element %q", token.Data)
	}
	for _, attribute := range token.Attr {
		if !slices.Contains(allowed, attribute.Key) {
			t.Errorf("an element %s has an attribute %q", token.Data, attribute.Key)
		}
		if attribute.Key == "href" && !strings.HasPrefix(attribute.Val, "students/") {
			t.Errorf("a link leads to %.60q", attribute.Val)
		}
	}
}

func isInvisible(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Cf, unicode.Zl, unicode.Zp) }
