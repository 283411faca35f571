package class

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"isrgrade/grader/internal/admin/statefile"
)

// unfinishedFile is a marker file in the state subfolder of the output folder. It exists from the
// moment a run changes anything until the run has written its reports. The marker means "unfinished"
// rather than "finished" so that folders of earlier releases, which wrote no marker, count as finished.
const unfinishedFile = "unfinished"

func unfinishedPath(out string) string { return filepath.Join(out, stateFolder, unfinishedFile) }

func markUnfinished(out string) error { return statefile.Write(unfinishedPath(out), []byte("\n")) }

func markFinished(out string) error {
	if err := errors.Join(removeIfExists(decidingPath(out)), removeIfExists(unfinishedPath(out))); err != nil {
		return fmt.Errorf("mark the run as finished: %w", err)
	}
	return nil
}

func isUnfinished(out string) bool {
	_, err := os.Lstat(unfinishedPath(out))
	return err == nil
}

// decidingPath is a marker too. It exists while the reports may lack a decision that is stored.
func decidingPath(out string) string { return filepath.Join(out, stateFolder, "deciding") }

func markDeciding(out string) error { return statefile.Write(decidingPath(out), []byte("\n")) }

func isDeciding(out string) bool {
	_, err := os.Lstat(decidingPath(out))
	return err == nil
}
