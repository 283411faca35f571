package trial_test

import (
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/cases/play"
	"isrgrade/cases/tracks"
	"isrgrade/grader/internal/trial"
)

var valueList = regexp.MustCompile(`[^\s=]*,\S*`)

// changedReply shuffles the lists of a reply, and may repeat an element, change a word or reverse the lines.
func changedReply(t *rapid.T, lines []string) string {
	if rapid.IntRange(0, 4).Draw(t, "shuffle lines") == 4 {
		lines = rapid.Permutation(lines).Draw(t, "lines")
	}
	ending := rapid.SampledFrom([]string{"\n", "\r\n", " \n"}).Draw(t, "ending")
	text := valueList.ReplaceAllStringFunc(strings.Join(lines, ending), func(list string) string {
		elements := rapid.Permutation(strings.Split(list, ",")).Draw(t, "list")
		return strings.Join(elements, ",") + rapid.SampledFrom([]string{"", "", "," + elements[0]}).Draw(t, "repeat")
	})
	words := strings.Split(text, " ")
	words[rapid.IntRange(0, len(words)-1).Draw(t, "word")] += rapid.SampledFrom([]string{"", "", "7"}).Draw(t, "digit")
	return strings.Join(words, " ")
}

// The quiz has a comparison of its own, because it runs in a browser and also forgives case and spacing.
func TestTheQuizAcceptsWhatTheGraderAccepts(t *testing.T) {
	for _, track := range tracks.All() {
		builtIn, err := track.BuiltIn()
		if err != nil {
			t.Fatal(err)
		}
		rapid.Check(t, func(t *rapid.T) {
			trace := builtIn[rapid.IntRange(0, len(builtIn)-1).Draw(t, "case")].Trace
			short := cases.NewTrace(track.Model, trace.Config, trace.Commands()[:min(len(trace.Steps), 20)])
			quiz := play.NewQuiz(&track, []*cases.Trace{short}, 1)
			var answers []play.Answered
			for question, more := quiz.Next(nil); more; question, more = quiz.Next(answers) {
				expected := short.Expected()[len(question.Trace)-len(short.Header())-1]
				text := changedReply(t, expected)
				answers = append(answers, play.Answered{Question: question.ID, Text: text})
				judged, _ := quiz.Judge(answers)
				if want := trial.Compare(short, expected, []byte(text), false).FirstDiff == nil; judged.Right != want {
					t.Fatalf("%s: %q for %q is right in the quiz: %t", track.ID, text, expected, judged.Right)
				}
			}
		})
	}
}
