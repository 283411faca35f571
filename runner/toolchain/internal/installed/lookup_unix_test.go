//go:build unix

package installed

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestOnlyASuccessfulLookupIsRemembered(t *testing.T) {
	for _, test := range []struct {
		name    string
		tool    Tool
		err     error
		lookups int
	}{
		{"a tool", Tool{Path: "/bin/cc"}, nil, 1},
		{"a version", Tool{ProbeOutput: "16"}, nil, 1},
		{"nothing is installed", Tool{}, nil, 2},
		{"the lookup was interrupted", Tool{Path: "/bin/cc"}, errors.ErrUnsupported, 2},
	} {
		f, lookups := NewFinder(""), 0
		for range 2 {
			_, _ = f.Cached("cc", func() (Tool, error) {
				lookups++
				return test.tool, test.err
			})
		}
		if lookups != test.lookups {
			t.Errorf("%s: %d lookups", test.name, lookups)
		}
	}
}

func TestAToolComesFromTheUsersProjectThenFromPATHAndThenFromItsFallback(t *testing.T) {
	root, _ := filepath.EvalSymlinks(t.TempDir())
	for _, name := range []string{"project", "path", "fallback"} {
		if err := os.WriteFile(filepath.Join(root, name), nil, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	for _, test := range []struct{ project, candidate, want string }{
		{root, "path", "project"}, {"", "path", "path"}, {"", "missing", "fallback"},
	} {
		f := NewFinder(root)
		f.projectDir = test.project
		got, err := f.Find(t.Context(), Need{
			Candidates:    []string{test.candidate},
			FindInProject: func(string) string { return filepath.Join(root, "project") },
			FindFallback:  func() string { return filepath.Join(root, "fallback") },
		}, nil)
		if err != nil || filepath.Base(got.Path) != test.want {
			t.Errorf("%+v: got %s (%v)", test, got.Path, err)
		}
	}
}

func TestOnlyAnExecutableOfTheSystemIsTakenFromAShebang(t *testing.T) {
	t.Chdir("/")
	for path, want := range map[string]bool{
		"/bin/sh": true, "bin/sh": false, "/bin/missing": false, "/usr/bin": false,
	} {
		if got := SystemTool(path); (got.Path != "") != want {
			t.Errorf("%s: got %+v", path, got)
		}
	}
}

func TestJavasHomeIsReadFromItsOwnLine(t *testing.T) {
	got, _, err := ParseJavaHome([]byte("java.home\n    java.class.path = /a\n    java.home = /jdk\n"))
	if err != nil || got != "/jdk/bin/java" {
		t.Errorf("got %q (%v)", got, err)
	}
}
