package play

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"isrgrade/cases"
)

// Desk serves the playground's requests. It is not safe for concurrent use.
type Desk struct {
	tracks  []cases.Track
	quizzes map[string]*Quiz // by track and seed
}

// NewDesk returns a desk for these tracks.
func NewDesk(tracks []cases.Track) *Desk {
	return &Desk{tracks: tracks, quizzes: map[string]*Quiz{}}
}

// question is a request from the page. Op determines which other fields are used.
type question struct {
	Op       string     `json:"op"` // "track", "play", "buttons", "quiz", "judge"
	Track    string     `json:"track"`
	Trace    string     `json:"trace"`
	Mistakes []string   `json:"mistakes"`
	Time     int64      `json:"time"` // ms
	Seed     uint64     `json:"seed"`
	Traces   []string   `json:"traces"` // the traces from which a quiz takes its questions
	Answers  []Answered `json:"answers"`
}

// About describes a track to the page.
type About struct {
	ID       string    `json:"id"`
	Title    string    `json:"title"`
	Mistakes []Listed  `json:"mistakes"`
	Scenes   []Opening `json:"scenes"`
}

// Listed is an entry in the page's list of mistakes.
type Listed struct {
	Named
	Topic string `json:"topic"`
}

// Opening is an example trace that the user can load into the playground, with its description.
type Opening struct {
	Title string   `json:"title"`
	Words []string `json:"words"`
	Trace string   `json:"trace"`
	// Step is the number of commands to play at first. It is 1 if no button may begin a trace.
	Step int `json:"step"`
}

// The type asked is the response to a "quiz" request. It holds either the next question or the
// final result.
type asked struct {
	Question *Question `json:"question"` // nil once the quiz is over
	Summary  *Summary  `json:"summary"`  // nil until the quiz is over
	Of       int       `json:"of"`
}

// Answer returns the JSON response to a JSON request. An invalid request gets the
// response {"problem": "..."}.
func (d *Desk) Answer(text []byte) []byte {
	var q question
	answer, err := any(nil), json.Unmarshal(text, &q)
	if err == nil {
		answer, err = d.answer(&q)
	}
	if err != nil {
		answer = map[string]string{"problem": err.Error()}
	}
	encoded, err := json.Marshal(answer)
	if err != nil {
		return []byte(`{"problem": "the answer cannot be written as JSON"}`)
	}
	return encoded
}

func (d *Desk) answer(q *question) (any, error) {
	track, err := d.find(q.Track)
	if err != nil {
		return nil, err
	}
	switch q.Op {
	case "track":
		return about(track)
	case "play":
		return Play(track, q.Trace, q.Mistakes), nil
	case "buttons":
		return Buttons(track, q.Trace, q.Time), nil
	case "quiz", "judge":
		quiz, err := d.quiz(track, q)
		if err != nil {
			return nil, err
		}
		return quiz.reply(q)
	default:
		return nil, fmt.Errorf("unknown operation %q", q.Op)
	}
}

func (d *Desk) find(id string) (*cases.Track, error) {
	for i := range d.tracks {
		if d.tracks[i].ID == id {
			return &d.tracks[i], nil
		}
	}
	return nil, fmt.Errorf("unknown track %q", id)
}

// quiz returns the quiz for a track and seed. Quizzes are cached, because the page sends two
// requests for each question.
func (d *Desk) quiz(track *cases.Track, q *question) (*Quiz, error) {
	key := fmt.Sprint(track.ID, " ", q.Seed)
	if known := d.quizzes[key]; known != nil {
		return known, nil
	}
	var traces []*cases.Trace
	for i, text := range q.Traces {
		trace, err := track.Parse(fmt.Sprintf("trace %d", i+1), []byte(text))
		if err != nil {
			return nil, err
		}
		traces = append(traces, trace)
	}
	d.quizzes[key] = NewQuiz(track, traces, q.Seed)
	return d.quizzes[key], nil
}

func (q *Quiz) reply(to *question) (any, error) {
	if to.Op == "quiz" {
		state := asked{Of: min(Questions, len(q.asks))}
		if next, more := q.Next(to.Answers); more {
			state.Question = &next
		} else {
			sum := q.Summarize(to.Answers)
			state.Summary = &sum
		}
		return state, nil
	}
	judged, ok := q.Judge(to.Answers)
	if !ok {
		return nil, fmt.Errorf("the answer does not belong to a question in this quiz")
	}
	return judged, nil
}

func about(track *cases.Track) (About, error) {
	a := About{ID: track.ID, Title: track.Title, Mistakes: []Listed{}, Scenes: []Opening{}}
	for _, words := range track.Catalogue {
		a.Mistakes = append(a.Mistakes, Listed{Named{words.ID, words.Title}, words.Topic})
	}
	built, err := track.BuiltIn()
	if err != nil {
		return About{}, err
	}
	for _, name := range track.Scenes {
		for _, one := range built {
			if one.Name == name {
				a.Scenes = append(a.Scenes, opening(track, one.Trace))
			}
		}
	}
	return a, nil
}

// opening converts a hand-written case to an example for the page. It removes the expected replies,
// because the playground computes them when it plays the trace.
func opening(track *cases.Track, trace *cases.Trace) Opening {
	bare := *trace
	bare.Intro = nil
	bare.Trailing = nil
	bare.Steps = append([]cases.Step(nil), trace.Steps...)
	for i := range bare.Steps {
		bare.Steps[i].Replies = nil
	}
	scene := Opening{Title: trace.Title(), Words: trimmed(trace.Intro), Trace: bare.String()}
	groups := Buttons(track, strings.Join(trace.Header(), "\n"), trace.Steps[0].Command.Time)
	if !slices.ContainsFunc(groups, func(group Group) bool { return len(group.Buttons) > 0 }) {
		scene.Step = 1
	}
	return scene
}
