package submission

import (
	"os"
	"testing"
	"time"

	"isrgrade/runner"
)

// ampleTime is the budget of a search for the line. With the default, what a test finds would
// depend on the load of the machine.
const ampleTime = 5 * time.Minute

func TestMain(m *testing.M) {
	runner.RunSupervisorIfAsked()
	os.Exit(m.Run())
}
