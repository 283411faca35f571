package wording

import (
	"testing"
)

func TestProgramIsNeverTakenForAFlag(t *testing.T) {
	if got := programWord("--exam.py"); got != "./--exam.py" {
		t.Errorf("got %q", got)
	}
}
