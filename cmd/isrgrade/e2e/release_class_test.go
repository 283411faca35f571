package e2e

import (
	"encoding/csv"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/internal/testing/tier"
)

// A layout is a way to arrange a right program. In its files, SOURCE stands for the program's text.
type layout struct {
	name, source string
	files        map[string]string
}

func layouts(t *testing.T) []layout {
	c := sourceOf(t, "submissions/isr/accepted/leader.c")
	python := sourceOf(t, "submissions/isr/accepted/leader.py")
	uncalled := strings.Replace(python, "\nmain()\n", "\n", 1)
	javaScript := sourceOf(t, "submissions/isr/accepted/leader.js")
	const objects = "leader: obj/main.o\n\tgcc -o $@ $^\nobj/%.o: src/%.c | obj\n\tgcc -c $< -o $@\nobj:\n\tmkdir obj\n"
	const launcher = "#!/usr/bin/env python3\nimport os, sys\n" +
		"sys.path.insert(0, os.path.dirname(__file__) + '/../lib')\nimport rules\nrules.main()\n"
	return []layout{
		{"c", c, map[string]string{"leader.c": "SOURCE"}},
		{"make", c, map[string]string{"main.c": "SOURCE", "Makefile": "leader: main.c\n\tgcc -o leader main.c\n"}},
		{"make-objects", c, map[string]string{"src/main.c": "SOURCE", "Makefile": objects}},
		{"cmake", c, map[string]string{
			"src/main.c":     "SOURCE",
			"CMakeLists.txt": "cmake_minimum_required(VERSION 3.10)\nproject(a C)\nadd_executable(a src/main.c)\n",
		}},
		{"python", python, map[string]string{"leader.py": "SOURCE"}},
		{"pyproject", uncalled, map[string]string{
			"leader.py": "SOURCE", "pyproject.toml": "[project.scripts]\nleader = \"leader:main\"\n",
		}},
		{"package", uncalled, map[string]string{
			"src/lab/cli.py": "SOURCE", "src/lab/__init__.py": "",
			"pyproject.toml": "[project.scripts]\nlab = \"lab.cli:main\"\n",
		}},
		{"launcher", uncalled, map[string]string{"lib/rules.py": "SOURCE", "bin/leader": launcher}},
		{"node", javaScript, map[string]string{"src/index.js": "SOURCE", "package.json": `{"main": "src/index.js"}`}},
	}
}

// accidents returns ordinary changes of a source. One that does not apply to a language changes nothing.
func accidents() map[string]func(source string) string {
	return map[string]func(string) string{
		"none":           func(source string) string { return source },
		"missing-header": strings.NewReplacer("static unsigned char *in_isr", "static bool *in_isr").Replace,
		"debug-print": strings.NewReplacer(
			"import sys\n", "import sys\nprint('starting')\n",
			"\"use strict\";\n", "console.log('starting');\n",
			"int main(void)\n{\n", "int main(void)\n{\nputs(\"starting\");\n").Replace,
		"no-final-newline": func(source string) string { return strings.TrimRight(source, "\n") },
		"crlf":             strings.NewReplacer("\n", "\r\n").Replace,
		"blank in name":    func(source string) string { return source },
	}
}

// writeAccidents writes a class with each accident in each layout.
func writeAccidents(t *testing.T) (class string) {
	class = t.TempDir()
	for _, l := range layouts(t) {
		for name, change := range accidents() {
			for file, text := range l.files {
				if text == "SOURCE" {
					text = change(l.source)
				}
				writeFile(t, class, filepath.Join(l.name+"-"+name, file), text)
			}
		}
	}
	return class
}

// scoresOf grades a class with the given release, and returns the scores by the submissions' names.
func scoresOf(t *testing.T, isrgrade, class string, flags []string) map[string]float64 {
	t.Helper()
	out := filepath.Join(t.TempDir(), "graded")
	batch := exec.CommandContext(t.Context(), isrgrade, slices.Concat([]string{"batch", "-o", out, class}, flags)...)
	if printed, err := batch.CombinedOutput(); err != nil && batch.ProcessState.ExitCode() != exit.Failed {
		t.Fatalf("%s: %v\n%s", isrgrade, err, printed)
	}
	text, err := os.ReadFile(filepath.Join(out, "results.csv"))
	if err != nil {
		t.Fatal(err)
	}
	rows, err := csv.NewReader(strings.NewReader(string(text))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	scores := map[string]float64{}
	for _, row := range rows[1:] {
		scores[row[slices.Index(rows[0], "program")]], _ = strconv.ParseFloat(row[slices.Index(rows[0], "score")], 64)
	}
	return scores
}

// unconfined returns the flags for an earlier release, whose sandbox hides a compiler that a wrapper script starts.
func unconfined(flags []string) []string { return append(slices.Clip(flags), "--confine", "limits") }

// No score of this class has a reason to fall. A release that has one must name it here.
func TestEvalReleaseLowersNoScoreOfAnOrdinaryProject(t *testing.T) {
	tier.Eval(t)
	needsReleaseTools(t)
	class := writeAccidents(t)
	earlier := lastTwoReleases(t)
	for name, commands := range map[string]string{"short cases": "20", "only long cases": "1000"} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			traces := filepath.Join(dir, "cases")
			mustRunIn(t, dir, binary, "gen", "--seed", "1", "--count", "3", "--commands", commands,
				"--mistakes", "never-shrinks", "-o", traces)
			flags := []string{"--config", writeFile(t, dir, "grading.yaml", "output-penalty: 10\n"), "--cases", traces}
			now := scoresOf(t, binary, class, flags)
			if len(now) != len(layouts(t))*len(accidents()) {
				t.Fatalf("graded only %q", slices.Sorted(maps.Keys(now)))
			}
			for version, isrgrade := range earlier {
				for student, before := range scoresOf(t, isrgrade, class, unconfined(flags)) {
					if now[student] < before {
						t.Errorf("%s: release %s gives %v, and this one %v", student, version, before, now[student])
					}
				}
			}
			for student, score := range now {
				checked, _ := checkJSON(t, append(slices.Clone(flags), filepath.Join(class, student))...)
				want := 100.0
				if strings.HasSuffix(student, "debug-print") {
					want = 90
				}
				if checked.Score.String() != fmt.Sprint(want) || score != want {
					t.Errorf("%s: check gives %v and batch %v, want %v", student, checked.Score, score, want)
				}
			}
		})
	}
}
