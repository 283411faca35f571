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
