package diagnosis

import (
	"cmp"
	"slices"
)

// fit is how far a program goes along with one run.
type fit struct {
	parting int32 // the first line that is not explained, or whole
	misfit  int32 // 0 for a run that is explained
}

// What stands for the parting of a run that is explained, and of one that was not followed yet.
const whole, unknown = -1, -2

// The parts of a misfit. Words count so that a search sees progress where several mistakes
// show in one line, and where a fault that nobody knows spoils every run.
const (
	misfitOfRun  = 32 // for being unexplained at all
	misfitOfWord = 16 // for each wrong word in the first wrong line
	misfitOfRest = 64 // for all lines; it is shared out among those from the first wrong one on
)

// follow plays the run's trace up to the first line that the program does not print.
func follow(program Program, run *Run) fit {
	program.Begin(run.Trace)
	for at := 0; ; at++ {
		line, ended := program.Next(), at == len(run.Printed)
		if ended && (line == nil || run.Cut) {
			return fit{parting: whole}
		}
		wrong := mostWrongWords
		if line != nil && !ended {
			wrong = run.wrongWords(at, line)
		}
		if wrong > 0 {
			rest := misfitOfRest * (len(run.Printed) + 1 - at) / (len(run.Printed) + 1)
			return fit{int32(at), int32(misfitOfRun + wrong*misfitOfWord + rest)}
		}
	}
}

// nearer says that a fit comes further than another one, or as far with fewer wrong words.
func (f fit) nearer(other fit) bool { return f.misfit < other.misfit || f.parting > other.parting }

// followed is how far the program of one set goes along with the runs. A search asks for
// the same again and again.
type followed struct {
	set   Set
	known []fit // by run
}

func (s *Search) followed(set Set) *followed {
	if s.memory == nil {
		s.memory, s.effects = map[identity]*followed{}, map[symptom]*effects{}
	}
	key := set.identity()
	one := s.memory[key]
	if one == nil {
		one = &followed{set: slices.Clone(set)}
		s.memory[key] = one
	}
	one.known = unfollowed(one.known, len(s.Runs))
	return one
}

// unfollowed adds fits that are not known yet until there are so many.
func unfollowed(fits []fit, count int) []fit {
	fits = slices.Grow(fits, count-len(fits))
	for len(fits) < count {
		fits = append(fits, fit{parting: unknown})
	}
	return fits
}

func (s *Search) fit(f *followed, run int) fit {
	if f.known[run].parting == unknown {
		f.known[run] = follow(s.borrow(f.set), &s.Runs[run])
	}
	return f.known[run]
}

// borrow gives the program of a set, which is valid until that of another is borrowed.
func (s *Search) borrow(set Set) Program {
	switch {
	case s.lent != nil && slices.Equal(set, s.lentFor):
		return s.lent
	case s.lent != nil && s.Reuse != nil:
		s.Reuse(s.lent, set)
	default:
		s.lent = s.Program(set)
	}
	s.lentFor = append(s.lentFor[:0], set...)
	return s.lent
}

// longRun is from how many commands on a run is followed only where the others do not decide.
const longRun = 100

// byLength gives the indices of the short runs and those of the long ones.
func (s *Search) byLength() (short, long []int) {
	for i := range s.Runs {
		if len(s.Runs[i].Trace.Steps) < longRun {
			short = append(short, i)
		} else {
			long = append(long, i)
		}
	}
	return short, long
}

// sieve finds the few of many sets that explain every run.
type sieve struct {
	*Search
	short, long []int // runs, in the order in which they are followed
}

// sieveAround gives a sieve for sets that have a few members more than an explanation.
func (s *Search) sieveAround(e *Explanation) sieve {
	short, long := s.byLength()
	for _, order := range [][]int{short, long} {
		slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(e.fits[b].misfit, e.fits[a].misfit) })
	}
	return sieve{s, short, long}
}

// unkept is how many runs a set must explain in a sieve before it is worth a place in memory.
const unkept = 4

// passes says whether the set explains every run.
func (s sieve) passes(set Set) bool {
	var kept *followed
	asked := 0
	fitOf := func(run int) fit {
		if asked++; asked <= unkept {
			return follow(s.borrow(set), &s.Runs[run])
		}
		if kept == nil {
			kept = s.followed(set)
		}
		return s.fit(kept, run)
	}
	return allWhole(s.short, fitOf) && allWhole(s.long, fitOf)
}

// allWhole stops at the first run in the order that is not explained, and puts that run
// first: what refutes one set often refutes the next one too.
func allWhole(order []int, fitOf func(run int) fit) bool {
	refuted := slices.IndexFunc(order, func(i int) bool { return fitOf(i).parting != whole })
	if refuted > 0 {
		first := order[refuted]
		copy(order[1:], order[:refuted])
		order[0] = first
	}
	return refuted < 0
}
