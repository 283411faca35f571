package locate

import (
	"os/exec"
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
		"match a:\n" + low + high: "match a:\n" + high + low,
	} {
		python := exec.Command("python3", "-B", "-c", printEdited)
		python.Dir, python.Stdin = "python", strings.NewReader(wrong)
		output, err := python.CombinedOutput()
		if err != nil || !slices.Contains(strings.Split(string(output), "\x00"), right) {
			t.Errorf("%q does not become %q, only %q; %v", wrong, right, output, err)
		}
	}
}
