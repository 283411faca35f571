package play

import (
	"slices"

	"isrgrade/reference"
)

// Judged is the verdict on the user's latest answer in a quiz.
type Judged struct {
	Right    bool     `json:"right"`
	Expected []string `json:"expected"`
	// Mistakes lists the mistakes with which a program would have given all of the user's answers
	// so far. It is empty if the latest answer is right or if more than maxNamed mistakes match.
	Mistakes []Named  `json:"mistakes"`
	Because  []string `json:"because"` // the reasoning for each command
}

// Named identifies a mistake by its id and title.
type Named struct {
	ID    string `json:"id"`
	Title string `json:"title"`
}

// Summary is the result of a whole quiz.
type Summary struct {
	Right int `json:"right"` // the number of correct answers
	Of    int `json:"of"`    // the number of answers
	// Named lists the mistakes with which a program would have given exactly the user's answers. It
	// is empty if all answers are right.
	Named []Named `json:"named"`
	// Each topic of the mistake catalogue appears in one of the next three fields. Sit
	// lists the topics that the user has mastered, Open lists those that the user should
	// review, and Unasked lists those that the quiz did not test.
	Sit     []string `json:"sit"`
	Open    []string `json:"open"`
	Unasked []string `json:"unasked"`
}

// maxNamed is the maximum number of mistakes that a verdict names.
const maxNamed = 3

// Judge returns the verdict on the last of the answers. It returns false if there are no answers or
// if the last one refers to a question that is not in this quiz. To name mistakes, it compares the
// answers with those of candidates: simulated programs that are correct or have one mistake each.
func (q *Quiz) Judge(answers []Answered) (Judged, bool) {
	if len(answers) == 0 {
		return Judged{}, false
	}
	last := answers[len(answers)-1]
	item, known := q.find(last.Question)
	if !known {
		return Judged{}, false
	}
	given := last.normalized()
	judged := Judged{
		Right: given == item.correctAnswer, Expected: orEmpty(item.trace.Expected()[item.step]),
		Mistakes: []Named{}, Because: item.reasoning(q.track.Model),
	}
	if candidates, matches := q.bestCandidates(answers); !judged.Right && matches == len(answers) && len(candidates) <= maxNamed {
		judged.Mistakes = q.nameMistakes(candidates)
	}
	return judged, true
}

// reasoning returns each command of the question, followed by indented lines that explain what a correct program does for
// it.
func (item *quizItem) reasoning(model *reference.Model) []string {
	var lines []string
	simulator := model.NewSimulator()
	simulator.Begin(&item.trace.Config)
	var reply reference.Reply
	for i := range item.step + 1 {
		command := item.trace.Steps[i].Command
		lines = append(lines, item.trace.Text(i))
		for _, because := range simulator.Explain(&command) {
			lines = append(lines, "  "+because)
		}
		simulator.Step(&command, &reply)
	}
	return lines
}

// nameMistakes names the mistake of each candidate, which is an index into the catalogue or correctProgram.
func (q *Quiz) nameMistakes(candidates []int) []Named {
	all := []Named{}
	for _, candidate := range candidates {
		if candidate != correctProgram {
			mistake := &q.track.Catalogue[candidate]
			all = append(all, Named{mistake.ID, mistake.Title})
		}
	}
	return all
}

// Summarize returns the score, the mistakes that explain the answers, and the result by
// topic.
func (q *Quiz) Summarize(answers []Answered) Summary {
	summary := Summary{Of: len(answers), Named: []Named{}, Sit: []string{}, Open: []string{}, Unasked: []string{}}
	mastered, toReview := map[string]bool{}, map[string]bool{}
	for _, given := range answers {
		item, known := q.find(given.Question)
		if !known {
			continue
		}
		text := given.normalized()
		if text == item.correctAnswer {
			summary.Right++
		}
		for entry, mistake := range q.track.Catalogue {
			switch {
			case item.mistakeAnswers[entry] == item.correctAnswer: // the question does not test this mistake
			case text == item.correctAnswer:
				mastered[mistake.Topic] = true
			case text == item.mistakeAnswers[entry]:
				toReview[mistake.Topic] = true
			}
		}
	}
	if best, matches := q.bestCandidates(answers); matches == len(answers) && !slices.Contains(best, correctProgram) {
		summary.Named = q.nameMistakes(best)
		toReview = q.topicsOf(best)
	}
	q.classifyTopics(&summary, mastered, toReview)
	return summary
}

func (q *Quiz) topicsOf(candidates []int) map[string]bool {
	topics := map[string]bool{}
	for _, candidate := range candidates {
		topics[q.track.Catalogue[candidate].Topic] = true
	}
	return topics
}

// classifyTopics adds each topic of the catalogue to summary.Open if the user should review it, to summary.Sit if the user
// has mastered it, and otherwise to summary.Unasked.
func (q *Quiz) classifyTopics(summary *Summary, mastered, toReview map[string]bool) {
	var seen []string
	for _, mistake := range q.track.Catalogue {
		if slices.Contains(seen, mistake.Topic) {
			continue
		}
		seen = append(seen, mistake.Topic)
		switch {
		case toReview[mistake.Topic]:
			summary.Open = append(summary.Open, mistake.Topic)
		case mastered[mistake.Topic]:
			summary.Sit = append(summary.Sit, mistake.Topic)
		default:
			summary.Unasked = append(summary.Unasked, mistake.Topic)
		}
	}
}
