package e2e

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/export"
)

// oldWorkflow writes the workflow that an early release wrote without --config. No file of it names an edition.
func oldWorkflow(t *testing.T, workflow string) {
	checkContains(t, call(t, "export", "github", workflow).errOut, "Written")
	if err := errors.Join(os.Mkdir(filepath.Join(workflow, ".git"), 0o755),
		os.Remove(filepath.Join(workflow, export.RecordName)),
		os.Remove(filepath.Join(workflow, "README.md"))); err != nil {
		t.Fatal(err)
	}
}

func TestTheUpdateOfAnOldWorkflowAsksForItsEdition(t *testing.T) {
	needAutograder(t)
	for _, edition := range []string{"1", "3"} {
		t.Run(edition, func(t *testing.T) {
			t.Parallel()
			workflow := filepath.Join(t.TempDir(), "workflow")
			oldWorkflow(t, workflow)
			said := call(t, "export", "github", "--update", workflow).errOut
			line := regexp.MustCompile(`with the line "(.*)"`).FindStringSubmatch(said)
			if line == nil {
				t.Fatalf("the update does not ask for the edition: %s", said)
			}
			settings := writeFile(t, t.TempDir(), "grading.yaml", strings.Replace(line[1], "3", edition, 1))
			said = call(t, "export", "github", "--config", settings, "--update", workflow).errOut
			checkContains(t, said, "edition "+edition)
			program := writeFile(t, workflow, "leader.sh", "#!/bin/sh\nexit 0\n")
			checkContains(t, call(t, "check", "--fail-fast", program).out, "edition "+edition)
		})
	}
}
