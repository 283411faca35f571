package play_test

import (
	"slices"
	"testing"

	"isrgrade/cases/failover"
	"isrgrade/cases/play"
)

func labelsOf(group play.Group) []string {
	var labels []string
	for _, button := range group.Buttons {
		labels = append(labels, button.Label)
	}
	return labels
}

func TestAFetchMovesNoButton(t *testing.T) {
	const behind = header + "t=0 APPEND 2\n"
	before := labelsOf(play.Buttons(lesson(), behind, 7, "1")[2])
	after := labelsOf(play.Buttons(lesson(), behind+"t=1 FETCH 6 offset 0\nt=2 FETCH 6 offset 2\n", 7, "1")[2])
	if !slices.Equal(before, after) {
		t.Errorf("the buttons of broker 6 change from %q to %q", before, after)
	}
}

func TestNoTwoButtonsOfAGroupHaveTheSameLabel(t *testing.T) {
	got := labelsOf(play.Buttons(lesson(), header, 0, "3")[0])
	if want := []string{"append 3", "STATUS: check and print"}; !slices.Equal(got, want) {
		t.Errorf("with the number 3, the buttons are %q, want %q", got, want)
	}
}

// The handout says that the controller notices a restart with ELR on, and only then.
func TestTheButtonForARestartIsTrueWithAndWithoutELR(t *testing.T) {
	for _, elr := range []string{"on", "off"} {
		follower := play.Buttons(new(failover.Track()), "MIN_ISR 1\nREPLICAS 5 6\nELR "+elr+"\n", 0, "1")[2]
		if !slices.Contains(follower.Buttons, play.Press{Label: "restart", Line: "RESTART 6 lost 0"}) {
			t.Errorf("with ELR %s, the buttons are %v", elr, follower.Buttons)
		}
	}
}
