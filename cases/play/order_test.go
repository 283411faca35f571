package play_test

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/failover"
	"isrgrade/cases/play"
	"isrgrade/cases/produce"
)

func TestRightLinesInTheWrongOrderAreCalledThat(t *testing.T) {
	track := failover.Track()
	const text = "MIN_ISR 1\nREPLICAS 5 6\nELR off\nt=0 PRODUCE m1\nt=1 FETCH 6\nt=2 STATUS\n"
	trace, err := track.Parse("test", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	quiz := play.NewQuiz(&track, []*cases.Trace{trace}, 1)
	question, _ := quiz.Next(nil)
	lines := trace.Expected()[2]
	slices.Reverse(lines)
	answers := []play.Answered{{Question: question.ID, Text: strings.Join(lines, "\n")}}
	judged, _ := quiz.Judge(answers)
	isMarked := func(line play.ComparedLine) bool { return !line.Right }
	if judged.Right || !judged.Reordered || slices.ContainsFunc(judged.Lines, isMarked) {
		t.Errorf("the verdict is %+v, want a wrong order and no wrong line", judged)
	}
	const rule = "STATUS prints the partition, and then each broker in the order of REPLICAS."
	if !strings.Contains(judged.Because[0], rule) {
		t.Errorf("the reasons are %q, want the rule of order first", judged.Because)
	}
	summary := quiz.Summarize(answers)
	hasOnlyRule := len(summary.Review) == 1 && strings.Contains(summary.Review[0], rule)
	if summary.Right != 0 || summary.Reordered != 1 || !hasOnlyRule {
		t.Errorf("the summary is %+v, want one wrong order and only its rule to review", summary)
	}
	answers[0].Text += "\n" + lines[0]
	if judged, _ := quiz.Judge(answers); judged.Reordered {
		t.Error("an answer with a line twice counts as only out of order")
	}
}

func TestALineThatIsLeftOutDoesNotMakeTheNextOnesWrong(t *testing.T) {
	track := produce.Track()
	const text = "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\nt=0 CONSUME 1 offset 0 min 1 wait 100\nt=200 STATUS\n"
	trace, err := track.Parse("test", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	quiz := play.NewQuiz(&track, []*cases.Trace{trace}, 1)
	question, _ := quiz.Next(nil)
	// The right answer begins with the line of the consumer, whose wait has ended at t=100.
	answers := []play.Answered{{Question: question.ID, Text: "t=200 LEO=0 HW=0 ISR=5,6 WRITES=OK"}}
	review := quiz.Summarize(answers).Review
	isOfStatus := func(topic string) bool { return topic != "Consumers" && topic != "Time" }
	if !slices.Contains(review, "Consumers") || slices.ContainsFunc(review, isOfStatus) {
		t.Errorf("the rules to review are %q, want only those of a consumer's wait", review)
	}
}
