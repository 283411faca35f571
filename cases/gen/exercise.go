package gen

import (
	"context"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Exercise is a track together with its trace generator and its bounded models. A bounded model
// restricts the exercise to small numbers, so that all of its states can be enumerated.
type Exercise struct {
	cases.Track
	// Write generates one random trace. It calls draft.Begin, adds commands to the draft, and
	// returns a short description of the trace. A trace is a series of scenes, which are patterns
	// of commands that the track defines. The index selects the first scene, and the others are
	// chosen at random. The same draft and index always produce the same trace.
	Write func(draft *Draft, options Options, index int) (description string)
	// Judge checks a program's replies against each rule separately, to tell a student which rules the program keeps. It is
	// nil if the track does not support that.
	Judge *Judge
	// MaxFollowers is the maximum of Options.Followers, or 0 if the track has no such
	// option.
	MaxFollowers int
	// MaxCommands, if not 0, limits the commands of a random trace whatever Options.Commands says.
	MaxCommands int
	// Search lists the models in which to search for shortest traces, preferred ones first.
	Search []SearchModel
	// Exam lists the models from which the exam is generated. It is empty if the track has no exam.
	Exam []ExamModel
	// Untargeted is a warning that "isrgrade gen" prints about mistakes that the generated cases may miss, or "".
	Untargeted string
}

// SearchModel is a bounded model for the search for shortest traces. It consists of one trace header and
// the commands that the search may try.
type SearchModel struct {
	Config reference.Config
	// Commands appends the commands to try next, given the current state of the input validator.
	// Commands with smaller times and numbers come first. The Time of each command is the delay
	// since the previous command, from 0 to Oldest. The search skips invalid commands, and fills in
	// request ids itself.
	Commands func(validator reference.Validator, commands []reference.Command) []reference.Command
	// Oldest is an age in ms. All programs behave the same for any stored time that is at least
	// this old, so the search treats those times as equal. Deadlines that lie further than this in
	// the future are treated as never reached.
	Oldest int64
}

// ExamModel is a bounded model that is small enough for the exam to visit every state.
type ExamModel struct {
	Name   string // used in the names of the model's cases; for example "1-followers"
	Config reference.Config
	// Configs returns the header of the trace with the given number. Settings that do not affect
	// the state graph may vary between traces.
	Configs func(number int) reference.Config
	Intro   string // describes the model in each trace's first comment
	// Moves lists the commands to try in every state, without their times. Unless Anchor is
	// NoAnchor, an offset argument is relative: the value n means n records before the field that
	// Anchor selects, such as the end of the log.
	Moves []reference.Command
	// Allowed reports whether a move may be made in the input validator's current state. It may
	// also change the move's arguments. If Allowed is nil, all moves are allowed. In either case
	// the exam skips invalid moves, and fills in request ids itself.
	Allowed func(validator reference.Validator, move *reference.Command) bool
	Waits   []int64 // the possible waits before a move, in ms, ascending from 0
	// Anchor selects the field of the state from which offsets are measured, such as the end of the
	// leader's log. With relative offsets, the same states recur as the log grows. The value is an
	// index into the state's list of fields (see Simulator.Row), or NoAnchor.
	Anchor int
	// Opening and Leap are the indices of two moves that append to the log. Each trace repeats
	// Moves[Opening] until the log has Length records, so that the offsets in all other moves are
	// valid. Moves[Leap] appends Length records at once; [ShortenPrefix] uses it to begin a shortened
	// exam trace. Length is unused if Anchor is NoAnchor.
	Opening, Leap int
	Length        int64
	// PerMille is the share of faults, in thousandths, that the exam must expose. A fault is a
	// wrong value in one field of a program's state after one transition. In a large model,
	// exposing the last few faults would take as many commands as exposing all the others.
	PerMille int
	// MaxStates limits the number of states. Exceeding it is an error.
	MaxStates int
	// Tour, if not nil, replaces this package's algorithm for generating the exam traces. It is
	// meant for models whose moves do not lead back to the start state. It returns statistics and
	// the commands of each trace. If Tour is set, the only other fields needed are Name, Config and
	// Intro.
	Tour func(ctx context.Context) (TourStats, [][]reference.Command, error)
}

// NoAnchor is the Anchor of a model with absolute offsets.
const NoAnchor = -1
