package versions

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/lang"
)

// A machine is a folder with the only commands that the scripts find. None of them reaches the network.
type machine struct {
	*testing.T
	bin string
}

func newMachine(t *testing.T) machine {
	m := machine{t, t.TempDir()}
	for name := range strings.FieldsSeq("awk bash chmod dirname find grep mkdir mktemp rm sha256sum uname") {
		path, err := exec.LookPath(name)
		if err != nil {
			t.Skipf("needs %s", name)
		}
		if err := os.Symlink(path, filepath.Join(m.bin, name)); err != nil {
			t.Fatal(err)
		}
	}
	return m
}

func (m machine) write(file, text string) {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		m.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o755); err != nil {
		m.Fatal(err)
	}
}

func (m machine) add(command, script string) {
	m.write(filepath.Join(m.bin, command), "#!/bin/sh\n"+script)
}

func (m machine) run(script string, args ...string) (string, error) {
	command := exec.Command("bash", append([]string{script}, args...)...)
	command.Env = []string{"PATH=" + m.bin}
	out, err := command.CombinedOutput()
	return strings.TrimSpace(string(out)), err
}

// missingFor returns what missing.sh prints for a folder with one file.
func (m machine) missingFor(file string) string {
	folder := m.TempDir()
	m.write(filepath.Join(folder, file), "")
	out, err := m.run("missing.sh", folder)
	if err != nil {
		m.Fatalf("missing.sh: %v\n%s", err, out)
	}
	return out
}

func TestEverySourceFileGetsItsLanguage(t *testing.T) {
	m := newMachine(t)
	wants := map[string]string{"a/CMakeLists.txt": "CMake", "a.jar": "Java", "README.md": "", ".github/a.py": ""}
	for _, l := range lang.All() {
		for _, extension := range l.Extensions {
			if len(l.Needs) > 0 && l.Name != "Kotlin" {
				wants["src/my leader"+extension] = l.Needs[0].Listed
			}
		}
	}
	for file, want := range wants {
		if got := m.missingFor(file); got != want {
			t.Errorf("%s needs %q, want %q", file, got, want)
		}
	}
}

func TestALanguageIsMissingUnlessItHasTheListedVersionAndAllItsCommands(t *testing.T) {
	listed := Listed("Rust").Version
	for _, test := range []struct{ name, rustc, other, want string }{
		{"the listed version", "echo rustc " + listed + ".1", "cargo", ""},
		{"an older one", "echo rustc 1.63.0", "cargo", "Rust"},
		{"one that only begins alike", "echo rustc " + listed + "0.1", "cargo", "Rust"},
		{"a broken one", "echo rustc " + listed + ".1; exit 1", "cargo", "Rust"},
		{"no Cargo", "echo rustc " + listed + ".1", "other", "Rust"},
	} {
		m := newMachine(t)
		m.add("rustc", test.rustc)
		m.add(test.other, "")
		if got := m.missingFor("a.rs"); got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestInstallFailsUnlessItGetsTheListedVersion(t *testing.T) {
	listed := Listed("Python").Version
	// This micromamba fails unless it is asked for the listed Python, and then installs one that prints a version.
	installs := func(version string) string {
		return `while [ "$1" != --prefix ]; do shift; done; [ "$3" = python=` + listed + ` ] && mkdir -p "$2/bin" &&
			printf '#!/bin/sh\necho Python ` + version + `' >"$2/bin/python3" && chmod +x "$2/bin/python3"`
	}
	const wrongDownload = `while [ "$1" != --output ]; do shift; done; echo 'exit 0' >"$2"`
	for _, test := range []struct{ name, command, script, language, wantError string }{
		{"the listed version", "micromamba", installs(listed + ".1"), "Python", ""},
		{"an older version", "micromamba", installs("3.10.1"), "Python", "Python " + listed + " does not start"},
		{"no such package", "micromamba", "exit 1", "Python", "cannot install python=" + listed},
		{"a misspelled name", "micromamba", "", "Pyhton", "Pyhton is not a name"},
		{"another micromamba", "curl", wrongDownload, "Python", "wrong checksum"},
	} {
		m := newMachine(t)
		m.add(test.command, test.script)
		out, err := m.run("install.sh", filepath.Join(t.TempDir(), "languages"), test.language)
		if (err != nil) != (test.wantError != "") || !strings.Contains(out, test.wantError) {
			t.Errorf("%s: got %v, want %q in\n%s", test.name, err, test.wantError, out)
		}
	}
}

func TestNodeIsNotInstalledAgainForALackOfTsx(t *testing.T) {
	m := newMachine(t)
	m.add("node", "echo v"+Listed("Node.js").Version+".1.0")
	for file, want := range map[string]string{"a.js": "", "a.ts": "tsx"} {
		if got := m.missingFor(file); got != want {
			t.Errorf("%s needs %q, want %q", file, got, want)
		}
	}
	m.add("npm", `mkdir -p "$4/bin" && echo >"$4/bin/tsx" && chmod +x "$4/bin/tsx"`)
	if out, err := m.run("install.sh", filepath.Join(t.TempDir(), "languages"), "tsx"); err != nil {
		t.Errorf("tsx alone cannot be installed without micromamba: %v\n%s", err, out)
	}
}

func TestInstallNamesTheVersionThatCannotBeHadAndALineWhoseRemovalHelps(t *testing.T) {
	m, scripts := newMachine(t), filepath.Join(t.TempDir(), "languages")
	if err := os.CopyFS(scripts, Files); err != nil {
		t.Fatal(err)
	}
	install := func() (string, error) {
		return m.run(filepath.Join(scripts, "install.sh"), filepath.Join(t.TempDir(), "new"), "Python", "Rust")
	}
	m.add("micromamba", "echo Download error; exit 1")
	if out, _ := install(); !strings.Contains(out, "Download error") || strings.Contains(out, "remove") {
		t.Errorf("without a network, the log is\n%s", out)
	}
	m.add("python3", "echo Python "+Listed("Python").Version)
	m.add("micromamba", `case "$*" in *rust=*) echo Could not solve: it does not exist; exit 1;; esac`)
	lines := strings.Split(list, "\n")
	at := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "Rust ") })
	want := fmt.Sprintf("it does not exist\ninstall.sh: cannot install rust=%s from conda-forge\n"+
		"install.sh: to go on without %v, remove line %d of languages/versions.txt",
		Listed("Rust").Version, Listed("Rust"), at+1)
	if out, err := install(); err == nil || !strings.Contains(out, want) || strings.Contains(out, "python=") {
		t.Errorf("got %v, want %q in\n%s", err, want, out)
	}
	m.write(filepath.Join(scripts, "versions.txt"), strings.Join(slices.Delete(lines, at, at+1), "\n"))
	if out, err := install(); err != nil {
		t.Errorf("the advice does not help: %v\n%s", err, out)
	}
}
