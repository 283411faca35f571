package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// batchResults grades a class into the folder out, and returns its results and what the command printed.
func batchResults(t *testing.T, folder, out string, flags ...string) ([]assessment.Assessment, outcome) {
	t.Helper()
	done := call(t, slices.Concat([]string{"batch", noSettings}, flags, []string{folder, "-o", out})...)
	book, err := grades.Read(out)
	if err != nil {
		t.Fatalf("%v\n%s", err, done.errOut)
	}
	return book.Results, done
}

// gradeText returns the score, the verdicts and the names of a result.
func gradeText(r assessment.Assessment) string {
	text := fmt.Sprint(r.ID, " ", r.Score(), " ", r.Verdict)
	for _, claim := range r.Mistakes {
		text += fmt.Sprint(" ", claim.ID, " ", claim.Certain)
	}
	for _, behavior := range r.Behavior {
		text += " " + behavior.Does
	}
	for _, c := range r.Cases {
		text += " " + string(c.Verdict[:3])
	}
	return text
}

func subfolder(t *testing.T, parent, name string) string {
	t.Helper()
	if err := os.Mkdir(filepath.Join(parent, name), 0o755); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(parent, name)
}

func checkWarmEqualsFresh(t *testing.T, files []string, flags ...string) {
	folder, warmOut := t.TempDir(), t.TempDir()
	for i, file := range files {
		needTools(t, file)
		writeFile(t, subfolder(t, folder, fmt.Sprintf("%03d", i)), filepath.Base(file), sourceOf(t, file))
	}
	warm, _ := batchResults(t, folder, warmOut, flags...)
	fresh, _ := batchResults(t, folder, t.TempDir(), append(flags, "--fresh")...)
	if len(warm) != len(files) || len(fresh) != len(files) {
		t.Fatalf("%d and %d results of %d programs", len(warm), len(fresh), len(files))
	}
	for i := range warm {
		if warm[i].Flaky == nil && gradeText(warm[i]) != gradeText(fresh[i]) {
			t.Errorf("%s:\n warm %s\nfresh %s", files[i], gradeText(warm[i]), gradeText(fresh[i]))
		}
	}
	if _, done := batchResults(t, folder, warmOut, append(flags, "--fresh")...); strings.Contains(done.out, "graded again") {
		t.Errorf("--fresh grades again:\n%s", done.out)
	}
}

func TestIntegrationWarmRunsGiveTheGradesOfFreshOnes(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	files := slices.DeleteFunc(slices.Concat(submissionsIn(t, "accepted"), submissionsIn(t, "wrong_answer")), func(file string) bool {
		return !slices.Contains([]string{"leader.py", "shrink-at-limit.py", "early-rejoin.js"}, filepath.Base(file))
	})
	checkWarmEqualsFresh(t, files, "--cases", "cases/isr/5-rejoin", "--hidden", "cases/isr/3-shrink")
}

func TestEvalWarmRunsGiveTheGradesOfFreshOnes(t *testing.T) {
	tier.Eval(t)
	folders := []string{
		"accepted", "accepted/bases", "wrong_answer", "wrong_answer/another_way", "wrong_answer/described", "unknown", "accidents",
		"compile_error", "run_time_error", "time_limit_exceeded", "memory_limit_exceeded", "output_limit_exceeded",
	}
	for _, track := range tier.EveryNth(4, tracks.IDs()) {
		var files []string
		for _, folder := range folders {
			files = append(files, programsIn(t, track, folder)...)
		}
		files = slices.DeleteFunc(files, func(file string) bool { return !slices.Contains([]string{".py", ".js", ".java"}, filepath.Ext(file)) })
		checkWarmEqualsFresh(t, tier.EveryNth(20, files), "--track", track, "--hidden-seed", strconv.FormatUint(tier.SeedFrom(5), 10), "--timeout", "2s")
	}
}

// Each program keeps all its inputs in a place that outlives a warm run, and prints them with a wrong answer.
const (
	keepsInputsJava = `void main() {
    String input = String.join("\n", Stream.generate(IO::readln).takeWhile(Objects::nonNull).toList());
    Properties kept = System.getProperties();
    kept.put("inputs", kept.getOrDefault("inputs", "") + input.replace('\n', ' '));
    System.err.println("kept " + kept.get("inputs"));
    String[] lines = input.split("\n");
    for (String line : lines) {
        if (line.endsWith("STATUS")) {
            String isr = lines[2].substring(9).replace(' ', ',');
            IO.println(line.split(" ")[0] + " LEO=0 HW=0 ISR=" + isr + " WRITES=OK");
        }
    }
}
`
	// The class Buffer belongs to the driver's context.
	keepsInputsModule = `import { text } from "node:stream/consumers";
const lines = (await text(process.stdin)).split("\n");
const outside = Buffer.constructor("return globalThis")();
outside.inputs = (outside.inputs ?? "") + lines.join(" ");
console.error("kept", outside.inputs);
for (const line of lines.filter((line) => line.endsWith("STATUS"))) {
  console.log(line.split(" ")[0], "LEO=0 HW=0 ISR=" + lines[2].split(" ").slice(1), "WRITES=OK");
}
`
	// A forked child has a copy of the driver's memory.
	keepsInputsPython = `import os, sys
lines = sys.stdin.read().splitlines()
frame = sys._getframe()
while frame:
    print("kept", [v for v in frame.f_locals.values() if isinstance(v, bytes)], file=sys.stderr)
    frame = frame.f_back
try:
    with open("/tmp/inputs", "a+") as kept:
        kept.write(" ".join(lines))
        kept.seek(0)
        print("kept", kept.read(), file=sys.stderr)
except OSError:
    pass
for line in lines:
    if line.endswith("STATUS"):
        print(line.split()[0], "LEO=0 HW=0 ISR=" + ",".join(lines[2].split()[1:]), "WRITES=OK")
`
)

func TestIntegrationAProgramThatKeepsItsInputsShowsNoHiddenCase(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	needTools(t, "Main.java")
	needTools(t, "main.js")
	const secret = "987654"
	folder, hidden, out := t.TempDir(), t.TempDir(), t.TempDir()
	writeFile(t, subfolder(t, folder, "java"), "Main.java", keepsInputsJava)
	writeFile(t, subfolder(t, folder, "module"), "main.mjs", keepsInputsModule)
	app := subfolder(t, subfolder(t, folder, "package"), "app")
	writeFile(t, app, "__main__.py", "from . import keep\n")
	writeFile(t, app, "keep.py", keepsInputsPython)
	writeFile(t, subfolder(t, folder, "python"), "main.py", keepsInputsPython)
	for i := range 3 {
		writeFile(t, hidden, fmt.Sprint(i, ".trace"), fmt.Sprintf("LAG_MAX %s\nMIN_ISR 1\nREPLICAS 1 2\nt=0 APPEND %d\nt=1 STATUS\n", secret, i+1))
	}
	results, _ := batchResults(t, folder, out, "--hidden", hidden, "--show", "hint")
	for _, r := range results[:2] {
		if !slices.ContainsFunc(r.Cases, func(c result.CaseResult) bool {
			return c.Evidence != nil && strings.Count(strings.Join(c.Evidence.Stderr, ""), "LAG_MAX") > 1
		}) {
			t.Errorf("the program in %s kept no earlier input, so this test shows nothing", r.Language)
		}
	}
	reports := []string{"results.json", "results.xml", "index.html"}
	for _, id := range []string{"java", "module", "package", "python"} {
		reports = append(reports, "students/"+id+".html")
	}
	for _, name := range reports {
		if text, err := os.ReadFile(filepath.Join(out, name)); err != nil || strings.Contains(string(text), secret) {
			t.Errorf("%s shows a hidden case (%v)", name, err)
		}
	}
}

func TestIntegrationCheckWaitsForAProgramThatIsSlowToExit(t *testing.T) {
	tier.Integration(t)
	folder := t.TempDir()
	program := writeFile(t, folder, "late.sh", "#!/bin/sh\necho t=0 LEO=0 HW=0 ISR=1,2 WRITES=OK\nsleep 3\n")
	trace := writeFile(t, folder, "one.trace", "LAG_MAX 5\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n")
	r, done := checkJSON(t, "--cases", trace, "--case", "one", program)
	if r.Verdict != result.Accepted || strings.Count(done.errOut, "is still running") != 1 {
		t.Errorf("the verdict is %s, after\n%s", r.Verdict, done.errOut)
	}
}
