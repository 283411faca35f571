package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"isrgrade/internal/osfile"
)

const caseOfOneStatus = "LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1\nt=0 STATUS\n"

// enterAssignment makes a folder with the given files, and makes its subfolder lab the current one. The names are
// relative to lab, which also has a case in cases and one in ../outside.
func enterAssignment(t *testing.T, files map[string]string) {
	t.Helper()
	oneCase := &fstest.MapFile{Data: []byte(caseOfOneStatus)}
	root, all := osfile.RealPath(t.TempDir()), fstest.MapFS{"lab/cases/a.trace": oneCase, "outside/b.trace": oneCase}
	for name, text := range files {
		all[filepath.ToSlash(filepath.Join("lab", name))] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(root, all); err != nil {
		t.Fatal(err)
	}
	t.Chdir(filepath.Join(root, "lab"))
}

// foundSettings returns the grading.yaml with the given text in a new current folder.
func foundSettings(t *testing.T, text, track string) Config {
	t.Helper()
	enterAssignment(t, map[string]string{FileName: text})
	cfg, err := LoadFound(track)
	if err != nil {
		t.Fatal(err)
	}
	return cfg
}

func TestWhichFoundFileMustBeNamed(t *testing.T) {
	for _, test := range []struct{ text, submissions, want string }{
		{"strict: true", "", ""},
		{"strict: true", "cases", ""},
		{"strict: true", ".", "is among the submissions"},
		{"strict: true", "..", "is among the submissions"},
		{"confine: auto", "", ""},
		{"confine: full", "", ""},
		{"confine: limits", "", "lowers the confinement"},
		{"allow-read: [cases]", "", "has the key allow-read"},
	} {
		cfg := foundSettings(t, test.text, "")
		if got := cfg.reasonToDistrust(test.submissions); got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func TestThePublicPartOfAFoundFileRefersToNothingOutsideItsFolder(t *testing.T) {
	for _, test := range []struct {
		suites    string
		flags     map[string]any
		isRefused bool
	}{
		{"", nil, false},
		{"cases: cases, extra: missing", nil, false},
		{"hidden: {dir: ../outside}", nil, false},
		{"cases: ../outside", nil, true},
		{"extra: ../outside", nil, true},
		{"cases: ../outside, extra: ../outside", map[string]any{"cases": "cases"}, false},
	} {
		cfg := foundSettings(t, "suites: {"+test.suites+"}", "")
		public, err := cfg.PublicPart(test.flags)
		if (err != nil) != test.isRefused || public.HasHidden() || public.PublicFile() != "" {
			t.Errorf("%+v: got the error %v, with the suites %+v", test, err, public.Suites)
		}
	}
}

func TestAStudentsFileNamesOnlyRelativePathsInsideItsFolder(t *testing.T) {
	enterAssignment(t, nil)
	for path, isRefused := range map[string]bool{"cases": false, "../outside": true, Absolute("cases"): true} {
		if err := os.WriteFile(PublicName, []byte("suites: {cases: '"+path+"'}"), 0o644); err != nil {
			t.Fatal(err)
		}
		if _, err := LoadPublic(PublicName, ""); (err != nil) != isRefused {
			t.Errorf("%s: got the error %v", path, err)
		}
	}
}

func TestWhichSettingsWouldRevealHiddenCasesToStudents(t *testing.T) {
	for suites, isRefused := range map[string]bool{
		"cases: cases": false,
		"cases: .":     false,
		"cases: cases, hidden: {dir: ../outside}":        false,
		"cases: cases, hidden: {dir: cases/more}":        true,
		"extra: cases, hidden: {dir: cases/more}":        true,
		"random: {count: 1, seed: 7}":                    false,
		"random: {count: 1, seed: 7}, hidden: {seed: 7}": true,
		"random: {count: 1, seed: 8}, hidden: {seed: 7}": false,
		"random: {count: 0, seed: 7}, hidden: {seed: 7}": false,
	} {
		cfg := foundSettings(t, "suites: {"+suites+"}", "")
		public, err := cfg.WithoutHidden()
		if (err != nil) != isRefused || cfg.HasHidden() != strings.Contains(suites, "hidden") {
			t.Errorf("%s: got the error %v; has hidden cases: %t", suites, err, cfg.HasHidden())
		}
		if err == nil && public.HasHidden() {
			t.Errorf("%s: the hidden cases are left", suites)
		}
	}
}

func TestAnotherTrackLeavesOutOnlyWhatFitsTheFilesOwn(t *testing.T) {
	for _, test := range []struct {
		text, track      string
		hasCases, isSaid bool
	}{
		{"suites: {cases: cases}", "", true, false},
		{"suites: {cases: cases}", "isr", true, false},
		{"suites: {cases: cases}", "produce", false, true},
		{"weights: {own: 7}", "produce", false, true},
		{"dialect: course", "produce", false, true},
		{"strict: true", "produce", false, false},
	} {
		file := foundSettings(t, test.text, test.track)
		cfg := Resolve(Inputs{File: &file})
		if note := cfg.OtherTrackNote(); (cfg.Suites.Cases != "") != test.hasCases || (note != "") != test.isSaid {
			t.Errorf("%+v: the cases are %q, and the note is %q", test, cfg.Suites.Cases, note)
		}
	}
}

func TestWhichHandedInFileShowsTheStudentsAssignment(t *testing.T) {
	digests := func(text string) map[string]string {
		enterAssignment(t, map[string]string{PublicName: text})
		if found := ReadHandedIn("."); found != nil {
			return found.Digests
		}
		return nil
	}
	if digests("strict: true") != nil || digests("track: isr\nconfine: none") != nil {
		t.Error("a file without a track, or with a private key, counts")
	}
	if enterAssignment(t, map[string]string{PublicName: "track: missing"}); ReadHandedIn(".") != nil {
		t.Error("a file with an unknown track counts")
	}
	got := digests("track: isr\npoints: 20\nweights: {1-log: 5}\nsuites: {cases: cases, extra: missing}")
	for key, want := range map[string]bool{
		"strict": true, "weights.1-log": true, "suites.cases": true,
		"points": false, "weights": false, "suites.extra": false, "confine": false,
	} {
		if _, has := got[key]; has != want {
			t.Errorf("%s is compared: %t", key, has)
		}
	}
}

func TestWhichSettingsAndDialectApplyToAProgram(t *testing.T) {
	const manifest = "/.shipthatcode.json"
	enterAssignment(t, map[string]string{
		PublicName: "", "../second/" + PublicName: "", "../second/main.py": "",
		"../kafka" + manifest: `{"course": "build-kafka", "entrypoint": "main.py"}`, "../kafka/main.py": "",
		"../redis" + manifest: `{"course": "build-redis", "entrypoint": "main.py"}`, "../redis/main.py": "",
	})
	for _, test := range []struct{ folder, file, dialect string }{
		{"../outside", PublicName, "handout"},
		{"../second", "../second/" + PublicName, "handout"},
		{"../kafka", "", "course"},
		{"../redis", "", "handout"},
	} {
		file, dialect := filepath.ToSlash(PublicFileFor(test.folder)), DialectOfFolder(test.folder)
		if file != test.file || dialect != test.dialect {
			t.Errorf("%+v: got the file %q and the dialect %q", test, file, dialect)
		}
	}
}

func TestTheFlagTrackSaysWhatItLeavesOutOfAnUnnamedFile(t *testing.T) {
	const weighted = "weights: {own: 5}"
	enterAssignment(t, map[string]string{PublicName: "track: isr", "named.yaml": weighted})
	handedOut, err := LoadPublic(PublicName, "produce")
	named, errOfNamed := Load("named.yaml", "produce")
	if err != nil || errOfNamed != nil {
		t.Fatal(err, errOfNamed)
	}
	for _, test := range []struct {
		situation string
		cfg       Config
		want      bool
	}{
		{"a students' folder", handedOut, true},
		{"a file that --config names", named, false},
		{"a found file with weights", foundSettings(t, weighted, "produce"), true},
		{"one that has nothing of a track", foundSettings(t, "strict: true", "produce"), false},
	} {
		if note := test.cfg.OtherTrackNote(); (note != "") != test.want {
			t.Errorf("%s: got %q", test.situation, note)
		}
	}
}
