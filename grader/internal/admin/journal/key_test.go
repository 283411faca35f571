package journal

import (
	"strings"
	"testing"

	"isrgrade/internal/tabletest"
)

// The rows follow the table "Stop, continue, grade again" of output-folder.md.
func TestWhatCountsAsAChange(t *testing.T) {
	var stored, now Key
	reset := func() {
		stored = Key{Suite: "s", Weights: "w", Grader: "g", Tools: "t", Versions: "C: gcc 12\n"}
		now = stored
	}
	row := tabletest.New(t, reset, func() string { return strings.Join(PartNames(now.Diff(stored)), ",") })
	row("the same command again", "")
	row("other weights", "weights", func() { now.Weights = "x" })
	row("other cases, which have other weights", "cases", func() { now.Suite, now.Weights = "x", "x" })
	row("a newer compiler", "tools", func() { now.Versions = "C: gcc 13\n" })
	row("the compiler was removed", "", func() { now.Versions = "C: not installed\n" })
	row("its version cannot be read", "", func() { now.Versions = "C: unknown\n" })
	row("its version could not be read", "", func() { stored.Versions = "C: unknown\n" })
	row("the language was not looked up", "", func() { now.Versions = "" })
	row("two shards of an old release have other tools", "tools", func() { now.Tools = "x" })
	row("only the stored result has a digest of all tools", "", func() { now.Tools = "" })
	row("only the other result has one", "", func() { stored.Tools = "" })

	counts := tabletest.New(t, reset, func() bool { return stored.CountsIn(now) })
	counts("the same settings", true)
	counts("other cases", false, func() { now.Suite = "x" })
	counts("other cases after an upgrade", true, func() { now.Suite, now.Grader = "x", "x" })
}

func TestOnlyAnUnknownVersionIsTakenFromTheLastRun(t *testing.T) {
	got := Versions("C: unknown\nGo: 2\nLua: unknown\n").Or("C: 1\nGo: 1\nLua: not installed\n")
	if want := Versions("C: 1\nGo: 2\nLua: unknown\n"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
