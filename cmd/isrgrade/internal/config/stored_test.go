package config

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/store/manifest"
	"isrgrade/runner"
)

func TestWhichSettingsDifferFromTheDefaults(t *testing.T) {
	for _, test := range []struct{ file, affectGrades, exportedFlags string }{
		{"title: Replication", "", ""},
		{"strict: true", "strict, output-penalty", "--strict"},
		{"output-penalty: 10", "", ""},
		{"limits: {cpu: 7s, wall: " + runner.WallFor(7*time.Second).String() + "}", "limits", "--timeout"},
		{"output-penalty: 100", "output-penalty", "--"},
		{"strict: true\nlimits: {memory: 1GiB}", "strict, limits, output-penalty", "-- --strict"},
	} {
		different := KeyNames(DifferentKeys(*parsed(t, "track: isr"), *parsed(t, test.file), AffectsGrades))
		keys, err := NonDefaultKeys([]byte(test.file))
		var flags []string
		for _, key := range keys {
			flags = append(flags, "--"+key.Flag)
		}
		slices.Sort(flags)
		if err != nil || different != test.affectGrades || strings.Join(flags, " ") != test.exportedFlags {
			t.Errorf("%q: got %q and %q (%v)", test.file, different, flags, err)
		}
	}
}

func TestWhenTheLastRunsFileHasChanged(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{"same": "jobs: 1", "edited": "jobs: 2", "damaged": "{"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for name, want := range map[string]bool{"same": false, "edited": true, "damaged": true, "gone": false, ".": false} {
		last := manifest.ConfigFile{Path: filepath.Join(dir, name), Digest: digest(parsed(t, "jobs: 1").file)}
		if Recheck(last).Changed != want {
			t.Errorf("%s: want %t", name, want)
		}
	}
}
