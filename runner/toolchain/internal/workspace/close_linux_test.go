package workspace

import (
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
)

// A class is graded by several jobs, so one job starts processes while another copies a submission.
func TestACopiedProgramStartsWhileOtherJobsStartProcesses(t *testing.T) {
	source := filepath.Join(t.TempDir(), "leader")
	if err := os.WriteFile(source, []byte("#!/bin/sh\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	var jobs sync.WaitGroup
	for range 8 {
		jobs.Go(func() {
			for range 25 {
				target := t.TempDir()
				if _, err := CopyFile(source, target); err != nil {
					t.Error(err)
					return
				}
				if err := exec.Command(filepath.Join(target, "leader")).Run(); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	jobs.Wait()
}
