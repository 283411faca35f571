package report_test

import (
	"go/ast"
	"go/parser"
	gotoken "go/token"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/owenrumney/go-sarif/v3/pkg/report/v210/sarif"
	"github.com/xeipuuv/gojsonschema"

	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// consumers is the folder of third-party tools that validate the formats. `make consumers` fetches
// the JUnit schema that Jenkins uses and a TAP 14 parser into it.
const consumers = "../../out/consumers"

// consumerInputs returns the results that each consumer is tested on.
func consumerInputs() map[string]result.Result {
	faulty := compileError()
	faulty.Verdict, faulty.Error, faulty.Build = result.JudgeError, "no memory", nil
	return map[string]result.Result{"odd": edgeCaseResult(), "accepted": accepted(), "wrong": wrongAnswer(), "unbuilt": compileError(), "faulty": faulty, "hostile": hostile("]]>\x00\n# \\ ok 1 \u202e")}
}

func TestJUnitIsValidByTheSchemaOfJenkins(t *testing.T) {
	schema := filepath.Join(consumers, "junit-10.xsd")
	if _, err := os.Stat(schema); err != nil {
		t.Skip("no schema; `make consumers` fetches it")
	}
	xmllint, err := exec.LookPath("xmllint")
	if err != nil {
		t.Skip("no xmllint to check the schema")
	}
	for name, result := range consumerInputs() {
		folder := writeExports(t, result)
		for _, file := range []string{"junit", "class-junit"} {
			if out, err := exec.Command(xmllint, "--noout", "--schema", schema, filepath.Join(folder, file)).CombinedOutput(); err != nil {
				t.Errorf("%s, %s: %s", name, file, out)
			}
		}
	}
}

// sarifSchema returns the standard's schema, extracted from the source of the go-sarif module.
func sarifSchema(t *testing.T) string {
	t.Helper()
	folder, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "github.com/owenrumney/go-sarif/v3").Output()
	if err != nil {
		t.Fatal(err)
	}
	file, err := parser.ParseFile(gotoken.NewFileSet(), filepath.Join(strings.TrimSpace(string(folder)), "pkg/report/v210/sarif/schema.go"), nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	schema := ""
	ast.Inspect(file, func(node ast.Node) bool {
		if text, ok := node.(*ast.BasicLit); ok && text.Kind == gotoken.STRING {
			schema, err = strconv.Unquote(text.Value)
		}
		return true
	})
	if err != nil || schema == "" {
		t.Fatalf("no schema: %v", err)
	}
	return schema
}

func TestSARIFIsValidByItsSchema(t *testing.T) {
	schema, err := gojsonschema.NewSchema(gojsonschema.NewStringLoader(sarifSchema(t)))
	if err != nil {
		t.Fatal(err)
	}
	for name, result := range consumerInputs() {
		text := render(t, func(w *strings.Builder) error { return report.WriteSARIF(w, result) })
		checked, err := schema.Validate(gojsonschema.NewStringLoader(text))
		if err != nil || !checked.Valid() {
			t.Errorf("%s: %v %v", name, err, checked)
		}
	}
	if checked, err := schema.Validate(gojsonschema.NewStringLoader(`{"version": "2.1.0", "runs": [{"tool": {}}]}`)); err != nil || checked.Valid() {
		t.Errorf("the schema accepts invalid SARIF: %v", err)
	}
}

// Code scanning shows a rule's help beside each result.
func TestSARIFHasTheMistakesHelp(t *testing.T) {
	log, err := sarif.FromString(render(t, func(w *strings.Builder) error { return report.WriteSARIF(w, wrongAnswer()) }))
	if err != nil {
		t.Fatal(err)
	}
	run := log.Runs[0]
	rule, claim := run.Tool.Driver.Rules[0], wrongAnswer().Mistakes[0]
	if *rule.ID != claim.ID || !strings.Contains(*rule.Help.Text, claim.LessonSays) || !strings.Contains(*rule.Help.Text, claim.Hint) {
		t.Errorf("the first rule is %s with the help %q; want %s with the lesson and the hint", *rule.ID, *rule.Help.Text, claim.ID)
	}
	for _, result := range run.Results {
		place := result.Locations[0].PhysicalLocation
		if *place.ArtifactLocation.URI != "leader.go" || *place.Region.StartLine < 1 {
			t.Errorf("a result is at %s:%d", *place.ArtifactLocation.URI, *place.Region.StartLine)
		}
	}
}

func sarifRunOf(t *testing.T, r result.Result) *sarif.Run {
	t.Helper()
	log, err := sarif.FromString(render(t, func(w *strings.Builder) error { return report.WriteSARIF(w, r) }))
	if err != nil {
		t.Fatal(err)
	}
	return log.Runs[0]
}

// Code scanning treats a judge error as a clean scan unless the invocation is marked as failed.
func TestSARIFReportsJudgeErrors(t *testing.T) {
	for name, succeeded := range map[string]bool{"faulty": false, "wrong": true, "accepted": true, "unbuilt": true} {
		if got := *sarifRunOf(t, consumerInputs()[name]).Invocations[0].ExecutionSuccessful; got != succeeded {
			t.Errorf("%s: executionSuccessful is %v; want %v", name, got, succeeded)
		}
	}
}

// Paths are relative to the project, because the grading folder is on another machine. A relative
// folder is kept.
func TestSARIFNamesFilesByTheirPlaceInTheProject(t *testing.T) {
	for program, want := range map[string]string{"/tmp/build/leader.go": "leader.go", "hw/leader.go": "hw/leader.go", "two words.go": "two%20words.go"} {
		result := wrongAnswer()
		result.Program = program
		for _, finding := range sarifRunOf(t, result).Results {
			if got := *finding.Locations[0].PhysicalLocation.ArtifactLocation.URI; got != want {
				t.Errorf("%s: a result is at %s; want %s", program, got, want)
			}
		}
	}
}

func TestSARIFHasEachRuleOnce(t *testing.T) {
	result := edgeCaseResult() // a failed case in two stages, both wrong
	second := result.Cases[len(result.Cases)-1]
	second.Name, second.Stage = "1-log/c", "1-log"
	result.Cases = append(result.Cases, second)
	count := map[string]int{}
	for _, rule := range sarifRunOf(t, result).Tool.Driver.Rules {
		count[*rule.ID]++
	}
	if count["wrong_answer"] != 1 || len(count) != 2 {
		t.Errorf("the rules are %v; want the mistake and wrong_answer, each once", count)
	}
}

func TestTAPDistinguishesJudgeErrorsFromFailures(t *testing.T) {
	r := wrongAnswer()
	r.Cases[1].Verdict = result.JudgeError
	text := render(t, func(w *strings.Builder) error { return report.WriteTAP(w, r) })
	if strings.Count(text, "\n  severity: error\n") != 1 || strings.Count(text, "\n  severity: fail\n") != 1 {
		t.Errorf("want one severity of each kind in\n%s", text)
	}
}

func TestTAPIsReadByPerlsHarness(t *testing.T) {
	prove, err := exec.LookPath("prove")
	if err != nil {
		t.Skip("no prove to read TAP")
	}
	for name, r := range consumerInputs() {
		text := render(t, func(w *strings.Builder) error { return writeTAP13(w, r) })
		file := filepath.Join(t.TempDir(), "result.tap")
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		out, err := exec.Command(prove, "--exec", "cat", file).CombinedOutput()
		if passed := err == nil; passed != (r.Verdict == result.Accepted) || strings.Contains(string(out), "arse error") {
			t.Errorf("%s: prove says %v:\n%s\n%s", name, err, out, text)
		}
	}
}

func TestTAPIsReadByAParserOfVersion14(t *testing.T) {
	tapParser := filepath.Join(consumers, "node_modules/.bin/tap-parser")
	if _, err := os.Stat(tapParser); err != nil {
		t.Skip("no tap-parser; `make consumers` fetches it")
	}
	for name, r := range consumerInputs() {
		command := exec.Command(tapParser, "--strict", "--omit-version")
		command.Stdin = strings.NewReader(render(t, func(w *strings.Builder) error { return report.WriteTAP(w, r) }))
		out, err := command.CombinedOutput()
		if passed := err == nil; passed != (r.Verdict == result.Accepted) || strings.Contains(string(out), "tapError: '") {
			t.Errorf("%s: tap-parser says %v:\n%s", name, err, out)
		}
	}
}

func TestLinesUseCompilerAndStackTraceLocations(t *testing.T) {
	crashed := wrongAnswer()
	crashed.Program, crashed.Mistakes = "work/leader.py", nil
	crashed.Cases[1].Verdict, crashed.Cases[1].Reason = result.RunTimeError, "exit code 1"
	crashed.Cases[1].Evidence.Stderr = []string{`  File "/tmp/x/leader.py", line 12, in <module>`, `  File "/etc/passwd", line 3, in f`, "KeyError: 6"}
	for _, test := range []struct {
		why    string
		result result.Result
		want   string
	}{
		{"the compiler's first line", compileError(), "leader.c:3: does not compile: leader.c:3:5: error:"},
		{"the last line of the program in a trace", crashed, "work/leader.py:12: 3-shrink/exactly-lag-max: run time error"},
		{"the first line where nothing is known", wrongAnswer(), "leader.go:1: certain: the program removes a follower at the limit (shrink-at-limit)"},
	} {
		text := render(t, func(w *strings.Builder) error { return report.WriteLines(w, test.result) })
		if !strings.HasPrefix(text, test.want) {
			t.Errorf("%s: the lines are\n%swant them to begin with %q", test.why, text, test.want)
		}
	}
	if text := render(t, func(w *strings.Builder) error { return report.WriteLines(w, accepted()) }); text != "" {
		t.Errorf("a right program has the lines %q", text)
	}
}
