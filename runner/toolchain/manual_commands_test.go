package toolchain

import (
	"errors"
	"os"
	"testing"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

func TestAPrintedBuildReplacesOnlyAnExecutable(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	executable, err := fileinfo.HeadOf(self)
	t.Chdir(t.TempDir())
	err = errors.Join(
		err,
		os.WriteFile("script", []byte("#!/bin/sh\n"), 0o755),
		os.WriteFile("script-2", []byte("notes\n"), 0o644),
		os.WriteFile("built", executable, 0o755),
		os.Mkdir("folder", 0o755),
	)
	if err != nil {
		t.Fatal(err)
	}
	wants := map[string]string{"new": "new", "built": "built", "script": "script-3", "folder": "folder-2"}
	for stem, want := range wants {
		if got := outputName(stem); got != want {
			t.Errorf("outputName(%q) = %q, want %q", stem, got, want)
		}
	}
}
