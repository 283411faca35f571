package journal

import (
	"strings"
	"testing"
)

func usualKey() Key {
	return Key{Suite: "s", Weights: "w", Grader: "g", Tools: "t", Versions: "C: gcc 12\n"}
}

// The rows follow the table "Stop, continue, grade again" of output-folder.md.
func TestWhatCountsAsAChange(t *testing.T) {
	for _, test := range []struct {
		name   string
		change func(stored, now *Key)
		want   string
	}{
		{"nothing has changed", func(stored, now *Key) {}, ""},
		{"other weights", func(stored, now *Key) { now.Weights = "x" }, "weights"},
		{
			"other cases, which have other weights",
			func(stored, now *Key) { now.Suite, now.Weights = "x", "x" }, "cases",
		},
		{"a newer compiler", func(stored, now *Key) { now.Versions = "C: gcc 13\n" }, "tools"},
		{"the compiler was removed", func(stored, now *Key) { now.Versions = "C: not installed\n" }, ""},
		{"the compiler's version cannot be read", func(stored, now *Key) { now.Versions = "C: unknown\n" }, ""},
		{"the compiler's stored version is unknown", func(stored, now *Key) { stored.Versions = "C: unknown\n" }, ""},
		{"the language was not looked up", func(stored, now *Key) { now.Versions = "" }, ""},
		{"two shards of an old release have other tools", func(stored, now *Key) { now.Tools = "x" }, "tools"},
		{"only the stored key has a digest of all tools", func(stored, now *Key) { now.Tools = "" }, ""},
		{"only the new key has a digest of all tools", func(stored, now *Key) { stored.Tools = "" }, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			stored, now := usualKey(), usualKey()
			test.change(&stored, &now)
			if got := strings.Join(PartNames(now.Diff(stored)), ","); got != test.want {
				t.Errorf("changed parts: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhenAStoredResultCounts(t *testing.T) {
	for _, test := range []struct {
		name          string
		suite, grader string
		want          bool
	}{
		{name: "the same settings", suite: "s", grader: "g", want: true},
		{name: "other cases", suite: "x", grader: "g", want: false},
		{name: "other cases after an upgrade", suite: "x", grader: "x", want: true},
	} {
		t.Run(test.name, func(t *testing.T) {
			stored, now := usualKey(), usualKey()
			now.Suite, now.Grader = test.suite, test.grader
			if got := stored.CountsIn(now); got != test.want {
				t.Errorf("counts: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestOnlyAnUnknownVersionIsTakenFromTheLastRun(t *testing.T) {
	got := Versions("C: unknown\nGo: 2\nLua: unknown\n").Or("C: 1\nGo: 1\nLua: not installed\n")
	if want := Versions("C: 1\nGo: 2\nLua: unknown\n"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
