package submission

import (
	"os"
	"testing"

	"isrgrade/runner"
)

func TestMain(m *testing.M) {
	runner.RunSupervisorIfAsked()
	os.Exit(m.Run())
}
