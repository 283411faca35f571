package class

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// This file defines a complete toy track: a counter that never exceeds TOP, with an alarm.
//
//	ADD n: total = min(TOP, total + n).   ASK: print the total; at TOP also FULL, and start at 0 again.
//	WAIT m: m ms later, before anything else that happens then, an ALARM is printed.
type (
	toyConfig struct{ top int64 }
	toyState  struct{ total, alarm int64 } // alarm: when it rings, ms, or reference.Missing
	toyRules  struct {
		Add  func(c *toyConfig, total, n int64) int64
		Due  func(alarm, t int64) bool
		Full func(c *toyConfig, total int64) bool
	}
)

const toyAdd, toyWait, toyAsk = 0, 1, 2

func toyGrammar() reference.Grammar {
	return reference.Grammar{
		Header: []reference.HeaderLine{
			{Name: "TOP", Args: []reference.Arg{{Kind: reference.Count, Min: 1}}, Example: "TOP 3"},
		},
		Verbs: []reference.Verb{
			{Name: "ADD", Args: []reference.Arg{{Kind: reference.Count, Min: 1}}, Speaks: true, Example: "t=0 ADD 2"},
			{
				Name: "WAIT", Args: []reference.Arg{{Kind: reference.Millis, Min: 1}}, Speaks: true,
				Example: "t=1 WAIT 5",
			},
			{Name: "ASK", Speaks: true, Example: "t=9 ASK"},
		},
		Replies: []reference.Shape{
			{Name: "total", Fields: []reference.Arg{{Label: "TOTAL", Kind: reference.Count}}, Example: "t=9 TOTAL=2"},
			{Name: "full", Fields: []reference.Arg{{Label: "FULL", Kind: reference.Keyword}}, Example: "t=9 FULL"},
			{Name: "alarm", Fields: []reference.Arg{{Label: "ALARM", Kind: reference.Keyword}, {Label: "TOTAL", Kind: reference.Count}}, Example: "t=6 ALARM TOTAL=2"},
		},
	}
}

func toyMachine() reference.Machine[toyConfig, toyState, toyRules] {
	return reference.Machine[toyConfig, toyState, toyRules]{
		Read: func(config *reference.Config) toyConfig { return toyConfig{config.Numbers[0]} },
		Right: func() toyRules {
			return toyRules{
				Add:  func(c *toyConfig, total, n int64) int64 { return min(c.top, total+n) },
				Due:  func(alarm, t int64) bool { return alarm <= t },
				Full: func(c *toyConfig, total int64) bool { return total == c.top },
			}
		},
		Begin: func(*toyConfig, *toyRules) toyState { return toyState{alarm: reference.Missing} },
		Step:  toyStep,
		Clone: func(s *toyState) toyState { return *s },
		Fields: func(*toyConfig) []reference.Field {
			return []reference.Field{{Name: "TOTAL", Kind: reference.FieldOffset, Base: 4}, {Name: "alarm", Kind: reference.FieldDeadline, Base: 4}}
		},
		Row: func(_ *toyConfig, s *toyState, row []int64) ([]int64, bool) {
			return append(row, s.total, s.alarm), true
		},
		SetRow: func(_ *toyConfig, s *toyState, row []int64) { s.total, s.alarm = row[0], row[1] },
		View: func(_ *toyConfig, s *toyState) reference.View {
			return reference.View{Facts: []reference.Fact{{Name: "TOTAL", Value: fmt.Sprint(s.total)}}}
		},
		Notes: func(c *toyConfig, s *toyState, _ *reference.Command) []reference.Note {
			return []reference.Note{reference.Notef("the total is %d", s.total)}
		},
		Invariants: func(c *toyConfig, before, after *toyState, _ *reference.Command) error {
			return brokenIf(after.total < before.total && before.total < c.top || after.total > c.top, "the total falls only at TOP, and never exceeds it")
		},
	}
}

func toyStep(c *toyConfig, s *toyState, rules *toyRules, command *reference.Command, reply *reference.Reply) {
	if s.alarm != reference.Missing && rules.Due(s.alarm, command.Time) {
		reply.Print(2, s.alarm).With(s.total)
		s.alarm = reference.Missing
	}
	switch command.Verb {
	case toyAdd:
		s.total = rules.Add(c, s.total, command.Args[0])
	case toyWait:
		s.alarm = command.Time + command.Args[0]
	default:
		reply.Print(0, command.Time).With(s.total)
		if rules.Full(c, s.total) {
			reply.Print(1, command.Time)
			s.total = 0
		}
	}
}

// toyValidator allows everything: a second WAIT resets the alarm.
type toyValidator struct{}

func (toyValidator) Begin(*reference.Config) *reference.Problem  { return nil }
func (toyValidator) Check(*reference.Command) *reference.Problem { return nil }
func (toyValidator) Take(*reference.Command)                     {}
func (toyValidator) Fields() []reference.Field                   { return nil }
func (toyValidator) Row(row []int64) ([]int64, bool)             { return row, true }
func (toyValidator) SetRow([]int64)                              {}

func toyMistakes() []reference.Mistake[toyRules] {
	words := func(id, stage, rule string) reference.Metadata {
		return reference.Metadata{ID: id, Stage: stage, Replaces: rule}
	}
	return []reference.Mistake[toyRules]{
		{Metadata: words("no-top", "1-count", "Add"), Apply: func(r *toyRules) {
			r.Add = func(_ *toyConfig, total, n int64) int64 { return total + n }
		}},
		{Metadata: words("adds-one", "1-count", "Add"), Apply: func(r *toyRules) {
			r.Add = func(c *toyConfig, total, _ int64) int64 { return min(c.top, total+1) }
		}},
		{Metadata: words("late-alarm", "2-wait", "Due"), Apply: func(r *toyRules) {
			r.Due = func(alarm, t int64) bool { return alarm < t }
		}},
		{Metadata: words("full-early", "1-count", "Full"), Apply: func(r *toyRules) {
			r.Full = func(c *toyConfig, total int64) bool { return total >= c.top-1 }
		}},
	}
}

func toyMoves(_ reference.Validator, commands []reference.Command) []reference.Command {
	for wait := range int64(3) {
		for _, move := range [][2]int64{{toyAdd, 1}, {toyAdd, 2}, {toyWait, 1}, {toyAsk, 0}} {
			commands = append(commands, reference.Command{Verb: int(move[0]), Time: wait, Args: [reference.MaxArgs]int64{move[1]}})
		}
	}
	return commands
}

func toyWrite(draft *gen.Draft, options gen.Options, _ int) string {
	draft.Begin(reference.Config{Numbers: []int64{3}}, options.Commands)
	for now := int64(0); !draft.Full(); now += int64(draft.Below(3)) {
		command := draft.Pick(toyMoves(nil, nil))
		command.Time = now
		draft.Add(command)
	}
	return "anything"
}

// toy returns the track, with more added to its catalogue of mistakes.
func toy(more ...reference.Mistake[toyRules]) *gen.Exercise {
	config := func(int) reference.Config { return reference.Config{Numbers: []int64{3}} }
	model := reference.NewModel(toyGrammar(), func() reference.Validator { return toyValidator{} }, toyMachine(), append(toyMistakes(), more...))
	return &gen.Exercise{
		ID: "toy", Model: model,
		Stages: []cases.Stage{{ID: "1-count", Weight: 60}, {ID: "2-wait", Weight: 40, Verbs: []string{"WAIT"}}},
		Write:  toyWrite,
		Search: []gen.SearchModel{{Config: config(0), Commands: toyMoves, Oldest: 4}},
		Exam: []gen.ExamModel{{Name: "toy", Config: config(0), Configs: config, Moves: toyMoves(nil, nil)[:4], Waits: []int64{0, 1, 2},
			Anchor: gen.NoAnchor, PerMille: 1000, MaxStates: 100}},
	}
}

// Lengths counted by hand: ADD 2, ADD 2, ASK; ADD 2, ASK; WAIT 1 and anything 1 ms later;
// ADD 2, ASK.
func TestAToyTrackHasShortestTraces(t *testing.T) {
	t.Parallel()
	for entry, want := range []int{3, 2, 2, 2} {
		found, err := gen.Shortest(t.Context(), toy(), reference.Mutation{Entry: entry})
		if err != nil || !found.Exists() || len(found.Trace.Steps) != want {
			t.Errorf("%s: found %v, %v; want %d commands", toyMistakes()[entry].ID, found.Trace, err, want)
		}
	}
}

func TestAToyTrackHasACompleteSuiteAndAnExamThatExposesEveryMistake(t *testing.T) {
	t.Parallel()
	completeSuite(t, toy())
	examExposesAll(t, toy())
}

// Without ASK the total never falls, so a fault that shows only below TOP is rarely exercised.
func TestAnExamThatNeedsTooManyTracesIsRefused(t *testing.T) {
	t.Parallel()
	exercise := toy()
	exercise.Exam[0].Moves = exercise.Exam[0].Moves[:3]
	examIsRefused(t, exercise, "1000 traces")
	exercise.Exam[0].Length = 9
	examIsRefused(t, exercise, "its Opening, does not grow the log")
}

func TestAToyClassIsDiagnosedReducedAndDrawn(t *testing.T) {
	t.Parallel()
	s := newClassroomOf(t, toy(), completeSuite(t, toy()), nil, map[string]string{
		"right.sh": scriptWith(), "two.sh": scriptWith("adds-one", "late-alarm"), "unknown.sh": scriptWith("starts-over")})
	startsOver := reference.Metadata{ID: "starts-over", Replaces: "Add"}
	s.track = &toy(reference.Mistake[toyRules]{Metadata: startsOver, Apply: func(r *toyRules) {
		r.Add = func(_ *toyConfig, total, n int64) int64 { return (total + n) % 3 }
	}}).Track // which the catalogue of the suite lacks
	s.run()
	results := s.results()
	if claims := results["two"].Mistakes; len(claims) != 2 || claims[0].ID+claims[1].ID != "adds-onelate-alarm" || results["right"].Score() != 10000 {
		t.Errorf("right has %s, two mistakes are diagnosed as %+v", results["right"].Score(), claims)
	}
	if c := results["unknown"].Counterexample; c == nil || c.Minimal != result.OneMinimal || c.Commands > 3 {
		t.Errorf("an unknown mistake is reduced to %+v; want ADD 2, ADD 1, ASK or less", c)
	}
	if page := s.file(folder.PageFolder + "/unknown.html"); !strings.Contains(page, "<svg") {
		t.Errorf("the page of unknown has no picture:\n%s", page)
	}
}
