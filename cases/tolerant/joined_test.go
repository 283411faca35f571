package tolerant

import (
	"strings"
	"testing"
)

func TestIDsWithoutCommasAreSplitEvenIfOneBeginsAnother(t *testing.T) {
	for digits, want := range map[string]string{"123": "1,23", "1223": "1,2,23", "12": "1,2", "231": "", "14": ""} {
		if got := strings.Join(split(digits, []string{"1", "2", "23"}), ","); got != want {
			t.Errorf("%s is read as %q, want %q", digits, got, want)
		}
	}
}
