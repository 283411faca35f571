package isr

import "isrgrade/reference"

// The verbs of a trace, as indices in Grammar().Verbs.
const (
	verbAppend = iota
	verbFetch
	verbStatus
)

// The arguments of each verb, as indices in reference.Command.Args.
const (
	argRecords  = 0 // APPEND
	argFollower = 0 // FETCH
	argOffset   = 1 // FETCH
)

// The numbers in the header, as indices in reference.Config.Numbers.
const (
	numberLagMax = iota
	numberMinISR
)

// numberForm describes a valid number in error messages.
const numberForm = "from 0 to 2^63-1, digits alone, no leading zero"

// Grammar returns the syntax of traces and replies, as docs/exercises/isr.md specifies it. In an Arg, Min is the
// minimum value, Want describes a valid value in error messages, and Placeholder is the value's name in dialect files,
// which define other text formats.
func Grammar() reference.Grammar {
	return reference.Grammar{
		Header: []reference.HeaderLine{
			{Name: "LAG_MAX", Example: "LAG_MAX 500", Args: []reference.Arg{
				{Placeholder: "lag_max", Kind: reference.Millis, Want: "give milliseconds " + numberForm + ", as in LAG_MAX 500"},
			}},
			{Name: "MIN_ISR", Example: "MIN_ISR 2", Args: []reference.Arg{
				{
					Placeholder: "min_isr", Kind: reference.Count, Min: 1,
					Want: "give a number from 1 to the number of replicas, as in MIN_ISR 2",
				},
			}},
			{Name: "REPLICAS", Example: "REPLICAS 5 6 7", Args: []reference.Arg{
				{Placeholder: "replicas", Kind: reference.Brokers, Want: "list distinct broker ids, the leader first, as in REPLICAS 5 6 7"},
			}},
		},
		Verbs: []reference.Verb{
			{Name: "APPEND", Example: "t=0 APPEND 4", Args: []reference.Arg{
				{
					Placeholder: "records", Kind: reference.Count, Min: 1,
					Want: "append 1 to 2^63-1 records, as in APPEND 4",
				},
			}},
			{Name: "FETCH", Example: "t=100 FETCH 6 offset 4", Args: []reference.Arg{
				{Placeholder: "follower", Kind: reference.Broker, Want: wantFollower},
				{Placeholder: "offset", Label: "offset", Kind: reference.Offset, Want: wantOffset},
			}},
			// STATUS is the only command that prints (Speaks), and it prints one line.
			{Name: "STATUS", Example: "t=130 STATUS", Speaks: true, MaxLines: 1},
		},
		Replies: []reference.Shape{{Name: "STATUS", Fields: []reference.Arg{
			{Placeholder: "leo", Label: "LEO", Kind: reference.Offset},
			{Placeholder: "hw", Label: "HW", Kind: reference.Offset},
			{Placeholder: "isr", Label: "ISR", Kind: reference.Brokers},
			{Placeholder: "writes", Label: "WRITES", Kind: reference.Choice, Words: []string{writesOK, writesNotEnough}},
		}, Example: "t=130 LEO=4 HW=2 ISR=5,6,7 WRITES=OK"}},
	}
}

const (
	wantFollower = "only a follower fetches: an id of REPLICAS other than the first"
	wantOffset   = "ask for an offset from 0 to the leader's LEO, as in FETCH 6 offset 4"
)
