package play_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/failover"
	"isrgrade/cases/gen"
	"isrgrade/cases/isr"
	"isrgrade/cases/play"
	"isrgrade/cases/tracks"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
)

// quizzes holds the quizzes that were made, by track and seed. The search for their traces takes up to a second.
var quizzes = map[string]*play.Quiz{}

func quizOf(t *testing.T, exercise *gen.Exercise, seed uint64) *play.Quiz {
	t.Helper()
	key := fmt.Sprint(exercise.ID, seed)
	if quizzes[key] == nil {
		quizzes[key] = newQuiz(t, exercise, seed)
	}
	return quizzes[key]
}

func newQuiz(t *testing.T, exercise *gen.Exercise, seed uint64) *play.Quiz {
	t.Helper()
	traces, err := play.QuizTraces(t.Context(), exercise, seed)
	if err != nil {
		t.Fatal(err)
	}
	return play.NewQuiz(&exercise.Track, traces, seed)
}

// answerAs returns the answer of a program with these mutations.
func answerAs(t *testing.T, track *cases.Track, question play.Question, mutations ...reference.Mutation) string {
	t.Helper()
	trace, err := track.Parse("question", []byte(strings.Join(question.Trace, "\n")+"\n"))
	if err != nil {
		t.Fatal(err)
	}
	replies := trace.RepliesOf(track.NewSimulator(mutations...))
	return strings.Join(replies[len(replies)-1], "\n")
}

func takeQuiz(t *testing.T, track *cases.Track, quiz *play.Quiz, mutations ...reference.Mutation) play.Summary {
	t.Helper()
	var answers []play.Answered
	for {
		question, more := quiz.Next(answers)
		if !more {
			return quiz.Summarize(answers)
		}
		answers = append(answers, play.Answered{Question: question.ID, Text: answerAs(t, track, question, mutations...)})
		if _, ok := quiz.Judge(answers); !ok {
			t.Fatalf("the answer to question %s is not judged", question.ID)
		}
	}
}

func TestCorrectAnswersNameNoMistake(t *testing.T) {
	for _, track := range tracks.Exercises() {
		summary := takeQuiz(t, &track.Track, quizOf(t, &track, 1))
		if summary.Right != play.Questions || summary.Of != play.Questions || len(summary.Named) > 0 ||
			len(summary.Review) > 0 || len(summary.Known) == 0 {
			t.Errorf("%s: ten right answers are summarized as %+v", track.ID, summary)
		}
	}
}

// Ten questions must identify at least 90% of the mistakes.
func TestIntegrationTheQuizNamesTheMistakeBehindTheAnswers(t *testing.T) {
	tier.IntegrationAndEval(t)
	for _, track := range tier.Size(tracks.Exercises()[:1], tracks.Exercises()) {
		quiz := quizOf(t, &track, 1)
		named := 0
		for entry, mistake := range track.Catalogue {
			summary := takeQuiz(t, &track.Track, quiz, reference.Mutation{Entry: entry})
			if slices.ContainsFunc(summary.Named, func(n play.Named) bool { return n.ID == mistake.ID }) {
				named++
			} else {
				t.Logf("%s: %s is not named", track.ID, mistake.ID)
			}
		}
		t.Logf("%s: %d of %d are named", track.ID, named, len(track.Catalogue))
		if 10*named < 9*len(track.Catalogue) {
			t.Errorf("%s: %d of %d mistakes are named, want nine of ten", track.ID, named, len(track.Catalogue))
		}
	}
}

func TestJudgeIgnoresCaseSpacingAndTime(t *testing.T) {
	exercise := isr.Exercise()
	track := &exercise.Track
	quiz := quizOf(t, &exercise, 3)
	question, _ := quiz.Next(nil)
	right := answerAs(t, track, question)
	for _, row := range []struct {
		reason, text string
		right        bool
	}{
		{"exact", right, true},
		{"lower case, with extra spaces", "  " + strings.ToLower(strings.ReplaceAll(right, " ", "  ")) + " ", true},
		{"without the time", right[strings.Index(right, " ")+1:], true},
		{"spaces at the commas", strings.ReplaceAll(right, ",", " ,  "), true},
		{"another number", strings.Replace(right, "LEO=", "LEO=9", 1), false},
		{"another time", strings.Replace(right, "t=", "t=9", 1), false},
		{"nothing", "-", false},
	} {
		judged, ok := quiz.Judge([]play.Answered{{Question: question.ID, Text: row.text}})
		if !ok || judged.Right != row.right {
			t.Errorf("%s: %q is judged right=%v, want %v", row.reason, row.text, judged.Right, row.right)
		}
		expected := strings.NewReplacer("[", "", "]", "").Replace(bracketed(judged.Lines[0].Expected))
		if len(judged.Because) == 0 || expected != right {
			t.Errorf("%s: the right answer is given as %q for %q", row.reason, expected, right)
		}
	}
	if _, ok := quiz.Judge([]play.Answered{{Question: "no number", Text: right}}); ok {
		t.Error("Judge accepted an unknown question ID")
	}
}

func TestASeedDecidesWhichQuestionsAreAsked(t *testing.T) {
	exercise := isr.Exercise()
	track := &exercise.Track
	ids := func(seed uint64) (asked []string) {
		quiz := newQuiz(t, &exercise, seed)
		var answers []play.Answered
		for {
			question, more := quiz.Next(answers)
			if !more {
				return asked
			}
			asked = append(asked, question.ID)
			answers = append(answers, play.Answered{Question: question.ID, Text: answerAs(t, track, question)})
		}
	}
	if !slices.Equal(ids(1), ids(1)) {
		t.Error("the same seed produced different questions")
	}
}

func TestFirstQuestionIsShortAndDoesNotRevealTheAnswer(t *testing.T) {
	for _, track := range tracks.Exercises() {
		quiz := quizOf(t, &track, 1)
		first, _ := quiz.Next(nil)
		text := strings.Join(first.Trace, "\n")
		if strings.Count(text, "t=") > 6 || regexp.MustCompile(`\d{5}`).MatchString(text) {
			t.Errorf("%s: the first question is long or has large numbers:\n%s", track.ID, text)
		}
		// The handout lists these three answers to a FETCH, and the question must not say which one applies.
		for _, form := range []string{"t=… FETCH … OK HW=…", "t=… FETCH … DIVERGING EPOCH=… END=…", "t=… FETCH … …"} {
			if track.ID == "kafka" && !slices.Contains(strings.Split(first.Example, "\n"), form) {
				t.Errorf("the forms lack %q:\n%s", form, first.Example)
			}
		}
	}
}

// An instructor may have handed out a seed, and a tab stores its answers by the ids of their questions. The wanted ids
// are those that the site of release 217f67d9 asks for the same answers.
func TestASeedKeepsItsQuestionsBetweenReleases(t *testing.T) {
	exercise := failover.Exercise()
	quiz := quizOf(t, &exercise, 1)
	wrongFields := map[int]string{2: "HW=", 5: "EPOCH="}
	var answers []play.Answered
	var ids []string
	for question, more := quiz.Next(nil); more; question, more = quiz.Next(answers) {
		ids = append(ids, question.ID)
		answer := answerAs(t, &exercise.Track, question)
		if label := wrongFields[len(ids)]; label != "" {
			answer = strings.Replace(answer, label, label+"9", 1)
		}
		answers = append(answers, play.Answered{Question: question.ID, Text: answer})
	}
	if got, want := strings.Join(ids, " "), "205 398 401 218 435 422 209 42 152 328"; got != want {
		t.Errorf("the questions are %s, want %s", got, want)
	}
}
