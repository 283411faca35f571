package installed

import (
	"context"
	"os/exec"
	"strings"
	"testing"
	"time"
)

func TestAToolThatIsStoppedIsNotSaidToHaveFailed(t *testing.T) {
	sleep, err := exec.LookPath("sleep")
	if err != nil {
		t.Skip("no sleep on this machine")
	}
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	_, _, err = RunUnconfined(ctx, t.TempDir(), sleep, []string{"600"})
	if err == nil || !strings.HasSuffix(err.Error(), "did not answer in time") {
		t.Errorf("got the error %v, want a timeout", err)
	}
}
