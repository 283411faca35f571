package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
	lesson "isrgrade/reference/isr/mistakes"
	"isrgrade/reference/produce"
)

// A decoy is a wrong rule without a name: a rule of the exercise with a different bound,
// order or constant. The diagnosis needs decoys to distinguish a catalogued mistake from
// a rule that only resembles it. They are never shown to students.
//
// The calls to reference.Except drop the variants whose output equals that of a correct program or
// of catalogued mistakes. Such a variant would match a program's output as well as the mistake
// does, and so would keep the diagnosis from naming the mistake.

type edit = func(*produce.Rules)

// decoy returns an entry whose variants replace a rule or, if wraps is set, add a
// condition to it.
func decoy(replaces string, wraps bool, variants []edit) Mistake {
	return Mistake{
		Words: words{Replaces: replaces, Bends: wraps, Nameless: true, Unlisted: true}, Apply: variants[0], Variants: variants[1:],
	}
}

func decoys() []Mistake {
	return slices.Concat([]Mistake{
		decoy("Lesson", true, lessonsMistakes()),
		decoy("Base", false, otherBases()),
		decoy("Need", false, otherNeeds()),
		decoy("Refuses", false, reference.Except(otherRefusals(), 0, 1, 7)),
		decoy("AfterRefusal", false, []edit{func(r *produce.Rules) {
			r.AfterRefusal = func(s *produce.State, _ int64) { s.Replicas[produce.Leader].LEO++ }
		}}),
		decoy("ErrorAtOnce", false, reference.Except(otherErrorsAtOnce(), 0, 1)),
		decoy("Reached", false, reference.Except(otherHolders(), 0, 4, 9, 11, 13, 15, 18, 27, 30, 34)),
		decoy("Reached", true, reference.Except(furtherNeeds(), 1, 3, 6, 7, 9, 10, 11, 12, 13)),
		decoy("ProducersTurn", false, reference.Except(otherTurns(func(r *produce.Rules) *turns { return &r.ProducersTurn }), 0, 2, 12)),
		decoy("ConsumersTurn", false, otherTurns(func(r *produce.Rules) *turns { return &r.ConsumersTurn })),
		decoy("ErrorAtHW", false, otherErrorsAtHW()),
	}, timeDecoys(), consumerDecoys(), []Mistake{decoy(stepsField, false, reference.Except(otherOrders(), 2, 11, 12, 13, 17, 18, 23))})
}

// lessonsMistakes returns the isr track's mistakes for use as decoys in this track. It omits those
// in leftOut, and those that change isr.Rules.Steps, which this track does not use.
func lessonsMistakes() []edit {
	leftOut := []string{
		"never-shrinks", "lag-in-time-and-records/2", "lag-by-record-age", "never-caught-up-exempt",
		"hw-frozen-below-min-isr", "hw-waits-for-joiners", "offsets-in-32-bits",
	}
	var variants []edit
	for _, m := range lesson.All() {
		if m.Replaces == "Steps" {
			continue
		}
		for _, way := range m.AllVariants() {
			if !slices.Contains(leftOut, reference.NameOf(way.ID, way.Way)) {
				variants = append(variants, func(r *produce.Rules) { way.Apply(&r.Lesson) })
			}
		}
	}
	return append(variants, func(r *produce.Rules) {
		r.Lesson.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
			return i != isr.Leader && t-s.Replicas[i].LastCaughtUpTime > 2*c.LagMax
		}
	})
}

func otherBases() []edit {
	var variants []edit
	for _, base := range []func(leo, n int64) int64{
		func(leo, _ int64) int64 { return leo + 1 },
		func(leo, _ int64) int64 { return leo - 1 },
		func(leo, n int64) int64 { return leo + n + 1 },
		func(_, n int64) int64 { return n },
		func(int64, int64) int64 { return 0 },
	} {
		variants = append(variants, func(r *produce.Rules) { r.Base = base })
	}
	return variants
}

func otherNeeds() []edit {
	var variants []edit
	for _, need := range []func(leo, n int64) int64{
		func(leo, _ int64) int64 { return leo },
		func(leo, _ int64) int64 { return leo + 2 },
		func(leo, n int64) int64 { return leo + (n+1)/2 },
		func(leo, n int64) int64 { return leo + 2*n },
		func(leo, n int64) int64 { return leo + n + 2 },
		func(_, n int64) int64 { return n },
	} {
		variants = append(variants, func(r *produce.Rules) { r.Need = need })
	}
	return variants
}

// bound computes a number that the size of the ISR can be compared with.
type bound func(c *produce.Config) int

var bounds = []bound{
	func(c *produce.Config) int { return c.MinISR },
	func(c *produce.Config) int { return c.MinISR - 1 },
	func(c *produce.Config) int { return c.MinISR + 1 },
	func(c *produce.Config) int { return len(c.Replicas) },
	func(c *produce.Config) int { return len(c.Replicas) - 1 },
	func(c *produce.Config) int { return len(c.Replicas)/2 + 1 },
	func(c *produce.Config) int { return min(c.MinISR+1, len(c.Replicas)) },
	func(c *produce.Config) int { return max(c.MinISR, len(c.Replicas)/2+1) },
	func(*produce.Config) int { return 2 },
	func(c *produce.Config) int { return max(c.MinISR, 2) },
}

func otherRefusals() []edit {
	var variants []edit
	for i, bound := range bounds {
		for _, minAcks := range []produce.Acks{produce.AcksNone, produce.AcksOne, produce.AcksAll} {
			if i == 0 && minAcks == produce.AcksAll {
				continue // the right rule
			}
			variants = append(variants, func(r *produce.Rules) {
				r.Refuses = func(c *produce.Config, s *produce.State, acks produce.Acks) bool {
					return acks >= minAcks && s.ISRSize() < bound(c)
				}
			})
		}
	}
	return variants
}

var errorsAfterAppend = []produce.Error{produce.NotEnoughReplicasAfterAppend, produce.NotEnoughReplicas}

func otherErrorsAtOnce() []edit {
	var variants []edit
	for _, bound := range bounds[1:] {
		for _, err := range errorsAfterAppend {
			variants = append(variants, func(r *produce.Rules) { r.ErrorAtOnce = errorBelow(bound, err) })
		}
	}
	return variants
}

func otherErrorsAtHW() []edit {
	var variants []edit
	for i, bound := range bounds {
		for _, err := range append(slices.Clone(errorsAfterAppend), produce.RequestTimedOut) {
			if i > 0 || err == produce.RequestTimedOut {
				variants = append(variants, func(r *produce.Rules) { r.ErrorAtHW = errorBelow(bound, err) })
			}
		}
	}
	return variants
}

func errorBelow(bound bound, err produce.Error) func(*produce.Config, *produce.State) produce.Error {
	return func(c *produce.Config, s *produce.State) produce.Error {
		if s.ISRSize() < bound(c) {
			return err
		}
		return produce.None
	}
}

// otherHolders returns decoys that vary which replicas must have a producer's records before it is
// answered, and how many of them.
func otherHolders() []edit {
	var variants []edit
	for _, counts := range []func(s *produce.State, i int) bool{
		func(s *produce.State, i int) bool { return s.Replicas[i].InISR },
		func(*produce.State, int) bool { return true },
		func(s *produce.State, i int) bool { return i != produce.Leader && s.Replicas[i].InISR },
		func(_ *produce.State, i int) bool { return i != produce.Leader },
	} {
		for _, enough := range []func(c *produce.Config, have, all int) bool{
			func(_ *produce.Config, have, all int) bool { return have >= all },
			func(_ *produce.Config, have, all int) bool { return have >= all-1 },
			func(_ *produce.Config, have, all int) bool { return 2*have > all },
			func(_ *produce.Config, have, all int) bool { return 2*have >= all },
			func(_ *produce.Config, have, all int) bool { return have >= min(1, all) },
			func(_ *produce.Config, have, all int) bool { return have >= min(2, all) },
			func(c *produce.Config, have, _ int) bool { return have >= c.MinISR },
			func(c *produce.Config, have, _ int) bool { return have >= c.MinISR-1 },
			func(c *produce.Config, have, all int) bool { return have >= min(c.MinISR+1, all) },
		} {
			variants = append(variants, func(r *produce.Rules) {
				r.Reached = func(c *produce.Config, s *produce.State, p *produce.Producer) bool {
					all := count(s, func(i int) bool { return counts(s, i) })
					have := count(s, func(i int) bool { return counts(s, i) && s.Replicas[i].LEO >= p.Need })
					return enough(c, have, all)
				}
			})
		}
	}
	return append(variants, oneDecides(1), oneDecides(-1))
}

// oneDecides returns a decoy that answers a producer as soon as one particular replica has its
// records. The parameter place is the index of that replica, counted from the end if it is
// negative.
func oneDecides(place int) edit {
	return func(r *produce.Rules) {
		r.Reached = func(_ *produce.Config, s *produce.State, p *produce.Producer) bool {
			i := (place + len(s.Replicas)) % len(s.Replicas)
			return s.Replicas[i].LEO >= p.Need
		}
	}
}
