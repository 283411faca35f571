package main

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// layers lists the layers of docs/development/architecture.md from the lowest to the highest. A package belongs to the first layer
// whose pattern matches its path, and may import only from that layer and from lower ones.
var layers = []struct{ name, pattern string }{
	{"rules", `^reference`},
	{"cases", `^cases`},
	{"running", `^runner`},
	{"grading", `^(grader|bench|internal/testing/faults)`},
	{"commands", `^cmd/`},
}

// layerOf returns the index of a package's layer. The other packages are utilities, which lie below all layers and get -1.
func layerOf(name string) int {
	return slices.IndexFunc(layers, func(layer struct{ name, pattern string }) bool { return matches(layer.pattern, name) })
}

// classLayers lists the folders below grader/class in the same way.
var classLayers = []string{"record", "store", "review", "report", "platform", "collect", "session", classCommands}

const classCommands = "batch|decide|grades|merge"

// classLayerOf returns the index of a package in classLayers, or -1.
func classLayerOf(name string) int {
	return slices.IndexFunc(classLayers, func(folders string) bool {
		return matches(`^grader/class/(`+folders+`)(/|$)`, name)
	})
}

// importRules are the limits on imports that the layers do not imply. No package that matches from may import one that
// matches to.
var importRules = []struct{ rule, from, to string }{
	{"runner knows nothing of Kafka", `^runner`, `^(reference|cases)`},
	{"the sandbox knows no language", `^runner(/internal/|$)`, `^runner/(toolchain|driver|source)`},
	{"rules and cases touch no process, clock or network", `^(reference|cases)`, `^(os/exec|time|net|net/http)$`},
	{"shared code knows no single track", `^(reference$|cases$|cases/(gen|play)$|grader)`, `^(reference|cases)/(isr|produce|kafka|failover|tracks)`},
	{"a utility imports no layer", `^internal/`, `^(reference|cases|runner|grader|bench|cmd)`},
	{"a report runs nothing", `^grader/(report|class/review|class/report/(attention|classpage))`,
		`^(grader$|grader/(submission|class/(batch|session)|mistakesearch|internal/(diagnosis|analysis))|os/exec$|` +
			`runner($|/(internal|toolchain|driver)))`},
	{"a report knows no class", `^grader/report`, `^grader/class`},
	{"no command on a class imports another", `^grader/class/(` + classCommands + `)$`,
		`^grader/class/(` + classCommands + `)$`},
	{"storage knows no report", `^grader/class/(record|store)/`, `^grader/report`},
	{"the plan of grades knows no file and no platform", `^grader/class/platform/(gradeplan|planreport)$`,
		`^(grader/(class/platform/(\w+route|gradesheet|moodle|mirror)|internal/table)|os|net/http)$`},
	{"one route knows no other", `^grader/class/platform/(sheetroute|gradesheet)$`,
		`^grader/class/platform/(moodle|mirror)`},
	{"the diagnosis knows no report", `^grader/internal/diagnosis$`, `^grader/(report|internal/findings)`},
	{"a result is plain data", `^grader/result$`, `^(reference|cases|runner|grader)`},
	{"the search for mistakes sees only what a program prints", `^grader/mistakesearch$`,
		`^(runner|grader/(submission|internal/analysis/locate))`},
	{"grading one program knows nothing of a class",
		`^grader(/(submission|mistakesearch|internal/(diagnosis|analysis/.*|trial|intake.*)))?$`, `^grader/class`},
}

// developerTools matches the packages that only maintainers and tests use. The rules are about the product, and do not apply to them.
const developerTools = `^bench/|^internal/testing/|/generate$|test$`

func matches(pattern, name string) bool { return regexp.MustCompile(pattern).MatchString(name) }

// brokenRule returns the rule that an import breaks, or "".
func brokenRule(importer, imported string) string {
	if layerOf(imported) > layerOf(importer) {
		return "no package imports from a higher layer, here " + layers[layerOf(imported)].name
	}
	if layer := classLayerOf(importer); layer >= 0 && classLayerOf(imported) > layer {
		return "no package of a class imports from a higher layer, here " + classLayers[classLayerOf(imported)]
	}
	const commands, rootCommand = `^cmd/isrgrade/internal/\w+cmd$`, "cmd/isrgrade/internal/rootcmd"
	isStart := importer == "cmd/isrgrade" && imported == rootCommand
	if matches(commands, imported) && importer != rootCommand && !isStart {
		return "only the root command imports a command"
	}
	for _, r := range importRules {
		if matches(r.from, importer) && matches(r.to, imported) && !matches(developerTools, importer) {
			return r.rule
		}
	}
	return ""
}

// mayBeIndirect reports whether a package may depend on another one through others, whatever the rules say.
func mayBeIndirect(importer, imported string) bool {
	if importer == "cmd/isrgrade" {
		return true
	}
	if matches(`^grader`, importer) && matches(`^reference/(isr|produce|kafka|failover)$`, imported) {
		return true // cases/limits has the limits of every handout
	}
	// A run is described by runner.Outcome, and the readers of stack traces know the drivers' own frames.
	return matches(`^grader/(report|mistakesearch|class/review|class/report/(attention|classpage))`, importer) &&
		matches(`^runner($|/(internal|driver|source))`, imported)
}

func TestImportsKeepTheLayersAndTheRules(t *testing.T) {
	out, err := exec.Command("go", "list", "-f", `{{.ImportPath}} {{join .Imports " "}} | {{join .Deps " "}}`, "isrgrade/...").Output()
	if err != nil {
		t.Fatalf("go list: %v\n%s", err, out)
	}
	var packages []string
	for line := range strings.Lines(string(out)) {
		direct, all, _ := strings.Cut(line, "|")
		names := strings.Fields(direct)
		importer := strings.TrimPrefix(names[0], "isrgrade/")
		packages = append(packages, importer)
		if strings.HasPrefix(importer, "grader/class/") && classLayerOf(importer) < 0 {
			t.Errorf("%s is in no layer of a class", importer)
		}
		for dependency := range strings.FieldsSeq(all) {
			if name, isOurs := strings.CutPrefix(dependency, "isrgrade/"); isOurs && !mayBeIndirect(importer, name) {
				names = append(names, name)
			}
		}
		for _, imported := range names[1:] {
			if rule := brokenRule(importer, strings.TrimPrefix(imported, "isrgrade/")); rule != "" {
				t.Errorf("%s imports %s, but %s", importer, imported, rule)
			}
		}
	}
	for _, r := range importRules {
		if !slices.ContainsFunc(packages, func(name string) bool { return matches(r.from, name) }) {
			t.Errorf("the rule %q applies to no package", r.rule)
		}
	}
}

// The layers keep the runner from importing the rules. This test keeps their words out of its names and patterns.
func TestTheRunnerKnowsNothingOfKafka(t *testing.T) {
	term := regexp.MustCompile(`(?i)\b(?:hw|isr|leo)\b|water|follower|replica\b|broker|rejoin`)
	comment := regexp.MustCompile(`(?m)(?:^|\s)// .*`)
	err := filepath.WalkDir("../../runner", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(file) != ".go" || strings.Contains(file, "test") {
			return err
		}
		text, err := os.ReadFile(file)
		if word := term.Find(comment.ReplaceAll(text, nil)); word != nil {
			t.Errorf("%s has the word %s", file, word)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestForbiddenImportsAreRecognized(t *testing.T) {
	for importer, imported := range map[string]string{
		"reference/isr":                    "cases",
		"internal/osfile":                  "runner",
		"runner/toolchain":                 "reference",
		"runner":                           "runner/toolchain",
		"grader/report":                    "grader/class/report/attention",
		"grader/class/store/manifest":      "grader/class/report/attention",
		"grader/class/platform/gradeplan":  "grader/class/platform/gradesheet",
		"grader/class/platform/planreport": "grader/class/platform/sheetroute",
		"grader/class/record/students":     "grader/class/platform/gradesheet",
		"grader/class/decide":              "grader/class/batch",
		"grader/class/session":             "grader/class/grades",
		"grader/class/platform/sheetroute": "grader/class/platform/moodle",
		"cases/gen":                        "time",
		"grader":                           "reference/isr",
		"grader/report/internal/html":      "grader/submission",
		"grader/submission":                "grader/class",
		"cmd/isrgrade/internal/batchcmd":   "cmd/isrgrade/internal/checkcmd",
		"cmd/isrgrade":                     "cmd/isrgrade/internal/gencmd",
	} {
		if brokenRule(importer, imported) == "" {
			t.Errorf("%s may import %s", importer, imported)
		}
	}
}
