package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
)

// editedLeader saves the right Python program of isr in dir, with each old text replaced by the new one that follows it.
func editedLeader(t *testing.T, dir string, oldAndNew ...string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, "submissions/isr/accepted/leader.py"))
	if err != nil {
		t.Fatal(err)
	}
	return writeFile(t, dir, "leader.py", strings.NewReplacer(oldAndNew...).Replace(string(text)))
}

func TestIntegrationAFindingHasOneCauseAndItsOwnEvidence(t *testing.T) {
	tier.Integration(t)
	several := []string{"follower.caught_up_at = max(follower.caught_up_at, now)", "follower.caughtUpAt = now", `"NOT_ENOUGH_REPLICAS"`, `"OK"`}
	for name, test := range map[string]struct {
		edits, flags   []string
		want, unwanted string
	}{
		"no newlines": {[]string{"print(partition.status(now))", "sys.stdout.write(partition.status(now))"}, nil,
			"Fix first: the program prints all replies on one line", "Fix later"},
		"extended track": {nil, []string{"--track", "produce"}, "Next: 1-answers", "All lines are right|Fix first"},
		"last screen":    {several, []string{"--verbose"}, `REPLICAS .*\n(.*\n){1,15}Summary`, `accepts writes.*\n.*HW has`},
		"long input":     {[]string{"line.split()", "line[:95].split()"}, nil, `(?s)REPLICAS \d{9}.*100 of 100`, "Your leader keeps"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			args := slices.Concat([]string{"check"}, test.flags, []string{editedLeader(t, t.TempDir(), test.edits...)})
			out := call(t, args...).out
			if !regexp.MustCompile(test.want).MatchString(out) || regexp.MustCompile(test.unwanted).MatchString(out) {
				t.Errorf("want %q and not %q in\n%s", test.want, test.unwanted, out)
			}
		})
	}
}

func TestIntegrationAnEditDoesNotMakeCasesPassBesideADebugPrint(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	debug := []string{"print(partition.status(now))", "print('here')\n                print(partition.status(now))"}
	for want, edits := range map[string][]string{
		`Removing [^,]* makes every case pass`: debug,
		`once the debug prints are gone,\s+makes\s+every\s+case`: slices.Concat(debug,
			[]string{"follower.leo >= self.hw", "follower.leo > self.hw"}),
	} {
		out := callWithLongSearch(t, "check", "--verbose", editedLeader(t, t.TempDir(), edits...)).out
		if !regexp.MustCompile(want).MatchString(out) {
			t.Errorf("want %q in\n%s", want, out)
		}
	}
}
