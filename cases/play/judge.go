package play

import "isrgrade/reference"

// Judged is the verdict on the user's latest answer in a quiz.
type Judged struct {
	Right bool           `json:"right"`
	Lines []ComparedLine `json:"lines"` // the right answer beside the user's
	// Spaced has the fields in which the user typed a space, such as "ISR= 6". The quiz accepts them.
	Spaced []string `json:"spaced"`
	// Mistakes lists the mistakes with which a program would have given all of the user's answers
	// so far. It is empty if the latest answer is right.
	Mistakes []Named  `json:"mistakes"`
	Because  []string `json:"because"` // the reasoning for each command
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
	judged := Judged{
		Right: last.text == last.correctAnswer, Spaced: spacedFields(last.lines),
		Lines:    compareLines(last.read(last.trace.Expected()[last.step]), last.lines),
		Mistakes: []Named{}, Because: last.reasoning(q.track.Model),
	}
	if !judged.Right {
		judged.Mistakes = q.nameMistakes(q.matchingMistakes(all))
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
