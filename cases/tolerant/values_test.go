package tolerant_test

import "testing"

func TestANumberInBracketsThatTouchesAnElementIsNoElement(t *testing.T) {
	for list, isReadable := range map[string]bool{
		"5[1],6": false, "[0]5,[1]6": false, "5,6(1)": false, "5[6, 7]": true, "[5],[6]": true, "5,[6, 7]": true,
	} {
		if got := repliesIn(modelOf("isr"), "t=1 LEO=0 HW=0 ISR="+list+" WRITES=OK\n"); (got != nil) != isReadable {
			t.Errorf("ISR=%s is read as %q", list, got)
		}
	}
}
