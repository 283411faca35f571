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

func TestMain(m *testing.M) {
	runner.RunSupervisorIfAsked()
	os.Exit(m.Run())
}
