package config

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/unicode"

	"isrgrade/internal/yamlfile"
)

func parsed(t *testing.T, text string) *Config {
	t.Helper()
	file, err := yamlfile.New("grading.yaml", []byte(text), "")
	if err != nil {
		t.Fatal(err)
	}
	cfg, err := load(file, "")
	if err != nil {
		t.Fatal(err)
	}
	return &cfg
}

// The rows follow the table "Which value applies" in grading.md.
func TestPrecedence(t *testing.T) {
	type flags = map[string]any
	last := LastRun{Settings: parsed(t, "{show: none, limits: {cpu: 7s}}"), Title: "old", Roster: "old.csv"}
	file := parsed(t, "{limits: {cpu: 8s}, title: new, suites: {hidden: {seed: 5}}}")
	unchanged := last
	unchanged.HasReadFile = true
	public := parsed(t, "suites: {random: {count: 3}}")
	public.isPublic = true
	timeout := flags{"timeout": 9 * time.Second}
	for _, test := range []struct {
		in         Inputs
		path, want string
		origin     Origin
	}{
		{Inputs{}, "show", "hint", FromDefault},
		{Inputs{Last: last}, "show", "none", FromLastRun},
		{Inputs{Last: last, Flags: flags{"show": "full"}}, "show", "full", FromFlag},
		{Inputs{Last: last, Flags: flags{"show": "full"}}, "limits.cpu", "7s", FromLastRun},
		{Inputs{Last: last, Flags: timeout}, "show", "none", FromLastRun},
		{Inputs{Last: last, Flags: flags{"strict": true}}, "limits.cpu", "7s", FromLastRun},
		{Inputs{Last: unchanged, File: file}, "limits.cpu", "7s", FromLastRun},
		{Inputs{Last: LastRun{Settings: file, HasReadFile: true}, File: file}, "roster", "", FromDefault},
		{
			Inputs{Last: LastRun{Settings: parsed(t, "show: full"), HasReadFile: true}, File: file}, "show", "hint",
			FromLastRun,
		},
		{Inputs{}, "output-penalty", "10", FromDefault},
		{Inputs{File: file}, "output-penalty", "10", FromDefault},
		{Inputs{Last: last, Flags: flags{"strict": true}}, "output-penalty", "100", FromDefault},
		{Inputs{File: parsed(t, "{strict: true, output-penalty: 5}")}, "output-penalty", "5", FromFile},
		{Inputs{Last: last, File: file}, "show", "hint", FromDefault},
		{Inputs{Last: last, File: file, Flags: timeout}, "limits.cpu", "9s", FromFlag},
		{Inputs{Last: last, File: file}, "limits.cpu", "8s", FromFile},
		{Inputs{File: file, Flags: flags{"hidden": "h"}}, "suites.hidden.seed", "5", FromFile},
		{Inputs{File: file, Flags: flags{"hidden-seed": uint64(6)}}, "suites.hidden.seed", "6", FromFlag},
		{Inputs{Last: last, Flags: timeout}, "title", "old", FromLastRun},
		{Inputs{Last: last, File: file}, "title", "new", FromFile},
		{Inputs{Last: last, File: file}, "roster", "old.csv", FromLastRun},
		{Inputs{Last: last, Flags: flags{"roster": ""}}, "roster", "", FromFlag},
		{Inputs{File: public, Flags: flags{"cases": "mine"}}, "suites.random.count", "0", FromFile},
		{Inputs{File: public}, "suites.random.count", "3", FromFile},
	} {
		test.in.Defaults = *parsed(t, "")
		cfg := Resolve(test.in)
		values, err := cfg.Values()
		if err != nil {
			t.Fatal(err)
		}
		values["title"], values["roster"] = cfg.Title, cfg.Roster
		if got, origin := values[test.path], cfg.Origin(test.path); got != test.want || origin != test.origin {
			t.Errorf("%s with %v: got %q from %d, want %q from %d", test.path, test.in.Flags, got, origin, test.want, test.origin)
		}
	}
}

func TestWhatAnUnchangedFileAddsToTheLastRun(t *testing.T) {
	for text, want := range map[string]string{"confine: full": "full", "confine: none": "auto"} {
		last := LastRun{Settings: parsed(t, "track: isr"), HasReadFile: true}
		if cfg := Resolve(Inputs{File: parsed(t, text+"\njobs: 3"), Last: last}); cfg.Confine != want || cfg.Jobs != 3 {
			t.Errorf("%s: got the level %s and %d jobs", text, cfg.Confine, cfg.Jobs)
		}
	}
}

// The stored copy of a roster lacks the students who have enrolled since.
func TestTheRosterOfAnUnchangedFileIsReadAgain(t *testing.T) {
	file := Config{Roster: "class.csv"}
	for roster, want := range map[string]Origin{"class.csv": FromFile, "of-a-flag.csv": FromLastRun} {
		last := LastRun{Settings: parsed(t, "track: isr"), HasReadFile: true, Roster: roster}
		if cfg := Resolve(Inputs{File: &file, Last: last}); cfg.Roster != roster || cfg.Origin("roster") != want {
			t.Errorf("got %s from %d, want %s from %d", cfg.Roster, cfg.Origin("roster"), roster, want)
		}
	}
}

func TestWhichShowOutlastsItsRun(t *testing.T) {
	for _, test := range []struct{ key, flag, want string }{
		{"hint", "full", "hint"}, {"none", "ACTUAL", "none"}, {"full", "", "full"}, {"full", "none", "none"},
	} {
		in := Inputs{File: parsed(t, "show: "+test.key)}
		if test.flag != "" {
			in.Flags = map[string]any{"show": test.flag}
		}
		if got := Resolve(in).Persistent().Show; got != test.want {
			t.Errorf("the key %q and the flag %q leave %q", test.key, test.flag, got)
		}
	}
}

func TestQuotedSeedsKeepTheirDigitsAlsoInUTF16(t *testing.T) {
	const text = `suites: {hidden: {seed: "4321098765432109877"}, random: {count: 1, seed: '9007199254740993'}}` + "\r\n"
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
	for _, saved := range []string{text, wide} {
		if got := parsed(t, saved).Suites; *got.Hidden.Seed != 4321098765432109877 || got.Random.Seed != 9007199254740993 {
			t.Errorf("the seeds are %d and %d", *got.Hidden.Seed, got.Random.Seed)
		}
	}
}

func TestWhichRosterAndTitleApply(t *testing.T) {
	for _, test := range []struct {
		situation, file, last, want string
		isOfLastRun                 bool
	}{
		{"the file has a new one", "new", "old", "new", false},
		{"the file has none", "", "old", "old", true},
		{"there never was one", "", "", "", false},
	} {
		file := Config{Title: test.file, Roster: test.file}
		c := Resolve(Inputs{File: &file, Last: LastRun{Title: test.last, Roster: test.last}})
		for key, got := range map[string]string{"title": c.Title, "roster": c.Roster} {
			if got != test.want || (c.Origin(key) == FromLastRun) != test.isOfLastRun {
				t.Errorf("%s: the %s is %q, from %v", test.situation, key, got, c.Origin(key))
			}
		}
	}
}

func TestOnlyWhatThisCommandWasToldIsExplicit(t *testing.T) {
	const text = "{strict: true, suites: {edition: 1}}"
	for _, test := range []struct {
		situation string
		in        Inputs
		want      string
	}{
		{"a file", Inputs{File: parsed(t, text)}, "strict suites.edition"},
		{"the last run", Inputs{Last: LastRun{Settings: parsed(t, text)}}, ""},
	} {
		got := slices.DeleteFunc(Resolve(test.in).Explicit(), func(path string) bool { return path == "suites" })
		if strings.Join(got, " ") != test.want {
			t.Errorf("%s: got %q, want %q", test.situation, got, test.want)
		}
	}
}

func TestAnErrorPointsToTheFileOnlyIfTheValueIsFromThere(t *testing.T) {
	for _, test := range []struct {
		situation, file, value string
		want                   bool
	}{
		{"the key is wrong", "track: isr", "isr", true},
		{"a flag has replaced it", "track: isr", "produce", false},
		{"the file has no such key", "strict: true", "", false},
	} {
		err := parsed(t, test.file).valueError("track", test.value, errors.New("unknown"))
		if strings.Contains(err.Error(), FileName) != test.want {
			t.Errorf("%s: got %v", test.situation, err)
		}
	}
}
