package play

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"

	"isrgrade/cases"
)

// Desk is the playground's server: it answers the page's JSON requests. It is not safe for
// concurrent use.
type Desk struct {
	tracks  []cases.Track
	quizzes map[string]*Quiz // by track and seed
}

// NewDesk returns a Desk for these tracks.
func NewDesk(tracks []cases.Track) *Desk {
	return &Desk{tracks: tracks, quizzes: map[string]*Quiz{}}
}

// request is a message from the page. Op determines which other fields are used.
type request struct {
	Op       string      `json:"op"` // "track", "play", "differ", "buttons", "quiz", "judge"
	Track    string      `json:"track"`
	Trace    string      `json:"trace"`
	Mistakes []string    `json:"mistakes"`
	From     int         `json:"from"`   // how many steps of the trace the page has already
	Time     json.Number `json:"time"`   // ms; the page sends a string, because its numbers are not exact beyond 2^53
	Number   json.Number `json:"number"` // for the buttons that take a number
	Seed     uint64      `json:"seed"`
	Traces   []string    `json:"traces"` // the traces from which a quiz takes its questions
	Answers  []Answered  `json:"answers"`
}

// quizResponse is the response to a "quiz" request. It holds either the next question or the
// final result.
type quizResponse struct {
	Question *Question `json:"question"` // nil once the quiz is over
	Summary  *Summary  `json:"summary"`  // nil until the quiz is over
	Of       int       `json:"of"`       // the number of questions
}

// Answer returns the JSON response to a JSON request. An invalid request gets the
// response {"problem": "..."}.
func (d *Desk) Answer(text []byte) []byte {
	var req request
	answer, err := any(nil), json.Unmarshal(text, &req)
	if err == nil {
		answer, err = d.answer(&req)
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

func (d *Desk) answer(req *request) (any, error) {
	track, err := d.findTrack(req.Track)
	if err != nil {
		return nil, err
	}
	switch req.Op {
	case "track":
		return describeTrack(track)
	case "play":
		return playFrom(track, req.Trace, req.Mistakes, req.From), nil
	case "differ":
		return differingExample(track, req.Mistakes)
	case "buttons":
		time, err := cmp.Or(req.Time, "0").Int64()
		if err != nil {
			return nil, fmt.Errorf("the time %s is not a whole number of at most %d", req.Time, int64(math.MaxInt64))
		}
		return Buttons(track, req.Trace, time, cmp.Or(req.Number, "1").String()), nil
	case "quiz", "judge":
		quiz, err := d.quiz(track, req)
		if err != nil {
			return nil, err
		}
		return quiz.reply(req)
	default:
		return nil, fmt.Errorf("unknown operation %q", req.Op)
	}
}

func (d *Desk) findTrack(id string) (*cases.Track, error) {
	for i := range d.tracks {
		if d.tracks[i].ID == id {
			return &d.tracks[i], nil
		}
	}
	return nil, fmt.Errorf("unknown track %q", id)
}

// quiz returns the quiz for a track and seed. Quizzes are cached, because the page sends two
// requests for each question.
func (d *Desk) quiz(track *cases.Track, req *request) (*Quiz, error) {
	key := fmt.Sprint(track.ID, " ", req.Seed)
	if quiz := d.quizzes[key]; quiz != nil {
		return quiz, nil
	}
	var traces []*cases.Trace
	for i, text := range req.Traces {
		trace, err := track.Parse(fmt.Sprintf("trace %d", i+1), []byte(text))
		if err != nil {
			return nil, err
		}
		traces = append(traces, trace)
	}
	d.quizzes[key] = NewQuiz(track, traces, req.Seed)
	return d.quizzes[key], nil
}

// reply serves a "quiz" request, for the next question, or a "judge" request, for the verdict on an answer.
func (q *Quiz) reply(req *request) (any, error) {
	if req.Op == "quiz" {
		response := quizResponse{Of: min(Questions, len(q.items))} // fewer than Questions if the traces yield too few
		if next, more := q.Next(req.Answers); more {
			response.Question = &next
		} else {
			summary := q.Summarize(req.Answers)
			response.Summary = &summary
		}
		return response, nil
	}
	judged, ok := q.Judge(req.Answers)
	if !ok {
		return nil, fmt.Errorf("the answer does not belong to a question in this quiz")
	}
	return judged, nil
}
