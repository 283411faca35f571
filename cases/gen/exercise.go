package gen

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Exercise is a track with its trace generator and its bounded models.
type Exercise struct {
	cases.Track
	// Write calls draft.Begin, writes a trace and returns a short description of it.
	// index selects the first scene, and the rest is random. The same draft and index
	// produce the same trace.
	Write func(draft *Draft, options Options, index int) (words string)
	// MostFollowers is the maximum of Options.Followers, or 0 if the track has no such
	// option.
	MostFollowers int
	// Search lists the models to search for shortest traces, preferred ones first. Bounds
	// describes them, as the end of a sentence.
	Search []World
	Bounds string
	// Exam lists the models that the exam tours. It is empty if the track has no exam.
	Exam []ExamWorld
}

// World is a bounded model: one configuration and the commands that a search may use.
type World struct {
	Config reference.Config
	// Commands appends the model's commands in the validator's current state, smaller
	// times and numbers first. Time is the wait since the previous command, from 0 to
	// Oldest. The search skips invalid commands and sets arguments of kind ID.
	Commands func(validator reference.Ledger, commands []reference.Command) []reference.Command
	// Oldest is the age, in ms, from which all ages are equivalent to every program.
	// Deadlines that are further away are treated as never reached.
	Oldest int64
	// Quick means that the model is small enough to search during a diagnosis.
	Quick bool
}

// Quickly returns a copy of the exercise that searches only the Quick models.
func (e *Exercise) Quickly() *Exercise {
	quick := *e
	quick.Search = slices.DeleteFunc(slices.Clone(e.Search), func(world World) bool { return !world.Quick })
	return &quick
}

// ExamWorld is a bounded model that is small enough for the exam to visit every state.
type ExamWorld struct {
	Name   string // "1-followers": part of the names of its cases
	Config reference.Config
	// Configs returns the header of each trace. Settings that do not affect the state
	// graph may vary between traces.
	Configs func(number int) reference.Config
	Intro   string // describes the model in each trace's first comment
	// Moves are the commands in every state, without times. If there is an Anchor,
	// arguments of kind Offset are distances behind it.
	Moves []reference.Command
	// Allowed reports whether the model has a move in the validator's current state, and
	// may set its arguments. nil allows all moves. The tour skips invalid moves and sets
	// arguments of kind ID.
	Allowed func(validator reference.Ledger, move *reference.Command) bool
	Waits   []int64 // the possible waits before a move, in ms, ascending from 0
	// Anchor is the index of the simulator's field that offsets are measured from, so
	// that a growing log revisits the same states; or NoAnchor.
	Anchor int
	// Opening is the move that is repeated until the log has Length records, enough for
	// every other move. Leap is a move that gets there in one step. A model without an
	// anchor needs no Length.
	Opening, Leap int
	Length        int64
	// PerMille is the share of the model's faults, in thousandths, that the tour must
	// expose. In a large model the last few would cost as many commands as all the
	// others.
	PerMille int
	// MostStates limits the number of states. Exceeding it is an error.
	MostStates int
	// Tour, if not nil, replaces the general tour for a model whose moves do not lead
	// back to its start. It returns the commands of each trace, and needs only Name,
	// Config and Intro.
	Tour func(ctx context.Context) (Toured, [][]reference.Command, error)
}

// NoAnchor is the Anchor of a model with absolute offsets.
const NoAnchor = -1
