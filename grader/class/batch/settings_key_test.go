package batch

import (
	"testing"
)

func TestTheExecutableHasADigest(t *testing.T) {
	self, err := executableDigest()
	if err != nil || len(self) != 64 {
		t.Errorf("the digest of this program is %q (%v)", self, err)
	}
}
