package locate

import (
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
)

// printEdited prints each edited form of the program on standard input, and a NUL after each.
const printEdited = `
import itertools, sys
from locate_edits import Editor, apply
source = sys.stdin.buffer.read()
for edit in itertools.chain(*Editor("a", {"a": source}, set(range(9))).rounds_of_search()):
    sys.stdout.buffer.write(apply(source, [edit]) + b"\0")
`

func TestIntegrationEditsKnowTodaysPython(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed")
	}
	const low, high = "  case n if n > 1:\n    f()\n", "  case n if n > 2:\n    g()\n"
	for wrong, right := range map[string]string{
		"r._replace(leo=1)\n":     "r = r._replace(leo=1)\n",
		"copy.replace(s, hw=1)\n": "s = copy.replace(s, hw=1)\n",
		"last.setdefault(b, 1)\n": "last[b] = 1\n",
		"w = line.split(' ')\n":   "w = line.split()\n",
		"f.ok = a >= b\n":         "f.ok = f.ok or a >= b\n",
		"match a:\n" + low + high: "match a:\n" + high + low,
	} {
		if edited := editedForms(t, wrong); !slices.Contains(edited, right) {
			t.Errorf("%q does not become %q, only %q", wrong, right, edited)
		}
	}
	isArithmetic := regexp.MustCompile(`[-+^]=|max\(`).MatchString
	for source, isNumber := range map[string]bool{
		"f.ok = a >= b\n": false, "self.ok = True\nf.ok = g()\n": false, "ok[1] = not a\n": false, "f.leo = a\n": true,
	} {
		if edited := editedForms(t, source); slices.ContainsFunc(edited, isArithmetic) != isNumber {
			t.Errorf("%q becomes %q; want arithmetic: %t", source, edited, isNumber)
		}
	}
}

func editedForms(t *testing.T, source string) []string {
	t.Helper()
	python := exec.Command("python3", "-B", "-c", printEdited)
	python.Dir, python.Stdin = "python", strings.NewReader(source)
	output, err := python.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	return strings.Split(string(output), "\x00")
}
