package play

import (
	"slices"
	"strings"

	"isrgrade/reference"
)

// Judged is the verdict on the user's latest answer in a quiz.
type Judged struct {
	Right bool           `json:"right"`
	Lines []ComparedLine `json:"lines"` // the right answer beside the user's
	// Reordered is set if the answer has the right lines in the wrong order. Lines then has only the right answer.
	Reordered bool `json:"reordered"`
	// Spaced has the fields in which the user typed a space, such as "ISR= 6". The quiz accepts them.
	Spaced []string `json:"spaced"`
	// Mistakes lists the mistakes with which a program would have given all of the user's answers
	// so far. It is empty if the latest answer is right.
	Mistakes []Named  `json:"mistakes"`
	Because  []string `json:"because"` // the rule of order if that is wrong, and the reasoning for each command
}

// Named identifies a mistake by its id and title.
type Named struct {
	ID    string `json:"id"`
	Title string `json:"title"`
}

// Judge returns the verdict on the last of the answers. It returns false if there are no answers or
// if one of them refers to a question that is not in this quiz. To name mistakes, it compares the
// answers with those of candidates: simulated programs that are correct or have one mistake each.
func (q *Quiz) Judge(answers []Answered) (Judged, bool) {
	all := q.responses(answers)
	if len(all) == 0 || len(all) < len(answers) {
		return Judged{}, false
	}
	last := all[len(all)-1]
	expected, given := last.read(last.trace.Expected()[last.step]), last.lines
	if last.isReordered() {
		given = expected
	}
	judged := Judged{
		Right: last.text == last.correctAnswer, Reordered: last.isReordered(),
		Lines: compareLines(expected, given), Spaced: spacedFields(last.lines),
		Mistakes: []Named{}, Because: last.reasoning(q.track.Model),
	}
	if judged.Reordered {
		judged.Because = slices.Insert(judged.Because, 0, orderRule(q.track.Model))
	}
	if !judged.Right {
		judged.Mistakes = q.nameMistakes(q.matchingMistakes(all))
	}
	return judged, true
}

func orderRule(model *reference.Model) string {
	return "The order of the lines. " + model.Grammar.Order
}

// isReordered reports whether an answer is wrong only in the order of its lines.
func (r response) isReordered() bool {
	sorted := func(text string) []string { return slices.Sorted(strings.SplitSeq(text, "\n")) }
	return r.text != r.correctAnswer && slices.Equal(sorted(r.text), sorted(r.correctAnswer))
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

// matchingMistakes returns the indices in q.mistakes of the mistakes with which a program gives exactly these
// answers. It returns nil if all answers are right.
func (q *Quiz) matchingMistakes(answers []response) []int {
	best, matches := q.bestCandidates(answers)
	if matches < len(answers) || best[0] == correctProgram {
		return nil
	}
	return best
}

// nameMistakes names the mistakes that have the given indices in q.mistakes.
func (q *Quiz) nameMistakes(entries []int) []Named {
	all := []Named{}
	for _, entry := range entries {
		mistake := &q.mistakes[entry]
		all = append(all, Named{mistake.ID, mistake.Title})
	}
	return all
}
