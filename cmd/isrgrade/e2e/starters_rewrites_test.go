package e2e

import (
	"os"
	"slices"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// The finished starter lets a follower join by its offset, where the reference takes its LEO.
func TestIntegrationAMistakeIsNamedDespiteAnEquivalentRewrite(t *testing.T) {
	tier.Integration(t)
	type edit struct{ pattern, replacement string }
	const inAppend, inFetch, inStatus = `(?s)(def append.*?)`, `(?s)(def fetch.*?)`, `(?s)(def status.*?)`
	const raises = `if smallest > self\.hw`
	for _, row := range []struct {
		why, id          string
		rewrite, mistake edit
	}{
		{"the LEO is kept within the log", "offset-is-last-held",
			edit{`leo = offset`, "leo = min(offset, self.leo)"}, edit{`min\(offset`, "$0 + 1"}},
		{"the stored LEO is judged", "sent-is-received",
			edit{`follower = self.followers\[broker\]`, "$0; offset = follower.leo = offset"}, edit{`(offset = follower.leo =) offset`, "$1 self.leo"}},
		{"there is no fetch before the first", "second-branch-now",
			edit{`last_fetch_leader_leo: int = 0`, `last_fetch_leader_leo: float = float("inf")`}, edit{`= follower.last_fetch_time`, "= now"}},
		{"the leader counts only when alone", "append-adds-one",
			edit{`min\(\[self.leo\] \+ (.*)\)`, "min($1, default=self.leo)"}, edit{`\+= count`, "+= 1"}},
		{"APPEND raises the HW only of a leader alone", "hw-is-leader-leo",
			edit{inAppend + raises, "$0 and len(self.isr) == 1"}, edit{`smallest = .*`, "smallest = self.leo"}},
		{"a leader alone commits at once", "hw-over-all-replicas",
			edit{inAppend + raises + `(:\s+self.hw = )smallest`, "${1}if len(self.isr) == 1${2}self.leo"}, edit{` if b in self.isr\]`, "]"}},
		{"only a member's fetch raises the HW", "hw-not-on-shrink",
			edit{inFetch + raises, "$0 and broker in self.isr"}, edit{inStatus + raises, "${1}if False"}},
		{"the check raises the HW only if somebody left", "hw-not-on-append",
			edit{`(?s)self.isr -= .*?` + raises, "size = len(self.isr); $0 and len(self.isr) < size"}, edit{inAppend + raises, "${1}if False"}},
	} {
		t.Run(row.why, func(t *testing.T) {
			t.Parallel()
			graded := func(text string) result.Result {
				return gradeInInterpreter(t, tracks.Default, writeFile(t, t.TempDir(), "leader.py", text))
			}
			text, err := os.ReadFile(finished.save(t, "python"))
			if err != nil {
				t.Fatal(err)
			}
			right := mustReplace(t, string(text), row.rewrite.pattern, row.rewrite.replacement)
			if verdict := graded(right).Verdict; verdict != result.Accepted {
				t.Fatalf("without the mistake: %s", verdict)
			}
			named := graded(mustReplace(t, right, row.mistake.pattern, row.mistake.replacement)).Mistakes
			if !slices.Equal(idsOf(named), []string{row.id}) || !named[0].Certain {
				t.Errorf("named %+v, want %s alone, certain", named, row.id)
			}
		})
	}
}
