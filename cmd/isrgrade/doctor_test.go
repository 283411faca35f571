package main

import (
	"os"
	"regexp"
	"runtime"
	"testing"
)

func TestDoctorSaysNoToAToolThatIsThereButDoesNotWork(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the tool is a shell script")
	}
	folder := t.TempDir()
	if err := os.Chmod(writeFile(t, folder, "cc", "#!/bin/sh\n[ \"$1\" = --version ] || { echo no headers >&2; exit 1; }\necho cc 1.0\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink("/bin/bash", folder+"/bash"); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", folder)
	done := call(t, "doctor")
	for _, want := range []string{`\n  C +no\n.*cc 1.0\n +C does not work[^:]*small\s+program\s+does\s+not\s+build[^:]*:\s+no\s+headers`, `\n  Bash +yes\n`} {
		if done.status != statusPassed || !regexp.MustCompile(want).MatchString(done.out) {
			t.Errorf("status %d; want %s in\n%s", done.status, want, done.out)
		}
	}
}
