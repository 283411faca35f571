package play

import (
	"cmp"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Questions is the number of questions in a quiz.
const Questions = 10

// Answered is the user's answer to one question.
type Answered struct {
	Question string `json:"question"` // a Question's ID
	Text     string `json:"text"`
}

// Question shows the beginning of a trace. The user must say what a correct program prints for the
// last command shown.
type Question struct {
	ID      string   `json:"id"`
	Trace   []string `json:"trace"`   // header and commands
	Example string   `json:"example"` // a template for each kind of reply line
}

// Quiz asks the user to predict what a correct program prints. For each possible question it holds
// the correct answer, and the answer that a program would give with each of the track's named mistakes.
type Quiz struct {
	track    *cases.Track
	mistakes []quizMistake
	items    []quizItem
	order    []int // the indices into items, shuffled according to the seed
}

// quizMistake is a named mistake with the mutations that simulate it.
type quizMistake struct {
	reference.Metadata
	mutations []reference.Mutation
}

// quizItem is a possible question, with the correct answer and the answer that each mistake leads to.
type quizItem struct {
	trace          *cases.Trace
	step           int  // the index of the command whose reply is asked for
	hasLargeNumber bool // whether the question has a number of five or more digits
	correctAnswer  string
	// mistakeAnswers[i] is the answer of a program that has Quiz.mistakes[i].
	mistakeAnswers []string
}

// maxQuestionCommands is the maximum number of commands in a question.
const maxQuestionCommands = 20

// NewQuiz returns a quiz about the traces. The seed breaks ties between equally good
// questions.
func NewQuiz(track *cases.Track, traces []*cases.Trace, seed uint64) *Quiz {
	q := &Quiz{track: track}
	for _, mistake := range track.Names() {
		q.mistakes = append(q.mistakes, quizMistake{mistake, []reference.Mutation{{Entry: track.EntryOf(mistake.ID)}}})
	}
	for _, trace := range traces {
		q.addTrace(trace)
	}
	q.order = rand.New(rand.NewPCG(seed, 0)).Perm(len(q.items))
	return q
}

// addTrace adds a question for each of the first maxQuestionCommands commands of the trace. It skips a
// command if the correct program prints nothing for it, or if no mistake changes the reply.
func (q *Quiz) addTrace(trace *cases.Trace) {
	expected := trace.Expected()
	mistakeReplies := make([][][]string, len(q.mistakes))
	for entry := range mistakeReplies {
		mistakeReplies[entry] = trace.RepliesOf(q.track.NewSimulator(q.mistakes[entry].mutations...))
	}
	for step := range min(len(trace.Steps), maxQuestionCommands) {
		item := quizItem{trace: trace, step: step}
		item.correctAnswer = item.normalize(expected[step])
		exposesMistake := false
		for entry := range mistakeReplies {
			answer := item.correctAnswer
			if reply := mistakeReplies[entry][step]; !slices.Equal(reply, expected[step]) {
				answer = item.normalize(reply)
			}
			exposesMistake = exposesMistake || answer != item.correctAnswer
			item.mistakeAnswers = append(item.mistakeAnswers, answer)
		}
		if exposesMistake && len(expected[step]) > 0 {
			item.hasLargeNumber = slices.ContainsFunc(item.lines(), largeNumber.MatchString)
			q.items = append(q.items, item)
		}
	}
}

// A response is an answer of the user, normalized, together with its question.
type response struct {
	*quizItem
	text  string
	lines [][]word // the answer as it was typed
}

// responses returns those answers that belong to a question of this quiz.
func (q *Quiz) responses(answers []Answered) []response {
	var all []response
	for _, given := range answers {
		if item, ok := q.find(given.Question); ok {
			lines := item.read(strings.Split(given.Text, "\n"))
			all = append(all, response{item, normalText(lines), lines})
		}
	}
	return all
}

// The quiz compares the user's answers with those of simulated programs, called candidates. A
// candidate that has a mistake is identified by the index of that mistake in Quiz.mistakes.
// correctProgram identifies the one candidate that has no mistake.
const correctProgram = -1

// bestCandidates returns the simulated programs (see correctProgram) that agree with the largest number of the user's
// answers. The second result is that number of answers.
func (q *Quiz) bestCandidates(answers []response) (best []int, matches int) {
	for candidate := correctProgram; candidate < len(q.mistakes); candidate++ {
		n := 0
		for _, given := range answers {
			if given.answerOf(candidate) == given.text {
				n++
			}
		}
		if n > matches {
			best, matches = nil, n
		}
		if n == matches {
			best = append(best, candidate)
		}
	}
	return best, matches
}

func (item *quizItem) answerOf(candidate int) string {
	if candidate == correctProgram {
		return item.correctAnswer
	}
	return item.mistakeAnswers[candidate]
}

func (q *Quiz) find(id string) (*quizItem, bool) {
	n, err := strconv.Atoi(id)
	if err != nil || n < 0 || n >= len(q.items) {
		return nil, false
	}
	return &q.items[n], true
}

// Next returns the question to ask next. It prefers a question that is short and that tells apart
// the candidates that best match the user's answers so far. It returns false when the quiz is over.
func (q *Quiz) Next(answers []Answered) (Question, bool) {
	if len(answers) >= Questions || len(answers) >= len(q.items) {
		return Question{}, false
	}
	candidates, _ := q.bestCandidates(q.responses(answers))
	best, bestCost := -1, 0
	for _, i := range q.order {
		if slices.ContainsFunc(answers, func(a Answered) bool { return a.Question == strconv.Itoa(i) }) {
			continue
		}
		if cost := q.items[i].cost(candidates) + q.items[i].penalty(len(answers)); best < 0 || cost < bestCost {
			best, bestCost = i, cost
		}
	}
	return Question{ID: strconv.Itoa(best), Trace: q.items[best].lines(), Example: replyForms(&q.track.Grammar)}, true
}

// commandsPerPair sets how much longer a question may be if it distinguishes more
// candidates. Each ordered pair of candidates that give the same answer adds as much to the question's
// cost as this many extra commands would.
const commandsPerPair = 4

// cost rates a question; lower is better. A question has a low cost if it is short and if few of
// the listed candidates give the same answer to it.
func (item *quizItem) cost(candidates []int) int {
	groups := map[string]int{}
	for _, candidate := range candidates {
		groups[item.answerOf(candidate)]++
	}
	cost := item.step // the number of commands before the one that is asked about
	for _, size := range groups {
		cost += commandsPerPair * size * size
	}
	return cost
}

// These constants make a quiz begin with easy questions. The first question should have at most firstCommands commands, and
// the limit grows by moreCommands with each question. The first easyQuestions questions should have no number of five or
// more digits (see largeNumber).
const firstCommands, moreCommands, easyQuestions = 6, 4, 4

var largeNumber = regexp.MustCompile(`\d{5}`)

// tooHardPenalty is added to the cost of a question that is too hard for its place in the quiz. It exceeds the ordinary cost
// of any question, so such a question is asked only if no easier one is left.
const tooHardPenalty = 1 << 24

// penalty returns tooHardPenalty if the question is too long, or has too large numbers, for a user who has answered the
// given number of questions so far. Otherwise it returns 0.
func (item *quizItem) penalty(answered int) int {
	if item.step >= firstCommands+moreCommands*answered || item.hasLargeNumber && answered < easyQuestions {
		return tooHardPenalty
	}
	return 0
}

// lines returns the header and the commands of the question.
func (item *quizItem) lines() []string {
	lines := item.trace.Header()
	for step := range item.step + 1 {
		lines = append(lines, item.trace.Text(step))
	}
	return lines
}

// replyForms returns every kind of reply line, with dots for its values. Showing only the kind that a
// question needs would give away part of the answer.
func replyForms(grammar *reference.Grammar) string {
	var forms []string
	for _, shape := range grammar.Replies {
		var form strings.Builder
		form.WriteString("t=…")
		for _, field := range shape.Fields {
			separator := cmp.Or(field.Joint, " ")
			form.WriteString(separator + field.Label)
			if field.Kind != reference.Keyword && field.Label != "" {
				form.WriteString("=")
			}
			if field.Kind != reference.Keyword {
				form.WriteString("…")
			}
		}
		if !slices.Contains(forms, form.String()) {
			forms = append(forms, form.String())
		}
	}
	return strings.Join(forms, "\n")
}
