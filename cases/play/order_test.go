package play_test

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/failover"
	"isrgrade/cases/play"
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
	if summary := quiz.Summarize(answers); summary.Right != 0 || summary.Reordered != 1 || summary.Review != nil {
		t.Errorf("the summary is %+v, want one wrong order and no rule to review", summary)
	}
	answers[0].Text += "\n" + lines[0]
	if judged, _ := quiz.Judge(answers); judged.Reordered {
		t.Error("an answer with a line twice counts as only out of order")
	}
}
