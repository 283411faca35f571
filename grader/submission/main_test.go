package submission

import (
	"os"
	"testing"
	"time"

	"isrgrade/runner"
)

// ampleTime is the time budget for locating a fault. With the default, results would depend on the
// machine's load.
const ampleTime = 5 * time.Minute

// unfinishedSearchTime is the budget where no edit fixes everything, so that the search would go on through all pairs of
// edits. It is several times what the expected line takes.
const unfinishedSearchTime = 25 * time.Second

func TestMain(m *testing.M) {
	runner.RunSupervisorIfAsked()
	os.Exit(m.Run())
}
