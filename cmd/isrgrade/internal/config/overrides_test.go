package config

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

func TestOnlyTheCheckReadsAnOverride(t *testing.T) {
	for _, text := range []string{
		"a: {points: 1, deduct: 2}", "a: {points: -1}", "a: {deduct: 10%%}", "a: {points: '85,5'}", "a: {revision: x}",
		"a: {program: [x]}", "a:", "a: 85",
	} {
		cfg, err := parseConfig("overrides:\n  " + text)
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		_, err = cfg.CheckOverrides(filepath.Join(t.TempDir(), "out"))
		if err == nil || !strings.HasPrefix(err.Error(), "g.yaml:2: overrides: the key no longer applies") {
			t.Errorf("%s: got %v", text, err)
		}
	}
}

func TestKeysOfOverridesKeepTheirText(t *testing.T) {
	for _, key := range []string{"102", "007", "1.10", "0x1F", "1e3", "true", "null", "a.b@c.edu", "Ada Lovelace"} {
		written, err := parsed(t, fmt.Sprintf("overrides:\n  %s: {points: 085}", key)).readOverrides()
		if err != nil || written[0].Key != key || *written[0].Points != 8500 {
			t.Errorf("%s: got %+v, %v", key, written, err)
		}
	}
}

func TestWhichCommandsReplaceTheOverrides(t *testing.T) {
	// Ada's deduction came from an override, and Ben's from a command.
	deduction := decision.Adjustment{Deduct: new(result.Points(500))}
	class := []students.Student{{ID: "1", Name: "Ada"}, {ID: "2", Name: "Ben"}, {ID: "3", Name: "Cy"}}
	store := decision.Store{Overrides: map[string]decision.Override{"1": {Adjustment: deduction, Key: "ada.c"}}}.Clone()
	for _, student := range class[:2] {
		store.Add(decision.Record{Kind: decision.Commanded, Student: student, Adjustment: deduction})
	}
	const same = "overrides: {ada.c: {deduct: 5}"
	for text, want := range map[string]string{
		same + "}":                      "",
		"overrides: {Ada: {deduct: 5}}": "",
		"points: 20\noverrides: {Ada: {deduct: 5%}}":      "",
		"points: 20\noverrides: {Ada: {deduct: 5}}":       "Ada --deduct 5 --undo",
		"overrides: {Ada: {deduct: 5, revision: 2}}":      "Ada --deduct 5 --undo",
		"overrides: {Ada: {note: seen}}":                  "Ada --note seen --undo --accept",
		"overrides: {Cy: {reviewed: true}}":               "1 --undo; Cy --accept",
		same + ", Cy: {points: 100}}":                     "Cy --points 100",
		same + ", Cy: {points: 105}}":                     "Cy --points 105 --bonus",
		"points: 20\noverrides: {Cy: {points: 22}}":       "1 --undo; Cy --points 22 --bonus",
		"points: 20\noverrides: {Cy: {points: 90%}}":      "1 --undo; Cy --points 90%",
		"points: 200\noverrides: {Cy: {points: 110%}}":    "1 --undo; Cy --points 110% --bonus",
		same + ", Ben: {note: seen}}":                     "Ben --note seen",
		same + ", Ben: {reviewed: true}}":                 "Ben --accept",
		same + ", Cy: {note: seen}}":                      "Cy --note seen --accept",
		same + ", Cy: {program: b.c, deduct: 10%}}":       "Cy --program b.c --deduct 10%",
		same + ", nobody: {points: 1.5, reviewed: true}}": "nobody --points 1.5; nobody --accept",
	} {
		written, err := parsed(t, text).readOverrides()
		commands := commandsFor(written, store, students.NewDirectory(class), "out")
		got := strings.ReplaceAll(strings.Join(commands, "; "), "isrgrade decide out ", "")
		if err != nil || got != want {
			t.Errorf("%s: got %q and %v, want %q", text, got, err, want)
		}
	}
}
