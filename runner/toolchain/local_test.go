package toolchain_test

import (
	"archive/zip"
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// prepareDoubler prepares a submission whose exercise is to double a number.
func prepareDoubler(t *testing.T, r runner.Runner, submission toolchain.Submission, local bool) (toolchain.Prepared, error) {
	t.Helper()
	options := toolchain.Options{Tools: tools, CacheRoot: cacheRoot, Local: local}
	p, err := toolchain.Prepare(context.Background(), r, submission, options)
	t.Cleanup(func() { _ = p.Close() })
	return p, err
}

func mustDouble(t *testing.T, r runner.Runner, submission toolchain.Submission) toolchain.Prepared {
	t.Helper()
	p, err := prepareDoubler(t, r, submission, true)
	if err != nil {
		t.Fatalf("Prepare: %v\n%s", err, compilerOutput(err))
	}
	if got := run(t, r, p, "21\n"); got != "42\n" {
		t.Errorf("printed %q, want 42", got)
	}
	return p
}

type files = map[string]string

const (
	pyTwice   = "def twice(n): return 2 * n\n"
	pyUse     = "print(twice(int(input())))\n"
	cUse      = "#include <stdio.h>\nint main(void) { int n; if (scanf(\"%d\", &n) == 1) printf(\"%d\\n\", twice(n)); }\n"
	cWhole    = "static int twice(int n) { return 2 * n; }\n" + cUse
	goUse     = "func main() { var n int; fmt.Scan(&n); fmt.Println(%s(n)) }\n"
	javaUse   = "public class Leader { public static void main(String[] a) { System.out.println(Twice.of(new java.util.Scanner(System.in).nextInt())); } }\n"
	javaTwice = "public class Twice { public static int of(int n) { return 2 * n; } }\n"
)

func TestReferencedFilesAreCopiedOnlyForLocalPrograms(t *testing.T) {
	const alone, wrapper = "#!/bin/sh\necho old\n", "#!/bin/sh\ncat .netrc; sh other.sh\n"
	root := folder(t, files{"alone": alone, "wrapper": wrapper, "other.sh": "", ".netrc": "", "unused.sh": "", "old/x": ""})
	for _, test := range []struct {
		file, text string
		local      bool
		want       []string
	}{
		{"alone", alone, true, []string{"alone"}},
		{"wrapper", wrapper, true, []string{"other.sh", "wrapper"}},
		{"wrapper", wrapper, false, []string{"wrapper"}},
	} {
		p, err := prepareDoubler(t, noRunRunner{t}, toolchain.Submission{Path: filepath.Join(root, test.file)}, test.local)
		if err != nil {
			t.Fatal(err)
		}
		entries, _ := os.ReadDir(p.Folder)
		var copied []string
		for _, entry := range entries {
			copied = append(copied, entry.Name())
		}
		sameSum := p.SHA256 == fmt.Sprintf("%x", sha256.Sum256([]byte(test.text)))
		if !slices.Equal(copied, test.want) || sameSum != (len(test.want) == 1) {
			t.Errorf("%s, local %v: copied %q, want %q; has the file's own digest: %v", test.file, test.local, copied, test.want, sameSum)
		}
	}
}

func TestIntegrationPythonUserPackagesAreOnlyForLocalPrograms(t *testing.T) {
	tier.Integration(t)
	needs(t, "python3")
	r := openRunner(t, runner.LevelAuto)
	t.Setenv("PYTHONUSERBASE", t.TempDir())
	answer, err := exec.Command("python3", "-m", "site", "--user-site").Output()
	if err != nil {
		t.Skipf("this Python has no user packages: %v", err)
	}
	site := strings.TrimSpace(string(answer))
	if err := os.CopyFS(site, os.DirFS(folder(t, files{"tiny.py": pyTwice}))); err != nil {
		t.Fatal(err)
	}
	root := folder(t, files{"a.py": "try:\n from tiny import twice\nexcept ImportError:\n twice = abs\n" + pyUse})
	for local, want := range map[bool]string{true: "42\n", false: "21\n"} {
		p, err := toolchain.Prepare(context.Background(), r, toolchain.Submission{Path: root}, toolchain.Options{Local: local})
		if err != nil {
			t.Fatal(err)
		}
		defer p.Close()
		if got := run(t, r, p, "21\n"); got != want {
			t.Errorf("local %v: printed %q, want %q", local, got, want)
		}
	}
}

func TestIntegrationGoModuleCacheIsOnlyForLocalPrograms(t *testing.T) {
	tier.Integration(t)
	needs(t, "go")
	r := openRunner(t, runner.LevelAuto)
	var archive bytes.Buffer
	packer := zip.NewWriter(&archive)
	file, _ := packer.Create("example.test/t@v1.0.0/t.go")
	fmt.Fprint(file, "package t\nfunc Of(n int) int { return 2 * n }\n")
	if err := packer.Close(); err != nil {
		t.Fatal(err)
	}
	proxy := folder(t, files{"example.test/t/@v/v1.0.0.zip": archive.String(), "example.test/t/@v/v1.0.0.mod": "module example.test/t\n"})
	root := folder(t, files{"go.mod": "module m\ngo 1.18\nrequire example.test/t v1.0.0\n",
		"main.go": "package main\nimport (\"fmt\"; \"example.test/t\")\n" + fmt.Sprintf(goUse, "t.Of")})
	t.Setenv("GOMODCACHE", t.TempDir())
	tidy := exec.Command("go", "mod", "tidy", "-modcacherw")
	tidy.Dir, tidy.Env = root, append(os.Environ(), "GOPROXY=file:///"+strings.TrimPrefix(filepath.ToSlash(proxy), "/"), "GOSUMDB=off", "GOWORK=off")
	if out, err := tidy.CombinedOutput(); err != nil {
		t.Fatalf("go mod tidy: %v\n%s", err, out)
	}
	mustDouble(t, r, toolchain.Submission{Path: filepath.Join(root, "main.go")})
	_, err := prepareDoubler(t, r, toolchain.Submission{Path: root}, false)
	if failure, ok := err.(*toolchain.CompileError); !ok || !strings.Contains(failure.Note(), "go mod vendor") {
		t.Errorf("a non-local program: %v, want a compile error that names go mod vendor", err)
	}
}
