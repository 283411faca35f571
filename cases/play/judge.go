package play

import (
	"slices"
	"strings"

	"isrgrade/reference"
)

// Judged is the verdict on the user's latest answer in a quiz.
type Judged struct {
	Right    bool     `json:"right"`
	Expected []string `json:"expected"`
	// Mistakes lists the mistakes with which a program would have given all of the user's answers
	// so far. It is empty if the latest answer is right or if more than maxNamed mistakes match.
	Mistakes []Named  `json:"mistakes"`
	Because  []string `json:"because"`
}

// Named identifies a mistake by its id and title.
type Named struct {
	ID    string `json:"id"`
	Title string `json:"title"`
}

// Summary is the result of a whole quiz.
type Summary struct {
	Right int `json:"right"`
	Of    int `json:"of"`
	// Named lists the mistakes with which a program would have given exactly the user's answers. It
	// is empty if all answers are right.
	Named []Named `json:"named"`
	// Each topic of the mistake catalogue appears in one of the next three fields. Summary.Sit
	// lists the topics that the user has mastered, Summary.Open lists those that the user should
	// review, and Summary.Unasked lists those that the quiz did not test.
	Sit     []string `json:"sit"`
	Open    []string `json:"open"`
	Unasked []string `json:"unasked"`
}

// maxNamed is the maximum number of mistakes that a verdict names.
const maxNamed = 3

// Judge returns the verdict on the last of the answers. It returns false if there are no answers or
// if the last one refers to a question that is not in this quiz.
func (q *Quiz) Judge(answers []Answered) (Judged, bool) {
	if len(answers) == 0 {
		return Judged{}, false
	}
	last := answers[len(answers)-1]
	one, known := q.find(last.Question)
	if !known {
		return Judged{}, false
	}
	given := plain(strings.Split(last.Text, "\n"))
	judged := Judged{
		Right: given == one.right, Expected: orEmpty(one.trace.Expected()[one.step]),
		Mistakes: []Named{}, Because: one.reasoning(q.track.Model),
	}
	if open, agree := q.candidates(answers); !judged.Right && agree == len(answers) && len(open) <= maxNamed {
		judged.Mistakes = q.named(open)
	}
	return judged, true
}

// reasoning explains every command of the question.
func (a *ask) reasoning(model *reference.Model) []string {
	var lines []string
	player := model.NewPlayer()
	player.Begin(&a.trace.Config)
	var reply reference.Reply
	for i := range a.step + 1 {
		command := a.trace.Steps[i].Command
		lines = append(lines, a.trace.Text(i))
		for _, because := range player.Explain(&command) {
			lines = append(lines, "  "+because)
		}
		player.Step(&command, &reply)
	}
	return lines
}

func (q *Quiz) named(candidates []int) []Named {
	all := []Named{}
	for _, candidate := range candidates {
		if candidate != rightProgram {
			words := &q.track.Catalogue[candidate]
			all = append(all, Named{words.ID, words.Title})
		}
	}
	return all
}

// Summarize returns the score, the mistakes that explain the answers, and the result by
// topic.
func (q *Quiz) Summarize(answers []Answered) Summary {
	sum := Summary{Of: len(answers), Named: []Named{}, Sit: []string{}, Open: []string{}, Unasked: []string{}}
	mastered, open := map[string]bool{}, map[string]bool{}
	for _, given := range answers {
		one, known := q.find(given.Question)
		if !known {
			continue
		}
		text := plain(strings.Split(given.Text, "\n"))
		if text == one.right {
			sum.Right++
		}
		for entry, words := range q.track.Catalogue {
			switch {
			case one.wrong[entry] == one.right:
			case text == one.right:
				mastered[words.Topic] = true
			case text == one.wrong[entry]:
				open[words.Topic] = true
			}
		}
	}
	if best, agree := q.candidates(answers); agree == len(answers) && !slices.Contains(best, rightProgram) {
		sum.Named = q.named(best)
		open = q.topicsOf(best)
	}
	q.sortTopics(&sum, mastered, open)
	return sum
}

func (q *Quiz) topicsOf(candidates []int) map[string]bool {
	topics := map[string]bool{}
	for _, candidate := range candidates {
		topics[q.track.Catalogue[candidate].Topic] = true
	}
	return topics
}

func (q *Quiz) sortTopics(sum *Summary, mastered, open map[string]bool) {
	var seen []string
	for _, words := range q.track.Catalogue {
		if slices.Contains(seen, words.Topic) {
			continue
		}
		seen = append(seen, words.Topic)
		switch {
		case open[words.Topic]:
			sum.Open = append(sum.Open, words.Topic)
		case mastered[words.Topic]:
			sum.Sit = append(sum.Sit, words.Topic)
		default:
			sum.Unasked = append(sum.Unasked, words.Topic)
		}
	}
}
