package play_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/cases/play"
	"isrgrade/cases/produce"
	"isrgrade/cases/tracks"
	"isrgrade/reference"
)

// asked is a question with its right answer, and the answer of each named mistake.
type asked struct {
	right    string
	mistakes []string
}

func answersTo(t *testing.T, track *cases.Track, question play.Question) asked {
	a := asked{right: answerAs(t, track, question)}
	for _, mistake := range track.Names() {
		mutations, err := track.ParseMutations(mistake.ID)
		if err != nil {
			t.Fatal(err)
		}
		a.mistakes = append(a.mistakes, answerAs(t, track, question, mutations...))
	}
	return a
}

// questionsOf returns the questions that the quiz asks of two programs with different mistakes.
func questionsOf(t *testing.T, track *cases.Track, quiz *play.Quiz) (ids []string, known map[string]asked) {
	known = map[string]asked{}
	for _, entry := range []int{0, len(track.Catalogue) - 1} {
		var answers []play.Answered
		for question, more := quiz.Next(nil); more; question, more = quiz.Next(answers) {
			ids = append(ids, question.ID)
			known[question.ID] = answersTo(t, track, question)
			answers = append(answers, play.Answered{Question: question.ID, Text: known[question.ID].mistakes[entry]})
		}
	}
	return ids, known
}

// randomAnswer returns the right answer, that of a mistake, or one that no mistake gives.
func randomAnswer(t *rapid.T, a asked, favorite int) string {
	words := strings.Split(a.right, " ")
	words[rapid.IntRange(0, len(words)-1).Draw(t, "word")] += "77"
	return rapid.SampledFrom([]string{
		a.right, a.mistakes[favorite], rapid.SampledFrom(a.mistakes).Draw(t, "mistake"),
		strings.Join(words, " "), a.right + "\n" + a.right, "", "no idea",
	}).Draw(t, "answer")
}

var list = regexp.MustCompile(`\b(ISR|ELR)=\S+`)

// isSame compares two answers without regard to the order of the brokers, as the handouts say.
func isSame(a, b string) bool {
	sorted := func(field string) string { return strings.Join(slices.Sorted(strings.SplitSeq(field[4:], ",")), ",") }
	return a == b || list.ReplaceAllStringFunc(a, sorted) == list.ReplaceAllStringFunc(b, sorted)
}

func TestTheSummaryIsTrueForAnyAnswers(t *testing.T) {
	for _, exercise := range tracks.Exercises() {
		track, quiz := &exercise.Track, quizOf(t, &exercise, 1)
		checkTopicsByField(t, track)
		questions, known := questionsOf(t, track, quiz)
		rapid.Check(t, func(r *rapid.T) {
			favorite := rapid.IntRange(0, len(track.Names())-1).Draw(r, "favorite")
			var answers []play.Answered
			for _, id := range rapid.SliceOfN(rapid.SampledFrom(questions), 1, play.Questions).Draw(r, "questions") {
				answers = append(answers, play.Answered{Question: id, Text: randomAnswer(r, known[id], favorite)})
			}
			checkTopics(r, track, known, answers, quiz.Summarize(answers))
			checkNamed(r, track, known, answers, quiz)
		})
	}
}

func checkTopicsByField(t *testing.T, track *cases.Track) {
	for label, topics := range track.TopicsByField {
		for _, topic := range topics {
			if !slices.ContainsFunc(track.Catalogue, func(m reference.Metadata) bool { return m.Topic == topic }) {
				t.Errorf("%s: the topic %q of %s is not in the catalogue", track.ID, topic, label)
			}
		}
	}
}

func checkTopics(t *rapid.T, track *cases.Track, known map[string]asked, answers []play.Answered, got play.Summary) {
	right, wasAsked := 0, map[string]bool{}
	for _, given := range answers {
		a := known[given.Question]
		isRight := isSame(given.Text, a.right)
		if isRight {
			right++
		}
		for entry, mistake := range track.Names() {
			if isSame(a.mistakes[entry], a.right) {
				continue
			}
			wasAsked[mistake.Topic] = true
			if slices.Contains(got.Unasked, mistake.Topic) || !isRight && slices.Contains(got.Known, mistake.Topic) {
				t.Fatalf("%s: %q for %q is about %s, but got %+v", track.ID, given.Text, a.right, mistake.Topic, got)
			}
		}
	}
	if got.Right != right || (len(got.Review) > 0) != (right < len(answers)) {
		t.Fatalf("%s: %d answers are right, but got %+v", track.ID, right, got)
	}
	if slices.ContainsFunc(got.Known, func(topic string) bool { return !wasAsked[topic] }) {
		t.Fatalf("%s: a topic that was not asked is known: %+v", track.ID, got)
	}
}

// checkNamed checks that a wrong last answer names exactly the mistakes that give all answers, and has a topic to
// review even by itself.
func checkNamed(t *rapid.T, track *cases.Track, known map[string]asked, answers []play.Answered, quiz *play.Quiz) {
	judged, _ := quiz.Judge(answers)
	if judged.Right {
		return
	}
	if len(quiz.Summarize(answers[len(answers)-1:]).Review) == 0 {
		t.Fatalf("%s: the last answer gives nothing to review", track.ID)
	}
	var want []play.Named
	for entry, mistake := range track.Names() {
		differs := func(given play.Answered) bool { return !isSame(given.Text, known[given.Question].mistakes[entry]) }
		if !slices.ContainsFunc(answers, differs) {
			want = append(want, play.Named{ID: mistake.ID, Title: mistake.Title})
		}
	}
	if summary := quiz.Summarize(answers); !slices.Equal(judged.Mistakes, want) || !slices.Equal(summary.Named, want) {
		t.Fatalf("%s: the verdict names %v and the summary %v, want %v", track.ID, judged.Mistakes, summary.Named, want)
	}
}

func TestAWrongValueThatNoMistakePrintsHasTheTopicOfItsField(t *testing.T) {
	exercise := isr.Exercise()
	quiz := quizOf(t, &exercise, 1)
	for label, topic := range map[string]string{
		"HW=": "High watermark", "ISR=": "Shrink", "LEO=": "Log and offsets", "WRITES=": "Start and minimum ISR",
	} {
		var answers []play.Answered
		for question, more := quiz.Next(nil); more; question, more = quiz.Next(answers) {
			right := answerAs(t, &exercise.Track, question)
			wrong := play.Answered{Question: question.ID, Text: strings.Replace(right, label, label+"77", 1)}
			if review := quiz.Summarize([]play.Answered{wrong}).Review; !slices.Contains(review, topic) {
				t.Errorf("%q for %q leaves %q to review, want %s among them", wrong.Text, right, review, topic)
			}
			answers = append(answers, play.Answered{Question: question.ID, Text: right})
		}
	}
}

func TestAMistakeThatExplainsAllAnswersLeavesOnlyItsTopicToReview(t *testing.T) {
	exercise := isr.Exercise()
	track := &exercise.Track
	summary := takeQuiz(t, track, quizOf(t, &exercise, 1), reference.Mutation{Entry: track.Find("shrink-at-limit")})
	if !slices.Equal(summary.Review, []string{"Shrink"}) {
		t.Errorf("the summary is %+v", summary)
	}
}

func TestAWrongOffsetForAConsumerHasTheTopicOfConsumers(t *testing.T) {
	track := produce.Track()
	trace, err := track.Parse("test", []byte("LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\n"+
		"t=0 PRODUCE 1 acks 1 records 2 timeout 100\nt=1 CONSUME 2 offset 0 min 1 wait 0\n"))
	if err != nil {
		t.Fatal(err)
	}
	quiz := play.NewQuiz(&track, []*cases.Trace{trace}, 1)
	var answers []play.Answered
	for question, more := quiz.Next(nil); more; question, more = quiz.Next(answers) {
		right := answerAs(t, &track, question)
		wrong := play.Answered{Question: question.ID, Text: strings.Replace(right, "OFFSET=", "OFFSET=77", 1)}
		review, isConsumer := quiz.Summarize([]play.Answered{wrong}).Review, strings.Contains(right, "CONSUME")
		if slices.Contains(review, "Consumers") != isConsumer || slices.Contains(review, "Answers") == isConsumer {
			t.Errorf("%q leaves %q to review", wrong.Text, review)
		}
		answers = append(answers, wrong)
	}
	if len(answers) != 2 {
		t.Errorf("the quiz has %d questions, want one for each command", len(answers))
	}
}

func TestAnAnswerMayBeWrittenAsInTheHandout(t *testing.T) {
	exercise := isr.Exercise()
	quiz := quizOf(t, &exercise, 1)
	question, _ := quiz.Next(nil)
	for _, prefix := range []string{"> ", " >"} {
		answer := play.Answered{Question: question.ID, Text: prefix + answerAs(t, &exercise.Track, question)}
		if judged, _ := quiz.Judge([]play.Answered{answer}); !judged.Right {
			t.Errorf("%q is wrong", answer.Text)
		}
	}
}
