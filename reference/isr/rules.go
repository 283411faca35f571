package isr

// Rules holds one function for each rule of the exercise. [CorrectRules] returns the correct rules,
// and a mistake replaces one field.
//
// Each function sees the state as the preceding steps of the command left it. Under the correct rules, only Start,
// Remember and Admit modify the state.
type Rules struct {
	// Start initializes a zeroed state.
	Start func(c *Config, s *State)
	// Represent returns an offset as the simulated program's integer type stores it. The correct rule returns the
	// offset unchanged, whereas a mistake cuts it to 32 bits.
	Represent func(offset int64) int64
	// Grow returns the leader's LEO after n records were appended at leo.
	Grow func(leo, n int64) int64
	// CaughtUp returns the follower's lastCaughtUpTime after it fetched from offset at time t. It
	// sees the state from before this fetch.
	CaughtUp func(s *State, follower int, t, offset int64) int64
	// FollowerLEO returns the follower's LEO after it fetched from offset.
	FollowerLEO func(s *State, follower int, offset int64) int64
	// Remember records lastFetchLeaderLEO and lastFetchTime for the follower's next
	// fetch.
	Remember func(s *State, follower int, t, offset int64)
	// Joins reports whether a follower outside the ISR joins it at time t.
	Joins func(c *Config, s *State, follower int, t int64) bool
	// Admit puts a replica into the ISR at time t.
	Admit func(r *Replica, t int64)
	// Leaves reports whether a member of the ISR is removed by the periodic check, which STATUS
	// runs, at time t.
	Leaves func(c *Config, s *State, replica int, t int64) bool
	// Expels reports whether a follower leaves the ISR right after its own fetch. Only the step
	// ExpelFetcher calls it, and the correct rules do not use that step.
	Expels func(c *Config, s *State, follower int, t int64) bool
	// HighWatermark returns the candidate for the new HW, which Advance then combines with the old HW. Under the
	// correct rules, the candidate is the smallest LEO in the ISR.
	HighWatermark func(c *Config, s *State, t int64) int64
	// Advance returns the new HW, given the old one and the result of HighWatermark.
	Advance func(hw, candidate int64) int64
	// ReportedHW returns the HW as STATUS prints it.
	ReportedHW func(hw int64) int64
	// JudgedISR returns the size of the ISR that STATUS passes to AcceptsWrites. The correct rule returns the current
	// size, whereas some wrong rules return an outdated one.
	JudgedISR func(s *State) int
	// AcceptsWrites reports whether an ISR of this size accepts acks=all writes.
	AcceptsWrites func(c *Config, isrSize int) bool
	// Steps is what each command does, in order.
	Steps Steps

	// Intercept returns the command to execute in place of the given one. Only the step
	// InterceptCommand calls it, and the correct rules do not use that step.
	Intercept func(s *State, command Command) Command
	// Edited is reserved for package internal/edits, which generates small changes to these rules. All such changes to
	// one Rules value share an interpreter, which that package stores here. Edited is nil until a change needs it.
	Edited any
}

// Steps lists, for each command, what it does, in order.
type Steps struct {
	Append, Fetch, Status []Action
}

// Action is one step of a command.
type Action uint8

// The steps that commands are made of. The comments name the fields of [Rules] that each step
// calls.
const (
	GrowLog        Action = iota + 1 // calls Grow, then Represent on the result
	CreditCaughtUp                   // calls CaughtUp to update the follower's lastCaughtUpTime
	RecordFetch                      // calls FollowerLEO, then Remember
	JoinFetcher                      // calls Joins and Admit for the follower that fetched
	JoinEligible                     // calls Joins and Admit for every follower
	ShrinkISR                        // calls Leaves for every member of the ISR
	RaiseHW                          // calls HighWatermark, then Advance on the result
	Print                            // prints the reply

	// The correct rules use none of the following steps. They exist for the entries of the
	// catalogue of mistakes.

	NoteAppend             // records the APPEND in State.Appended
	NoteTime               // stores the command's time in the scratch field State.Noted
	NoteISRSize            // stores the size of the ISR in State.Noted
	NoteCredit             // sets Replica.Credited if this fetch shows the follower to be caught up
	AdmitNewcomer          // adds a follower to the ISR at its first fetch
	ExpelFetcher           // calls Expels for the follower that fetched
	GrowIfAllowed          // like GrowLog, but only if writes are accepted
	JoinByOffset           // like JoinFetcher, but uses the fetch offset as the follower's LEO
	ShrinkOrJoin           // calls Leaves for ISR members, and Joins and Admit for the other followers
	RaiseHWUnlessIgnored   // like RaiseHW, unless a wrong rule ignored this fetch and so set Replica.Noted
	RaiseHWIfAlone         // like RaiseHW, but only if the ISR has one member
	CommitIfAlone          // sets the HW to the leader's LEO if the ISR has one member
	RaiseHWIfMember        // like RaiseHW, but only if the fetching follower is in the ISR
	ShrinkAndRaiseHW       // performs ShrinkISR, and then RaiseHW if a member left
	MarkCaughtUpIfAtLogEnd // marks every ISR member that has the leader's LEO as caught up now
	MarkLeaderCaughtUp     // marks the leader as caught up now, and puts it into the ISR
	InterceptCommand       // calls Intercept
	SaveHW                 // remembers the HW for a later RestoreHW of the same command
	RestoreHW              // sets the HW back to its value at SaveHW
)

// CorrectRules returns the correct rules, as the course lesson on replication and the exercise's handout, docs/exercises/isr.md,
// state them.
func CorrectRules() Rules {
	return Rules{
		Start:         startAllInSync,
		Represent:     representAsInt64,
		Grow:          addRecords,
		CaughtUp:      caughtUpNowOrAtPreviousFetch,
		FollowerLEO:   leoIsFetchOffset,
		Remember:      rememberFetch,
		Joins:         atOrAboveHW,
		Admit:         addToISR,
		Leaves:        followerLaterThanLagMax,
		Expels:        neverExpels,
		HighWatermark: smallestLEOInISR,
		Advance:       neverDecrease,
		ReportedHW:    reportUnchanged,
		JudgedISR:     (*State).ISRSize,
		AcceptsWrites: atLeastMinISR,
		Steps: Steps{
			Append: []Action{GrowLog, RaiseHW},
			Fetch:  []Action{CreditCaughtUp, RecordFetch, JoinFetcher, RaiseHW},
			Status: []Action{ShrinkISR, RaiseHW, Print},
		},
	}
}

// startAllInSync puts every replica into the ISR. Every number starts at 0, as it already is in the zeroed state
// (docs/exercises/isr.md, "What to remember").
func startAllInSync(_ *Config, s *State) {
	for i := range s.Replicas {
		s.Replicas[i].InISR = true
	}
}

func representAsInt64(offset int64) int64 { return offset }

func addRecords(leo, n int64) int64 { return leo + n }

// caughtUpNowOrAtPreviousFetch is the caught-up rule, which has two branches. A follower that has
// reached the leader's LEO is caught up now. A follower that has reached what the leader had at its
// previous fetch was caught up at that fetch. The second branch keeps a follower in sync while the
// log grows constantly.
func caughtUpNowOrAtPreviousFetch(s *State, follower int, t, offset int64) int64 {
	f := &s.Replicas[follower]
	if offset >= s.LeaderLEO() {
		return max(f.LastCaughtUpTime, t)
	}
	if offset >= f.LastFetchLeaderLEO {
		return max(f.LastCaughtUpTime, f.LastFetchTime)
	}
	return f.LastCaughtUpTime
}

// leoIsFetchOffset takes the fetch offset as the follower's LEO: a follower that asks for offset 7 has records 0 to 6
// (the course lesson, section "Followers are consumers").
func leoIsFetchOffset(_ *State, _ int, offset int64) int64 { return offset }

func rememberFetch(s *State, follower int, t, _ int64) {
	f := &s.Replicas[follower]
	f.LastFetchLeaderLEO = s.LeaderLEO()
	f.LastFetchTime = t
}

// atOrAboveHW lets a follower join the ISR once it has reached the HW, even if it was last caught up more than LAG_MAX
// ago (the course lesson, section "Expanding").
func atOrAboveHW(_ *Config, s *State, follower int, _ int64) bool {
	return s.Replicas[follower].LEO >= s.HW
}

func addToISR(r *Replica, _ int64) { r.InISR = true }

// followerLaterThanLagMax removes a follower from the ISR if it was last caught up strictly more than LAG_MAX ago. The
// leader is never removed (the course lesson, section "Shrinking").
func followerLaterThanLagMax(c *Config, s *State, replica int, t int64) bool {
	return replica != Leader && t-s.Replicas[replica].LastCaughtUpTime > c.LagMax
}

// neverExpels never removes a follower from the ISR at its own fetch. In the course lesson, only "a periodic check
// removes a follower", and STATUS runs that check.
func neverExpels(*Config, *State, int, int64) bool { return false }

// smallestLEOInISR returns the candidate for the HW, which the course lesson defines as "the smallest LEO among the ISR
// members (the leader's LEO included)".
func smallestLEOInISR(_ *Config, s *State, _ int64) int64 {
	smallest := s.LeaderLEO()
	for i := range s.Replicas {
		if s.Replicas[i].InISR {
			smallest = min(smallest, s.Replicas[i].LEO)
		}
	}
	return smallest
}

// neverDecrease keeps the old HW if the candidate is lower, because the course lesson says that the HW "only ever
// increases".
func neverDecrease(hw, candidate int64) int64 { return max(hw, candidate) }

func reportUnchanged(hw int64) int64 { return hw }

// atLeastMinISR accepts writes while the ISR has at least MIN_ISR members (the course lesson, section "Durability
// knobs").
func atLeastMinISR(c *Config, isrSize int) bool { return isrSize >= c.MinISR }
