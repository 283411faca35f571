package play_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/failover"
	"isrgrade/cases/play"
	"isrgrade/cases/produce"
	"isrgrade/cases/tracks"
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

func TestAProducerGetsANewIDAfterManyRequests(t *testing.T) {
	var text strings.Builder
	text.WriteString(header)
	for id := 1; id <= 300; id++ {
		fmt.Fprintf(&text, "t=0 PRODUCE %d acks 1 records 1 timeout 5\n", id)
	}
	got := play.Buttons(new(produce.Track()), text.String(), 0, "1")[0].Buttons
	for _, want := range []play.Press{
		{Label: "produce 1, acks 1", Line: "PRODUCE 301 acks 1 records 1 timeout 1000"},
		{Label: "consume from 0", Line: "CONSUME 301 offset 0 min 1 wait 500"},
	} {
		if !slices.Contains(got, want) {
			t.Errorf("the buttons are %v, want %v among them", got, want)
		}
	}
}

func TestANumberRemovesNoButtonAndARefusedOneSaysWhy(t *testing.T) {
	for _, track := range tracks.All() {
		builtIn, err := track.BuiltIn()
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range builtIn[:10] {
			text, time := string(c.Trace.Input()), c.Trace.Steps[len(c.Trace.Steps)-1].Command.Time
			usual := play.Buttons(&track, text, time, "1")
			for _, number := range []string{"00", "999", "99999999999999999999"} {
				for i, group := range play.Buttons(&track, text, time, number) {
					if len(group.Buttons) != len(usual[i].Buttons) {
						t.Errorf("%s: with %s, the buttons are %q", c.Name, number, labelsOf(group))
					}
					checkValidOrExplained(t, &track, fmt.Sprintf("%st=%d ", text, time), group)
				}
			}
		}
	}
}

// checkValidOrExplained parses each command of a group after the start of a trace, which ends with its time.
func checkValidOrExplained(t *testing.T, track *cases.Track, start string, group play.Group) {
	t.Helper()
	for _, press := range group.Buttons {
		if _, err := track.Parse("test", []byte(start+press.Line)); (err == nil) != (press.Problem == "") {
			t.Errorf("%s: the button is %+v, and the parser says %v", track.ID, press, err)
		}
	}
}
