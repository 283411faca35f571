package diagnosis

import "slices"

// A detour gives sets to climb from where no single mistake more helps an explanation.
type detour func(stuck *Explanation) []Explanation

// detours gives those within the search's reach, the cheap ones first.
func (s *Search) detours() []detour {
	cheap := []detour{s.exchanging(0, listedRules), s.exchanging(1, listedRules)}
	switch s.Reach {
	case Hasty:
		return append(cheap, s.anyPair)
	case WithUnlisted:
		return []detour{s.exchanging(0, unlistedRules), s.exchanging(1, listedRules), s.exchanging(1, unlistedRules), s.widely, s.withAnotherRule}
	default:
		return append(cheap, s.widely, s.exchanging(2, listedRules), s.splitting, s.completedByTwo, s.beginning, s.stressing, s.anyPair)
	}
}

// exchanging drops so many members, which may only look like what is made, and adds one, though
// less be explained for the moment.
func (s *Search) exchanging(members int, from pool) detour {
	return func(stuck *Explanation) []Explanation { return s.successorsOfEach(stuck.thinned(members), from) }
}

// triedWidely is on how many unexplained runs at most.
const triedWidely = 40

// widely tries every mistake on many more runs than a climb does: beside a fault that spoils most,
// it may show in few of them.
func (s *Search) widely(stuck *Explanation) []Explanation {
	short, _ := s.byLength()
	return s.winners(stuck, s.further(stuck.Set, listedRules), s.evenly(slices.DeleteFunc(short, stuck.Explains), triedWidely))
}

// withAnotherRule puts an unlisted rule in the place of the one that there is and of a mistake
// that made up for it, or in the place of everything.
func (s *Search) withAnotherRule(stuck *Explanation) []Explanation {
	return s.successorsOfEach(append(s.Listed(stuck.Set).thinned(1), nil), unlistedRules)
}

func (s *Search) successorsOfEach(sets []Set, from pool) []Explanation {
	var all []Explanation
	for _, set := range sets {
		held := s.Hold(set)
		all = append(all, s.successors(&held, from)...)
	}
	return all
}

// completedByTwo looks for two mistakes more that explain everything, though neither helps alone.
func (s *Search) completedByTwo(stuck *Explanation) []Explanation {
	return s.sift(stuck.Set, listedRules, 2, s.furtherByTwo(stuck.Set, func(*Entry) bool { return true }))
}

// anyPair tries every two mistakes alone, so that no program of two is missed, wherever a climb
// was led.
func (s *Search) anyPair(*Explanation) []Explanation {
	right := s.Hold(nil)
	return s.completedByTwo(&right)
}

// splitting looks for two such mistakes in the place of one of their topic.
func (s *Search) splitting(stuck *Explanation) []Explanation {
	var all []Explanation
	for i, made := range stuck.Set {
		akin := func(other *Entry) bool { return other.Topic == s.Entries[made.Entry].Topic }
		all = append(all, s.exactOf(stuck, s.furtherByTwo(stuck.Without(i), akin))...)
	}
	return all
}

// beginning puts two mistakes in the place of a stage that is not begun: that resembles every
// program in which much of the stage is wrong, and more than any one of its mistakes does.
func (s *Search) beginning(stuck *Explanation) []Explanation {
	if s.Begun(stuck.Set) {
		return nil
	}
	begun := s.Hold(s.Named(stuck.Set))
	return s.winners(&begun, s.furtherByTwo(begun.Set, func(e *Entry) bool { return !e.Nameless }), s.triesOf(&begun))
}

// mostStressed is how many times over runs are stressed.
const mostStressed = 5

// stressing lets the runs that are not explained count twice as much as all runs did, and searches
// on, some times over: what only resembles the program fails in the same runs again and again.
func (s *Search) stressing(stuck *Explanation) []Explanation {
	stressed := *s
	stressed.Runs, stressed.lent, stressed.lentFor = slices.Clone(s.Runs), nil, nil
	var tops []Explanation
	for top := *stuck; len(tops) < mostStressed && better(&top, stuck) >= 0; {
		for i := range s.Runs {
			if !top.Explains(i) {
				stressed.Runs[i].stress += int32(2 * len(s.Runs) / (len(s.Runs) - top.Explained))
			}
		}
		stressed.steps = map[step][]Explanation{}
		start := stressed.climb(stressed.Hold(top.Set))
		top = s.Hold(stressed.improve(start, stressed.exchanging(1, listedRules)).Set)
		tops = append(tops, top)
	}
	return tops
}
