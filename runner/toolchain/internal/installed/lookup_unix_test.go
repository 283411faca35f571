//go:build unix

package installed

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"isrgrade/internal/osfile"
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

// folderWith returns a folder in which the files that begin with #! are executable.
func folderWith(t *testing.T, files map[string]string) string {
	t.Helper()
	root, all := osfile.RealPath(t.TempDir()), fstest.MapFS{}
	for name, text := range files {
		all[name] = &fstest.MapFile{Data: []byte(text)}
		if strings.HasPrefix(text, "#!") {
			all[name].Mode = 0o755
		}
	}
	if err := os.CopyFS(root, all); err != nil {
		t.Fatal(err)
	}
	return root
}

// A shebang is untrusted, and its interpreter's folder becomes readable.
func TestAFileOfASubmissionIsNoToolOfTheSystem(t *testing.T) {
	root := folderWith(t, map[string]string{"sh": "#!/bin/sh\n"})
	t.Chdir(root)
	if err := os.Symlink("/bin/sh", "link"); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{filepath.Join(root, "sh"), "link"} {
		if got := SystemTool(path); got.Path != "" {
			t.Errorf("%s: got %+v", path, got)
		}
	}
}

func TestWhichToolOnPATHCanBeUsed(t *testing.T) {
	const (
		sh    = "#!/bin/sh\n"
		tells = "echo \"$0\"\npwd -P\n"
	)
	for _, test := range []struct {
		situation, script string
		askedIn           string // "" if the tool is not found
		isBroken          bool
	}{
		{"it has the project's version", sh + tells, "project", false},
		{"that version is not installed", sh + "[ -f .version ] && exit 1\n" + tells, "/", false},
		{"it always fails", sh + tells + "exit 1\n", "", true},
		{"it names a file that is gone", sh + "echo \"$0.old\"\n", "", true},
		{"it names a file that is no program", sh + "echo \"$0.txt\"\n", "", true},
		{"it is not executable", tells, "", false},
	} {
		root := folderWith(t, map[string]string{"tool": test.script, "tool.txt": "", "project/.version": ""})
		f := NewFinder(root)
		f.UseProject(t.Context(), filepath.Join(root, "project"))
		need := Need{Candidates: []string{"tool"}, Probe: Probe{Parse: ParseToolAndFolders}}
		got, err := f.Find(t.Context(), need, nil)
		if err != nil || (got.Path == "") != (test.askedIn == "") || (got.ProbeFailure != "") != test.isBroken ||
			!strings.HasSuffix(strings.TrimSpace(got.ProbeOutput), test.askedIn) {
			t.Errorf("%s: got %+v (%v)", test.situation, got, err)
		}
	}
}

func TestAFallbackThatLeadsNowhereIsNoTool(t *testing.T) {
	for _, path := range []string{"", filepath.Join(t.TempDir(), "gone")} {
		got, err := NewFinder("").Find(t.Context(), Need{FindFallback: func() string { return path }}, nil)
		if err != nil || got.Path != "" || got.Read != nil {
			t.Errorf("%q: got %+v (%v)", path, got, err)
		}
	}
}

func TestAWrapperScriptMayReadTheCompilerThatItStarts(t *testing.T) {
	compiler := folderWith(t, map[string]string{"bin/gcc": "#!"})
	script := folderWith(t, map[string]string{"gcc": "#!/bin/sh\necho COLLECT_GCC=" + compiler + "/bin/gcc >&2\n"})
	if got := wrappedCompilerPaths(t.Context(), filepath.Join(script, "gcc")); !slices.Equal(got, []string{compiler}) {
		t.Errorf("got %q, want %s", got, compiler)
	}
}

func TestJavaMayReadTheFoldersToWhichItsSettingsLink(t *testing.T) {
	root := folderWith(t, map[string]string{"jdk/conf/own": "", "etc/a": "", "etc/b": ""})
	for _, name := range []string{"a", "b", "gone"} {
		if err := os.Symlink(filepath.Join(root, "etc", name), filepath.Join(root, "jdk/conf", name)); err != nil {
			t.Fatal(err)
		}
	}
	_, got, err := ParseJavaHome([]byte("java.home = " + root + "/jdk\n"))
	if want := []string{root + "/etc", root + "/jdk"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q (%v), want %q", got, err, want)
	}
}
