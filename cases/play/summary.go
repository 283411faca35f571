package play

import (
	"slices"
	"strings"

	"isrgrade/internal/lists"
)

// Summary is the result of a whole quiz.
type Summary struct {
	Right int `json:"right"` // the number of correct answers
	Of    int `json:"of"`    // the number of answers
	// Reordered is the number of answers that had the right lines in the wrong order.
	Reordered int `json:"reordered"`
	// Named lists the mistakes with which a program would have given exactly the user's answers. It
	// is empty if all answers are right.
	Named []Named `json:"named"`
	// Each topic of the catalogue is in one of the next four lists. A question is about a topic if a mistake of that
	// topic changes its answer, so most questions are about several. After an answer in the wrong order,
	// Review ends with the rule of order.
	Review  []string `json:"review"`  // a wrong answer points to the topic
	Unclear []string `json:"unclear"` // an answer about the topic was wrong, but points to another one
	Known   []string `json:"known"`   // all answers about the topic were right
	Unasked []string `json:"unasked"` // no question was about the topic
}

// Summarize returns the score, the mistakes that explain the answers, and the result by topic.
func (q *Quiz) Summarize(answers []Answered) Summary {
	all := q.responses(answers)
	matching := q.matchingMistakes(all)
	summary := Summary{Of: len(answers), Named: q.nameMistakes(matching)}
	var asked, missed, review []string
	for _, given := range all {
		about := q.topicsWhere(func(entry int) bool { return given.mistakeAnswers[entry] != given.correctAnswer })
		asked = append(asked, about...)
		if given.text == given.correctAnswer {
			summary.Right++
			continue
		}
		if given.isReordered() { // all values are right, so only a mistake of order points to a topic
			summary.Reordered++
			missed = append(missed, about...)
			review = append(review, q.topicsThatPrint(given)...)
			continue
		}
		missed = slices.Concat(missed, about, q.topicsOfWrongFields(given))
		review = append(review, q.topicsToReview(given, about)...)
	}
	if len(matching) > 0 {
		review = q.topicsWhere(func(entry int) bool { return slices.Contains(matching, entry) })
	}
	for _, topic := range q.topicsWhere(func(int) bool { return true }) {
		switch {
		case slices.Contains(review, topic):
			summary.Review = append(summary.Review, topic)
		case slices.Contains(missed, topic):
			summary.Unclear = append(summary.Unclear, topic)
		case slices.Contains(asked, topic):
			summary.Known = append(summary.Known, topic)
		default:
			summary.Unasked = append(summary.Unasked, topic)
		}
	}
	if summary.Reordered > 0 {
		summary.Review = append(summary.Review, orderRule(q.track.Model))
	}
	return summary
}

// topicsWhere returns the topics of those of q.mistakes for which keep reports true, each once.
func (q *Quiz) topicsWhere(keep func(entry int) bool) []string {
	var topics []string
	for entry := range q.mistakes {
		if keep(entry) {
			topics = lists.AppendNew(topics, q.mistakes[entry].Topic)
		}
	}
	return topics
}

// topicsToReview returns the topics that a wrong answer points to: those of its wrong fields, and of the mistakes that
// print it. If there are none, as for an extra line, it returns all topics that the question is about.
func (q *Quiz) topicsToReview(given response, about []string) []string {
	topics := append(q.topicsThatPrint(given), q.topicsOfWrongFields(given)...)
	if len(topics) == 0 {
		return about
	}
	return topics
}

// topicsThatPrint returns the topics of the mistakes with which a program gives an answer.
func (q *Quiz) topicsThatPrint(given response) []string {
	return q.topicsWhere(func(entry int) bool { return given.mistakeAnswers[entry] == given.text })
}

// topicsOfWrongFields returns the topics of each wrong field of an answer, and those of the mistakes that get
// only that field wrong in this question.
func (q *Quiz) topicsOfWrongFields(given response) []string {
	var topics []string
	for _, wrong := range given.wrongFields(given.text) {
		own, found := q.track.TopicsByField[wrong.reply+" "+wrong.label]
		if !found {
			own = q.track.TopicsByField[wrong.label]
		}
		isOnlyWrong := func(entry int) bool {
			return slices.Equal(given.wrongFields(given.mistakeAnswers[entry]), []field{wrong})
		}
		topics = slices.Concat(topics, own, q.topicsWhere(isOnlyWrong))
	}
	return topics
}

// A field is a value in one kind of reply.
type field struct {
	reply string // the label of the reply's first field after the time
	label string // such as "OFFSET"
}

// wrongFields returns the fields that a normalized answer lacks or has another value for. It pairs the lines as the
// verdict does.
func (item *quizItem) wrongFields(answer string) []field {
	if answer == item.correctAnswer {
		return nil
	}
	read := func(text string) [][]word { return item.read(strings.Split(text, "\n")) }
	var fields []field
	for _, line := range compareLines(read(item.correctAnswer), read(answer)) {
		reply := ""
		for _, word := range line.Expected {
			label, _, isField := strings.Cut(word.Text, "=")
			if reply == "" && label != "T" {
				reply = label
			}
			if isField && word.Differs {
				fields = lists.AppendNew(fields, field{reply, label})
			}
		}
	}
	return fields
}
