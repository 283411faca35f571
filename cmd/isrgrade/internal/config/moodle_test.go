package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/class/platform/moodle"
)

func TestTheKeyMoodleIsAddedAfterTheUnchangedText(t *testing.T) {
	address := moodle.Address{Site: "https://moodle.example.edu", Module: 42}
	const key = "moodle: https://moodle.example.edu/mod/assign/view.php?id=42"
	for _, test := range []struct{ name, text, wantEnd string }{
		{"a last line without its end", "points: 20 # as agreed", "\n" + key + "\n"},
		{"a file from Windows", "\uFEFFpoints: 20\r\n", "\r\n" + key + "\r\n"},
		{"only comments", "# points: 20\n", "\n" + key + "\n"},
		{"paths and a table at the end", "roster: a.csv\nsuites:\n  hidden: {seed: 5, dir: h}\n", "\n" + key + "\n"},
		{"an override", "overrides:\n  ada: {points: 5}\n", "\n" + key + "\n"},
		{"a table in braces", "{points: 20}\n", ""},
		{"an empty key", "moodle: \"\"\n", ""},
		{"the end of a document", "points: 20\n...\n", ""},
		{"UTF-16", "\xff\xfej\x00o\x00b\x00s\x00:\x00 \x001\x00\n\x00", ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			name := filepath.Join(t.TempDir(), FileName)
			if err := os.WriteFile(name, []byte(test.text), 0o600); err != nil {
				t.Fatal(err)
			}
			cfg, err := Load(name, "")
			if err != nil {
				t.Fatal(err)
			}
			text, err := cfg.WithMoodle(address)
			isAdded := strings.HasPrefix(string(text), test.text) && strings.HasSuffix(string(text), test.wantEnd)
			if want := test.wantEnd != ""; isAdded != want || (err == nil) != want {
				t.Errorf("got %q and %v", text, err)
			}
		})
	}
}

func TestOnlyAFileOfTheFlagConfigVouchesForItsMoodle(t *testing.T) {
	named, found := Config{}, Config{isFound: true}
	for _, test := range []struct {
		name string
		in   Inputs
		want string
	}{
		{"--config", Inputs{File: &named, Last: LastRun{Settings: &Config{}}}, ""},
		{"a found file", Inputs{File: &found}, FileName},
		{"a found file that the last run has read",
			Inputs{File: &found, Last: LastRun{Settings: &named, HasReadFile: true}}, FileName},
		{"no file", Inputs{Last: LastRun{Settings: &named}}, "the output folder"},
	} {
		if got := Resolve(test.in).MoodleSource(); got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}
