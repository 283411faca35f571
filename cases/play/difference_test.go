package play_test

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/play"
)

const oneFollower = "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\n"

func TestTheFirstDifferenceSaysWhichMistakesAct(t *testing.T) {
	// hw-is-leader-leo acts too, but only after the first difference.
	trace := oneFollower + "t=501 STATUS\nt=501 APPEND 1\nt=501 STATUS\n"
	causes := play.Play(lesson(), trace, []string{"hw-is-leader-leo", "lenient-shrink"}).Causes
	if len(causes) != 2 || causes[0].Acts || !causes[1].Acts || causes[1].Does == "" || causes[1].Rule == "" {
		t.Errorf("got %+v, want that only lenient-shrink acts", causes)
	}
	// Each of these keeps the follower, so neither is needed.
	causes = play.Play(lesson(), oneFollower+"t=501 STATUS\n",
		[]string{"never-fetched-exempt", "lenient-shrink"}).Causes
	if len(causes) != 2 || !causes[0].Acts || !causes[1].Acts {
		t.Errorf("got %+v, want that both act", causes)
	}
}

func TestALinkTurnsOnOnlyMistakesThatPrintTheSame(t *testing.T) {
	const kept, removed = " LEO=0 HW=0 ISR=5,6 WRITES=OK", " LEO=0 HW=0 ISR=5 WRITES=OK"
	for _, row := range []struct{ name, commands, printed, named, want string }{
		{"one millisecond late", "t=501 STATUS", "t=501" + kept, "lenient-shrink", "lenient-shrink"},
		{"twice the limit", "t=900 STATUS", "t=900" + kept, "lenient-shrink", ""},
		{"another wrong value", "t=501 STATUS", "t=501 LEO=0 HW=1 ISR=5,6 WRITES=OK", "lenient-shrink", ""},
		{"an idle mistake", "t=500 STATUS", "t=500" + removed, "early-rejoin shrink-at-limit", "shrink-at-limit"},
		{"two of one rule", "t=501 STATUS", "t=501" + kept, "shrink-at-limit lenient-shrink", "lenient-shrink"},
		{"right output before a crash", "t=1 STATUS", "t=1" + kept, "early-rejoin", ""},
		{"an unreadable trace", "t=1 NONSENSE", "t=1" + kept, "early-rejoin", ""},
		{
			"two that are both needed", "t=500 STATUS", "t=500 LEO=0 HW=0 ISR=5 WRITES=NOT_ENOUGH_REPLICAS",
			"min-isr-strict shrink-at-limit", "min-isr-strict,shrink-at-limit",
		},
	} {
		run := play.Link{Input: oneFollower + row.commands, Printed: []string{row.printed}}
		run.Mistakes = strings.Fields(row.named)
		_, fragment, _ := strings.Cut(run.Address("play.html", lesson()), "#")
		got, err := url.ParseQuery(fragment)
		if err != nil || got.Get("mistakes") != row.want || got.Get("printed") != row.printed {
			t.Errorf("%s: got %v, %v; want the mistakes %q", row.name, got, err, row.want)
		}
	}
}

func TestTheQuizNamesTheLenientShrink(t *testing.T) {
	trace, err := lesson().Parse("test", []byte(oneFollower+"t=501 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	quiz := play.NewQuiz(lesson(), []*cases.Trace{trace}, 1)
	question, _ := quiz.Next(nil)
	named := quiz.Summarize([]play.Answered{{Question: question.ID, Text: "LEO=0 HW=0 ISR=5,6 WRITES=OK"}}).Named
	if !slices.ContainsFunc(named, func(one play.Named) bool { return one.ID == "lenient-shrink" }) {
		t.Errorf("the quiz names %v", named)
	}
}
