package submission

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// The programs of this file are graded on the case appends-add-up alone. They print its replies, with a last LEO that
// comes from a module.
const (
	replies        = `"t=10 LEO=4 HW=0 ISR=5,6,7 WRITES=OK\nt=30 LEO=7 HW=0 ISR=5,6,7 WRITES=OK\nt=60 LEO=%d HW=0 ISR=5,6,7 WRITES=OK\n"`
	rightLEO       = "20"
	wrongLEO       = "12"
	brokenLEO      = "20 +"
	timeHeaderName = "time.h"
)

func cMain(include string) string {
	return "#include <stdio.h>\n#include <time.h>\n" + include + "\nint main(void) { return time(0) < 0 || printf(" + replies + ", leo()) < 0; }\n"
}

func cModule(leo string) string { return "int leo(void) { return " + leo + "; }\n" }

func pythonMain(leo string) string { return "print(" + replies + " % (" + leo + "), end='')\n" }

// A tree is a folder that a student might hand in.
type tree struct {
	files map[string]string
	main  string // the student's program
	leo   string // what its source says
	// hasRightRival is set if the folder has another program, such as a backup, that passes.
	hasRightRival bool
	// twins are two versions of the module, if the folder does not say which counts.
	twins []string
}

func pick[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }

func drawTree(r *rand.Rand, binary string) tree {
	t := tree{files: map[string]string{}, leo: pick(r, rightLEO, rightLEO, wrongLEO, brokenLEO)}
	t.main = pick(r, "", "src/", "app/") + pick(r, "main", "leader") + pick(r, ".c", ".cpp", ".c", ".py")
	extension, other := path.Ext(t.main), pick(r, rightLEO, wrongLEO, brokenLEO)
	var clutter []map[string]string
	if extension == ".py" {
		t.files[t.main] = pythonMain(t.leo)
		clutter = append(clutter, map[string]string{"tests/test_it.py": "print('ok')\n"}, map[string]string{"plot.py": "import no_such_module\n"},
			map[string]string{pick(r, "build/lib/"+path.Base(t.main), path.Join(path.Dir(t.main), "tempCodeRunnerFile.py")): pythonMain(rightLEO)})
	} else {
		module := pick(r, "", "src/", "lib/", "lib/log/core/") + "log"
		header := pick(r, module+".h", "include/log.h", "include/kafka/log.h", "include/"+timeHeaderName)
		include := `#include "` + path.Base(header) + `"`
		if path.Base(header) != timeHeaderName {
			include = pick(r, include, "#include <"+strings.TrimPrefix(header, "include/")+">", `#include "`+header+`"`)
		}
		t.files[t.main], t.files[header], t.files[module+extension] = cMain(include), "int leo(void);\n", cModule(t.leo)
		clutter = append(clutter,
			map[string]string{"tests/test_log" + extension: "int leo(void);\nint main(void) { return leo() != 20; }\n"},
			map[string]string{pick(r, "old/log", "backup/src/log", "v1/log", path.Dir(t.main)+"/log_old") + extension: cModule(other)},
			map[string]string{"notes/ideas" + extension: "if (offset >= leo) caught_up = now;\n"},
			map[string]string{pick(r, "build/", "cmake-build-debug/", "bin/Debug/", "") + "leader": binary, "CMakeCache.txt": "\n"},
			map[string]string{"CMakeLists.txt": "project(leader)\n", "Makefile": "# CMAKE generated file: DO NOT EDIT!\nall:\n\tfalse\n",
				"CMakeFiles/3.25/CompilerIdC/CMakeCCompilerId.c": "int main(void) { return 0; }\n"})
	}
	for _, files := range clutter {
		if r.IntN(2) == 0 {
			maps.Copy(t.files, files)
		}
	}
	if extension != ".py" && r.IntN(2) == 0 {
		t.addTwin(r, other)
	}
	if r.IntN(4) == 0 {
		t.files[pick(r, "old/main.py", "a_backup.py")], t.hasRightRival = pythonMain(other), other == rightLEO
	}
	return t
}

// addTwin adds a second version of the module, whose name does not give it away. CMakeLists.txt may name the right one.
func (t *tree) addTwin(r *rand.Rand, leo string) {
	names := slices.Sorted(maps.Keys(t.files))
	module := names[slices.IndexFunc(names, func(name string) bool {
		return t.files[name] == cModule(t.leo) && !strings.Contains(name, "old") && !strings.Contains(name, "backup") && !strings.HasPrefix(name, "v1/")
	})]
	twin := path.Join(path.Dir(module), pick(r, "first_try", "log_v2")+path.Ext(module))
	t.files[twin], t.twins = cModule(leo+" + 0"), []string{module, twin}
	if r.IntN(2) == 0 {
		t.files["CMakeLists.txt"], t.twins = "set(SOURCES "+t.main+" "+module+")\nadd_executable(leader ${SOURCES})\n", nil
	}
}

func writeTree(t *testing.T, files map[string]string) string {
	folder := t.TempDir()
	for name, text := range files {
		file := filepath.Join(folder, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		mode := os.FileMode(0o644)
		if path.Base(name) == "leader" || strings.HasPrefix(text, "#!") {
			mode = 0o755
		}
		if err := os.WriteFile(file, []byte(text), mode); err != nil {
			t.Fatal(err)
		}
	}
	return folder
}

// folderGrader returns a function that grades a folder as check does, if local is true, or as batch does.
func folderGrader(t *testing.T) func(t *testing.T, folder string, local bool) result.Result {
	for _, tool := range []string{"gcc", "g++", "python3"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skip(err)
		}
	}
	g, _ := newGrader(t)
	g.Suite = g.Suite.Only(func(c cases.Case) bool { return strings.HasSuffix(c.Name, "appends-add-up") })
	g.Toolchain.Tools, g.Options.ScoreOnly = toolchain.NewTools(os.Getenv("PATH")), true
	runners := []runner.Runner{openRunner(t)}
	return func(t *testing.T, folder string, local bool) result.Result {
		g.Local = local
		result, err := g.Grade(t.Context(), runners, toolchain.Submission{Path: folder}, "ada", nil)
		if err != nil {
			t.Fatal(err)
		}
		return result
	}
}

// check and batch grade the student's source, with the same result. The one exception is a student whose other program
// is better: batch takes that one and lists the student, and check has named both.
func TestIntegrationCheckAndBatchGradeTheSameProgram(t *testing.T) {
	tier.IntegrationAndEval(t)
	checkTrees(t, tier.Size(6, 16*tier.Scale()))
}

func checkTrees(t *testing.T, seeds int) {
	grade := folderGrader(t)
	built := writeTree(t, map[string]string{"a.c": cMain(cModule(rightLEO))})
	if output, err := exec.Command("gcc", "-o", filepath.Join(built, "a"), filepath.Join(built, "a.c")).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	binary, err := os.ReadFile(filepath.Join(built, "a"))
	if err != nil {
		t.Fatal(err)
	}
	verdicts := map[string]result.Verdict{rightLEO: result.Accepted, wrongLEO: result.WrongAnswer, brokenLEO: result.CompileFailed}
	for round := range seeds {
		seed := tier.SeedFrom(round)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tree := drawTree(rand.New(rand.NewPCG(seed, 68)), string(binary))
			folder := writeTree(t, tree.files)
			check, batch := grade(t, folder, true), grade(t, folder, false)
			if tree.twins != nil && check.Verdict != result.CompileFailed {
				said := fmt.Sprint(check.Duplicates)
				if !strings.Contains(said, tree.twins[0]) || !strings.Contains(said, tree.twins[1]) || len(batch.ChoiceDoubts) == 0 {
					t.Errorf("check says %s and batch lists %v; want both of %v", said, batch.ChoiceDoubts, tree.twins)
				}
			} else if tree.twins == nil && check.Verdict != verdicts[tree.leo] {
				t.Errorf("check: %s, want %s; %+v", check.Verdict, verdicts[tree.leo], check.Build)
			}
			if check.Sources != nil && check.Sources[0] != tree.main {
				t.Errorf("check graded %s, want %s", check.Sources[0], tree.main)
			}
			rivalMayWin := check.Verdict == result.CompileFailed || check.Verdict == result.WrongAnswer && tree.hasRightRival
			if rivalMayWin && strings.HasSuffix(batch.GradedFile, ".py") && batch.GradedFile != tree.main {
				if len(batch.ChoiceDoubts) == 0 || !strings.Contains(check.Chosen, batch.GradedFile) {
					t.Errorf("batch graded %s and lists %v, and check says %q", batch.GradedFile, batch.ChoiceDoubts, check.Chosen)
				}
			} else if batch.GradedFile != tree.main || batch.Score != check.Score || batch.Verdict != check.Verdict {
				t.Errorf("batch: %s, %s for %s; check: %s, %s for %s", batch.Verdict, batch.Score, batch.GradedFile, check.Verdict, check.Score, tree.main)
			}
			for name, text := range tree.files {
				if t.Failed() {
					t.Logf("%s: %.70q", name, text)
				}
			}
		})
	}
}

func TestIntegrationAModuleThatReplacesABrokenOneIsListed(t *testing.T) {
	tier.Integration(t)
	folder := writeTree(t, map[string]string{"app/main.c": cMain("int leo(void);"), "lib/log.c": cModule(brokenLEO), "lib/log_v2.c": cModule(rightLEO)})
	doubts := fmt.Sprint(folderGrader(t)(t, folder, false).ChoiceDoubts)
	if !strings.Contains(doubts, "lib/log_v2.c was built, and lib/log.c was not") {
		t.Errorf("the doubts are %s; want one about both modules", doubts)
	}
}

func TestIntegrationAFailedLinkNamesTheUnusedSources(t *testing.T) {
	tier.Integration(t)
	grade := folderGrader(t)
	folder := writeTree(t, map[string]string{"main.c": cMain("int leo(void);"), "tests/log.c": "#include <cmocka.h>\n" + cModule(rightLEO)})
	for _, local := range []bool{true, false} {
		if result := grade(t, folder, local); result.Build == nil || !strings.Contains(result.Build.Note, `did not use "tests/log.c"`) {
			t.Errorf("the build is %+v; want a note that names tests/log.c", result.Build)
		}
	}
}

func TestIntegrationAProgramMayMixCAndCPlusPlus(t *testing.T) {
	tier.Integration(t)
	grade := folderGrader(t)
	const onlyC, onlyCXX = "int leo(void) { int class = " + rightLEO + "; return class; }\n", "#include <string>\nextern \"C\" int leo() { return std::stoi(\"" + rightLEO + "\"); }\n"
	for main, files := range map[string]map[string]string{
		"main.cpp": {"main.cpp": cMain(`extern "C" int leo();`), "lib/log.c": onlyC},
		"isr.c":    {"isr.c": cMain("int leo(void);"), "log.cpp": onlyCXX},
		"src/a.cc": {"src/a.cc": cMain(`extern "C" int leo();`), "b.c": onlyC, "a.c": cModule(wrongLEO), "CMakeLists.txt": "add_executable(x b.c src/a.cc)"},
	} {
		folder := writeTree(t, files)
		for _, r := range []result.Result{grade(t, folder, true), grade(t, folder, false), grade(t, filepath.Join(folder, main), true)} {
			if r.Verdict != result.Accepted || len(r.ChoiceDoubts)+len(r.Duplicates) > 0 {
				t.Errorf("%s: %s, with %v; %+v", main, r.Verdict, r.Notes, r.Build)
			}
		}
	}
}
