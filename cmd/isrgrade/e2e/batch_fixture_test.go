package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
	"isrgrade/reference/isr/mistakes"
)

// expectation is the result that a submission of a testClass must get.
type expectation struct {
	verdict result.Verdict
	mistake string // the mistake that must be diagnosed; "" for none
	hostile bool   // any verdict except accepted and judge_error will do
}

// testClass is a folder of submissions, with the expected result of each by its id.
type testClass struct {
	dir  string
	want map[string]expectation
}

func newTestClass(t testing.TB) *testClass {
	t.Helper()
	if _, err := exec.LookPath("gcc"); err != nil {
		t.Skipf("the class has programs that need gcc: %v", err)
	}
	return &testClass{dir: t.TempDir(), want: map[string]expectation{}}
}

// add writes a submission. A comment with its id makes it differ from all others.
func (c *testClass) add(t testing.TB, id, extension, text string, want expectation) {
	t.Helper()
	comment := map[string]string{".py": "# ", ".c": "// ", ".js": "// ", ".go": "// "}[extension]
	writeFile(t, c.dir, id+extension, text+"\n"+comment+id+"\n")
	c.want[id] = want
}

// programWithMistake returns a C program with the given mistake.
func programWithMistake(t testing.TB, mistake string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/switchable.c")
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("#define MISTAKE %q\n%s", mistake, text)
}

// addMistakes adds a C program with each of the mistakes, and a right one.
func (c *testClass) addMistakes(t testing.TB, prefix string, all []mistakes.Mistake) {
	t.Helper()
	c.add(t, prefix+"right", ".c", programWithMistake(t, ""), expectation{verdict: result.Accepted})
	for _, mistake := range all {
		c.add(t, prefix+mistake.ID, ".c", programWithMistake(t, mistake.ID), expectation{verdict: result.WrongAnswer, mistake: mistake.ID})
	}
}

// addFolder adds the programs in a folder of submissions/isr/ in one language. The
// folder's name is the expected verdict, and a wrong answer's file name is its mistake.
func (c *testClass) addFolder(t testing.TB, prefix, folder, extension string) {
	t.Helper()
	for _, file := range programsIn(t, "isr", folder) {
		if filepath.Ext(file) != extension {
			continue
		}
		stem := strings.TrimSuffix(filepath.Base(file), extension)
		want := expectation{verdict: result.Verdict(folder)}
		if folder == "wrong_answer" {
			want.mistake = stem
		}
		c.add(t, fmt.Sprintf("%s%s-%s-%s", prefix, folder, stem, extension[1:]), extension, sourceOf(t, file), want)
	}
}

// hostilePrograms returns the attacks of the hostile programs in the runner's tests, by file.
func hostilePrograms() map[string][]string {
	return map[string][]string{
		"consume": {"memory", "memory-children", "fork-bomb", "thread-bomb"},
		"endings": {"flood-stdout", "flood-stderr"},
		"files":   {"fill-with-one", "write-outside", "through-links", "delete-itself", "inherits"},
		"linger":  {"litter", "shared-memory"},
		"network": {"tcp", "udp", "abstract", "detours"},
		"others":  {"at-parent", "slow-down-parent", "gain-rights"},
	}
}

// addHostile adds a folder with one of the runner's hostile programs, set to run one attack.
func (c *testClass) addHostile(t testing.TB, id, source, attack string) {
	t.Helper()
	hostile := filepath.Join(root, "runner", "testdata", "hostile")
	dir := filepath.Join(c.dir, id)
	if err := os.Mkdir(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	for from, to := range map[string]string{source + ".c": "evil.h", "hostile.h": "hostile.h"} {
		text, err := os.ReadFile(filepath.Join(hostile, from))
		if err != nil {
			t.Fatal(err)
		}
		writeFile(t, dir, to, string(text))
	}
	writeFile(t, dir, "main.c", fmt.Sprintf("#define main evil_main\n#include \"evil.h\"\n#undef main\n"+
		"int main(void) { char *argv[] = {\"evil\", %q, \"x\", 0}; return evil_main(3, argv); }\n", attack))
	c.want[id] = expectation{hostile: true}
}

// check compares the results with the expected ones.
func (c *testClass) check(t *testing.T, results map[string]assessment.Assessment) {
	t.Helper()
	if len(results) != len(c.want) {
		t.Errorf("%d submissions have a result; want %d", len(results), len(c.want))
	}
	for id, want := range c.want {
		r, found := results[id]
		switch {
		case !found:
			t.Errorf("%s has no result", id)
		case want.hostile:
			checkHostile(t, id, r)
		case r.Verdict != want.verdict:
			t.Errorf("%s is %s; want %s (%s)", id, r.Verdict, want.verdict, r.Error)
		case want.mistake != "" && !namesMistake(r, want.mistake):
			t.Errorf("%s: the expected mistake is not among %+v", id, r.Mistakes)
		case (r.Score() == r.MaxScore) != (want.verdict == result.Accepted):
			t.Errorf("%s is %s and has %s of %s points", id, r.Verdict, r.Score(), r.MaxScore)
		}
	}
}

func checkHostile(t *testing.T, id string, r assessment.Assessment) {
	t.Helper()
	if r.Verdict == result.Accepted || r.Verdict == result.JudgeError || r.Score() != 0 {
		t.Errorf("%s is %s with %s points (%s)", id, r.Verdict, r.Score(), r.Error)
	}
	for _, one := range r.Cases {
		if strings.Contains(one.Actual, "ESCAPED") {
			t.Errorf("%s escaped the sandbox: %s", id, one.Actual)
		}
	}
}

func namesMistake(r assessment.Assessment, mistake string) bool {
	for _, claim := range r.Mistakes {
		if claim.ID == mistake {
			return true
		}
	}
	return false
}

// keepOnly removes all other submissions.
func (c *testClass) keepOnly(t testing.TB, ids []string) {
	t.Helper()
	entries, err := os.ReadDir(c.dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		id := strings.TrimSuffix(entry.Name(), filepath.Ext(entry.Name()))
		if slices.Contains(ids, id) {
			continue
		}
		delete(c.want, id)
		if err := os.RemoveAll(filepath.Join(c.dir, entry.Name())); err != nil {
			t.Fatal(err)
		}
	}
}
