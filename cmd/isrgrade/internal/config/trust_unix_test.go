//go:build unix

package config

import (
	"errors"
	"os"
	"syscall"
	"testing"
)

func TestALinkFromOrToTheSubmissionsIsAmongThem(t *testing.T) {
	enterAssignment(t, map[string]string{"own.yaml": "", "class/theirs.yaml": ""})
	err := errors.Join(os.Symlink("../own.yaml", "class/link.yaml"), os.Symlink("class/theirs.yaml", "link.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	for file, want := range map[string]bool{"own.yaml": false, "link.yaml": true, "class/link.yaml": true} {
		if isAmong(file, "class") != want {
			t.Errorf("%s is among the submissions: %t", file, !want)
		}
	}
}

func TestAStudentsCasesMayNotIncludeAPipe(t *testing.T) {
	enterAssignment(t, map[string]string{PublicName: "suites: {cases: cases}"})
	if err := syscall.Mkfifo("cases/0.trace", 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := LoadPublic(PublicName, ""); err == nil {
		t.Error("the file is accepted")
	}
}

// A link could lead to the secret grading.yaml, and reading a pipe would block.
func TestTheFilesOfAStudentsFolderAreReadOnlyIfTheyArePlain(t *testing.T) {
	enterAssignment(t, map[string]string{"../record.json": `{"withdrawn": ["cases/a"]}`})
	if err := errors.Join(os.Symlink("../record.json", RecordName), syscall.Mkfifo("pipe", 0o644)); err != nil {
		t.Fatal(err)
	}
	if got := withdrawnIn("."); got != nil {
		t.Errorf("a link withdraws %v", got)
	}
	if readRegularFile("pipe") != nil || readRegularFile("missing") != nil {
		t.Error("a pipe or a missing file has a text")
	}
	if _, err := LoadPublic(PublicName, ""); err == nil {
		t.Error("a missing file has settings")
	}
}

func TestALinkThatNoSettingNamesDoesNotStopCheck(t *testing.T) {
	found := foundSettings(t, "suites: {cases: cases}", "")
	if err := os.Symlink("../outside", "notes"); err != nil {
		t.Fatal(err)
	}
	if _, err := found.PublicPart(nil); err != nil {
		t.Error(err)
	}
}
