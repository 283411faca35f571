package isr

import (
	"fmt"

	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/reference/isr" // the track's rules
)

// Exercise returns the track with its trace generator and bounded models.
func Exercise() gen.Exercise {
	return gen.Exercise{
		Track: Track(), Write: generateTrace, MaxFollowers: maxFollowers, Judge: newJudge(),
		Search: defaultBounds().models(),
		Exam: []gen.ExamModel{
			// With one follower, the exam must expose all faults (wrong values in a program's state).
			newExamModel(1, 1000),
			newExamModel(2, 980), // two followers; 98% of the faults must be exposed
		},
	}
}

// bounds limits the search for shortest traces. The limits define bounded models, versions of the
// exercise with finitely many states. Within them the search tries every MIN_ISR, delay, APPEND
// size and offset.
//
// The search misses no trace as long as the rules use times only as ages (the command's time minus
// a stored time), compare ages only with LAG_MAX or 1.5 * LAG_MAX, and otherwise only copy times or
// take their maximum. That holds for the correct rules and for all mistakes in the catalogue,
// except those that count in whole seconds.
type bounds struct {
	Followers []int   // the numbers of followers to try, in order of preference
	LagMax    []int64 // the values of LAG_MAX to try, in ms, in order of preference
	MaxLEO    int64   // the maximum log end offset (LEO) of the leader
	// OverflowFollowers lists the follower counts that are searched again with every APPEND and
	// offset multiplied by 2^31, to expose 32-bit overflow.
	OverflowFollowers []int
}

// largeUnit is the smallest LEO that does not fit a signed 32-bit integer.
const largeUnit = 1 << 31

// defaultBounds returns bounds within which every mistake in the catalogue can be exposed.
func defaultBounds() bounds {
	return bounds{Followers: []int{0, 1, 2}, LagMax: []int64{2}, MaxLEO: 3, OverflowFollowers: []int{0, 1}}
}

// models returns the models within the bounds, preferred ones first.
func (b bounds) models() []gen.SearchModel {
	models := b.modelsFor(b.Followers, 1) // in units of one record
	return append(models, b.modelsFor(b.OverflowFollowers, largeUnit)...)
}

func (b bounds) modelsFor(followers []int, unit int64) []gen.SearchModel {
	var models []gen.SearchModel
	for _, count := range followers {
		for _, lagMax := range b.LagMax {
			for minISR := 1; minISR <= count+1; minISR++ {
				models = append(models, newSearchModel(count, lagMax, minISR, unit, unit*b.MaxLEO))
			}
		}
	}
	return models
}

// newSearchModel returns a model whose sizes and offsets are multiples of unit.
func newSearchModel(followers int, lagMax int64, minISR int, unit, maxLEO int64) gen.SearchModel {
	maxAge := lagMax + lagMax/2 + 1 // just above 1.5 * LAG_MAX
	return gen.SearchModel{
		Config: isr.Header(isr.Config{LagMax: lagMax, MinISR: minISR, Replicas: replicaIDs(followers)}),
		Oldest: maxAge, // stored times of this age or more are equivalent
		Commands: func(validator reference.Validator, all []reference.Command) []reference.Command {
			leo := isr.LEOOf(validator)
			for wait := int64(0); wait <= maxAge; wait++ {
				all = appendCommands(all, wait, followers, unit, leo, maxLEO)
			}
			return all
		},
	}
}

// appendCommands lists every command that is valid when the leader's LEO is leo.
func appendCommands(all []reference.Command, wait int64, followers int, unit, leo, maxLEO int64) []reference.Command {
	for n := unit; leo+n <= maxLEO; n += unit {
		all = append(all, isr.ToGeneric(isr.Command{Kind: isr.Append, Time: wait, Records: n}))
	}
	for follower := isr.Leader + 1; follower <= followers; follower++ {
		for offset := int64(0); offset <= leo; offset += unit {
			all = append(all, isr.ToGeneric(isr.Command{Kind: isr.Fetch, Time: wait, Follower: follower, Offset: offset}))
		}
	}
	return append(all, isr.ToGeneric(isr.Command{Kind: isr.Status, Time: wait}))
}

// replicaIDs returns the broker ids that the handout uses: 5 for the leader, and 6, 7 and so on for
// the followers.
func replicaIDs(followers int) []int64 {
	const leaderID = 5
	ids := make([]int64, followers+1)
	for i := range ids {
		ids[i] = int64(leaderID + i)
	}
	return ids
}

// In the exam's models, time advances in steps of 1 ms and LAG_MAX is two steps. All ages of three
// steps or more are then equivalent.
const (
	examLagMax   = 2
	numDistances = 3 // offsets are 0 to 2 behind the leader's LEO
)

// newExamModel returns a model of the exam. Time advances in steps of half LAG_MAX, and no
// offset is more than 2 behind the leader's LEO. faultsPerMille is the share of faults (wrong values
// in a program's state), in thousandths, that the exam must expose.
//
// The exam does not cover:
//   - offsets beyond 32 bits, lags of thousands of records, finer times, three or more
//     followers, or behaviour that depends on the length of the trace;
//   - every MIN_ISR in every state, since each trace uses one value;
//   - every transition while the leader's LEO is 0 or 1, which the rules treat like any
//     other LEO. Each trace opens with a random sample of those.
func newExamModel(followers, faultsPerMille int) gen.ExamModel {
	config := func(traceNumber int) reference.Config {
		return isr.Header(isr.Config{LagMax: examLagMax, MinISR: 1 + traceNumber%(followers+1), Replicas: rotatedIDs(followers, traceNumber)})
	}
	return gen.ExamModel{
		Name: fmt.Sprintf("%d-followers", followers), Config: config(0), Configs: config,
		Intro: fmt.Sprintf("the world with %d followers", followers),
		Moves: movesFor(followers), Waits: []int64{0, 1, 2, 3},
		Anchor: isr.RowLEO, // offsets are relative to the leader's LEO
		// A trace first grows the log to Length records, one by one (Opening) or at once (Leap).
		Opening: moveAppendOne, Leap: moveAppendTwo, Length: numDistances - 1,
		PerMille: faultsPerMille, MaxStates: 10_000,
	}
}

// These are the indices of the two APPEND commands in the list that movesFor returns.
const moveAppendOne, moveAppendTwo = 0, 1

// movesFor lists the commands that the exam tries in every state. Their offsets are distances
// behind the leader's LEO.
func movesFor(followers int) []reference.Command {
	moves := []reference.Command{
		moveAppendOne: isr.ToGeneric(isr.Command{Kind: isr.Append, Records: 1}),
		moveAppendTwo: isr.ToGeneric(isr.Command{Kind: isr.Append, Records: 2}),
	}
	for follower := 1; follower <= followers; follower++ {
		for behind := range int64(numDistances) {
			moves = append(moves, isr.ToGeneric(isr.Command{Kind: isr.Fetch, Follower: follower, Offset: behind}))
		}
	}
	return append(moves, isr.ToGeneric(isr.Command{Kind: isr.Status}))
}

// rotatedIDs returns the broker ids for the exam trace with the given number. It rotates the list of replicaIDs by that
// number, so that the leader's id varies from trace to trace.
func rotatedIDs(followers, number int) []int64 {
	ids := replicaIDs(followers)
	first := number % len(ids)
	return append(ids[first:len(ids):len(ids)], ids[:first]...)
}
