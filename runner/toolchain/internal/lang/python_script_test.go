package lang

import (
	"slices"
	"strings"
	"testing"
)

func TestTheCallOfAScriptLeavesEveryLineOfTheSourceAsItIs(t *testing.T) {
	for _, source := range []string{"def main():\n    pass\n", "def main():\n    pass", "def main(): pass # end"} {
		lines := strings.Split(strings.TrimSuffix(source, "\n"), "\n")
		called := strings.Split(string(withCall([]byte(source), "main")), "\n")
		if !slices.Equal(called[:len(lines)], lines) {
			t.Errorf("%q becomes %q", source, called)
		}
	}
}
