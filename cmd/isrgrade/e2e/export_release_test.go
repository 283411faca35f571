package e2e

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/export"
)

// withRelease returns a copy of the binary under test that claims to be another release.
func withRelease(t *testing.T, version string) string {
	data, err := os.ReadFile(binary)
	if err != nil {
		t.Fatal(err)
	}
	text := strings.ReplaceAll(string(data), "isrgrade "+console.Version, "isrgrade "+version)
	return writeFile(t, t.TempDir(), export.BinaryName, text)
}

// oldWorkflow writes the workflow that an earlier release, whose executable is old, wrote without --config.
func oldWorkflow(t *testing.T, old, workflow string) {
	checkContains(t, call(t, "export", "github", workflow).errOut, "Written")
	if err := errors.Join(os.Rename(old, filepath.Join(workflow, export.BinaryName)),
		os.Mkdir(filepath.Join(workflow, ".git"), 0o755),
		os.Remove(filepath.Join(workflow, export.RecordName)),
		os.Remove(filepath.Join(workflow, "README.md"))); err != nil {
		t.Fatal(err)
	}
}

func TestAnUpdatedWorkflowKeepsTheEditionOfItsOldExecutable(t *testing.T) {
	needAutograder(t)
	editions := map[string]string{"1.16.0": "edition 1", "1.17.0": "edition 2", "2.0.0": "edition 3"}
	for version, edition := range editions {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			workflow := filepath.Join(t.TempDir(), "workflow")
			oldWorkflow(t, withRelease(t, version), workflow)
			said := call(t, "export", "github", "--update", workflow).errOut
			if line := regexp.MustCompile(`with the line "(.*)"`).FindStringSubmatch(said); line != nil {
				settings := writeFile(t, t.TempDir(), "grading.yaml", line[1])
				said = call(t, "export", "github", "--config", settings, "--update", workflow).errOut
			}
			checkContains(t, said, edition)
			program := writeFile(t, workflow, "leader.sh", "#!/bin/sh\nexit 0\n")
			checkContains(t, call(t, "check", "--fail-fast", program).out, edition)
		})
	}
}
