package report_test

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"golang.org/x/net/html"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/report/classpage"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// edgeCaseResult returns a result with what exports tend to get wrong: thirds of points, a stage
// worth nothing, hidden and skipped cases, and names with right-to-left text, quotes, newlines and
// formulas.
func edgeCaseResult() result.Result {
	third := func(name string, verdict result.Verdict, score, maxScore result.Points) result.CaseResult {
		stage, _, _ := strings.Cut(name, "/")
		return result.CaseResult{Name: name, Stage: stage, Verdict: verdict, Score: score, MaxScore: maxScore, WallMS: 7}
	}
	hidden := third("3-shrink/# =cmd()", result.Accepted, 2222, 2222)
	hidden.Hidden = true
	failed := third("3-shrink/b\\\"#c", result.WrongAnswer, 0, 4445)
	failed.Line, failed.Expected, failed.Actual = 1, "t=1 HW=1", "=cmd()\n::error::x\nok 99 - mine \u202e"
	return result.Result{
		Schema: result.Schema, Program: "=cmd() הילדה \"Bobby\"\n=cmd(),;.py",
		Language: "Python", SHA256: "0a",
		Verdict: result.WrongAnswer, Score: 5555, MaxScore: 10000, HiddenCases: 1, NotRun: 2,
		NotRunBecause: "2 ran into =cmd()",
		Stages: []result.StageResult{
			{ID: "1-log", Title: "a <third>", Score: 3333, MaxScore: 3333, Passed: 2, Cases: 2},
			{ID: "2-fetch", Title: "nothing", Score: 0, MaxScore: 0, Passed: 1, Cases: 1},
			{ID: "3-shrink", Title: "=cmd()", Score: 2222, MaxScore: 6667, Passed: 1, Cases: 4},
		},
		Mistakes: []result.Claim{{ID: "m", Title: "the \"first\"\n# of two", Does: "a\n\nb", Explains: 1, Of: 1}},
		Cases: []result.CaseResult{
			third("1-log/a", result.Accepted, 1667, 1667), third("1-log/b", result.Accepted, 1666, 1666), third("2-fetch/zero", result.Accepted, 0, 0), hidden, failed,
		},
	}
}

// exports returns all formats that include a total.
func exports() map[string]func(io.Writer, result.Result) error {
	return map[string]func(io.Writer, result.Result) error{
		"json": report.WriteJSON, "junit": report.WriteJUnit, "tap": report.WriteTAP, "sarif": report.WriteSARIF,
		"github-outputs": report.WriteGitHubOutputs, "github-summary": withOptions(report.WriteGitHubSummary),
		"html": writeHTML,
		"text": func(w io.Writer, r result.Result) error { return report.WriteText(w, r, report.TextOptions{}) },
		"github": func(w io.Writer, r result.Result) error {
			return report.WriteGitHub(w, r, optionsOf(r), token)
		},
		"class-json":  func(w io.Writer, r result.Result) error { return assessment.WriteClass(w, nil, sequence(r)) },
		"class-junit": func(w io.Writer, r result.Result) error { return pages.WriteJUnit(w, sequence(r)) },
		"csv": func(w io.Writer, r result.Result) error {
			var stages []string
			for _, stage := range r.Stages {
				stages = append(stages, stage.ID)
			}
			return writeCSV(w, stages, sequence(r))
		},
		"gradescope": func(w io.Writer, r result.Result) error {
			return report.WriteGradescope(w, r, report.GradescopeOptions{Show: result.ShowHint, Hidden: "hidden"})
		},
		"index": func(w io.Writer, r result.Result) error {
			summaries := []summary.Summary{summary.Of(assessed(r))}
			return classpage.Write(w, attention.Index{Title: "class", Summaries: summaries})
		},
	}
}

func writeExports(t *testing.T, r result.Result) string {
	t.Helper()
	folder := t.TempDir()
	for name, write := range exports() {
		var text bytes.Buffer
		if err := write(&text, r); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if err := os.WriteFile(filepath.Join(folder, name), text.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return folder
}

// The exports are read by independent parsers: Python's, a YAML library and an HTML parser.
func TestOneResultHasTheSameTotalInEveryExport(t *testing.T) {
	folder := writeExports(t, edgeCaseResult())
	totals := pythonTotals(t, folder)
	totals["tap"] = tapTotal(t, folder)
	for name, pattern := range map[string]string{
		"html": `wrong answer.* (\d+\.?\d*) of 100`, "github-summary": `wrong answer: (\d+\.?\d*) of 100 points`, "index": `wrong answer (\d+\.?\d*) `,
	} {
		totals[name] = findTotal(t, name, pattern, pageText(t, filepath.Join(folder, name)))
	}
	totals["text"] = findTotal(t, "text", `(?m)^ *total .* (\d+\.?\d*) of 100`, readFile(t, filepath.Join(folder, "text")))
	totals["github"] = findTotal(t, "github", `"totalPoints":(\d+\.?\d*)`, readFile(t, filepath.Join(folder, "github")))
	for name, total := range totals {
		if total != 5555 {
			t.Errorf("the total of %s is %d hundredths; want 5555", name, total)
		}
	}
}

func readFile(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func findTotal(t *testing.T, name, pattern, text string) int {
	t.Helper()
	match := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if match == nil {
		t.Errorf("%s: no total in\n%.2000s", name, text)
		return -1
	}
	var points result.Points
	if err := points.UnmarshalJSON([]byte(match[1])); err != nil {
		t.Error(err)
	}
	return int(points)
}

func pythonTotals(t *testing.T, folder string) map[string]int {
	t.Helper()
	python, err := exec.LookPath("python3")
	if err != nil {
		t.Skip("no python3 to read the exports")
	}
	out, err := exec.Command(python, filepath.Join("testdata", "totals.py"), folder).Output()
	if err != nil {
		t.Fatalf("%v\n%s", err, err.(*exec.ExitError).Stderr)
	}
	totals := map[string]int{}
	if err := json.Unmarshal(out, &totals); err != nil {
		t.Fatal(err)
	}
	return totals
}

// tapTotal sums up the scores in the YAML blocks.
func tapTotal(t *testing.T, folder string) int {
	t.Helper()
	total := 0.0
	for _, part := range strings.Split(readFile(t, filepath.Join(folder, "tap")), "\n  ---\n")[1:] {
		block, _, _ := strings.Cut(part, "\n  ...\n")
		var values struct {
			Score float64 `yaml:"score"`
		}
		if err := yaml.Unmarshal([]byte(block), &values); err != nil {
			t.Fatalf("invalid YAML: %v\n%s", err, block)
		}
		total += values.Score * 100
	}
	return int(total + 0.5)
}

// pageText returns the visible text of a page, with white space collapsed.
func pageText(t *testing.T, file string) string {
	t.Helper()
	page, err := html.Parse(strings.NewReader(readFile(t, file)))
	if err != nil {
		t.Fatal(err)
	}
	var words []string
	for node := range page.Descendants() {
		if node.Type == html.TextNode && node.Parent.Data != "style" && node.Parent.Data != "script" {
			words = append(words, strings.Fields(node.Data)...)
		}
	}
	return strings.Join(words, " ")
}
