package report

import (
	"cmp"
	"maps"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/html"
	"isrgrade/grader/report/internal/wording"
)

// tally lists the submissions that have something in common: a verdict, a mistake, or the same wrong
// output. Submissions are given as indexes into the slice of the class's summaries.
type tally struct {
	ID, Title string
	Members   []int
	Likely    []int // submissions in which the diagnosis calls the mistake only "likely"
}

func (c tally) total() int { return len(c.Members) + len(c.Likely) }

type tallies map[string]*tally

// add counts a submission under key. If the key is new, add creates its tally with the given id and
// title.
func (t tallies) add(key, id, title string, submission int, certain bool) {
	if t[key] == nil {
		t[key] = &tally{ID: id, Title: title}
	}
	if certain {
		t[key].Members = append(t[key].Members, submission)
	} else {
		t[key].Likely = append(t[key].Likely, submission)
	}
}

func byVerdict(class []Summary) []tally {
	found := tallies{}
	for i, one := range class {
		found.add(string(one.Verdict), string(one.Verdict), wording.VerdictText(one.Verdict), i, true)
	}
	return byFrequency(found)
}

// byMistake tallies the submissions by diagnosis, most frequent first. It counts both the named mistakes
// and the behaviors, which are faults that the diagnosis can describe but that have no name in the
// catalogue.
func byMistake(class []Summary) []tally {
	found := tallies{}
	for i, one := range class {
		for _, b := range one.Behavior {
			found.add(b.Does, b.Rule, "behaves as if "+b.Does, i, true)
		}
		for _, mistake := range one.Mistakes {
			found.add(mistake.ID, mistake.ID, mistake.Title, i, mistake.Certain)
		}
	}
	return byFrequency(found)
}

// unexplainedClusters returns the groups of two or more submissions that print the same wrong output and
// whose failures the diagnosis could not explain.
func unexplainedClusters(class []Summary) []tally {
	found := tallies{}
	for i, one := range class {
		if one.Verdict != grader.Accepted && one.Fingerprint != "" && !explained(one) {
			found.add(one.Fingerprint, one.Fingerprint, wording.VerdictText(one.Verdict), i, true)
		}
	}
	maps.DeleteFunc(found, func(_ string, c *tally) bool { return len(c.Members) < 2 })
	return byFrequency(found)
}

func byFrequency(found tallies) []tally {
	var all []tally
	for _, one := range found {
		all = append(all, *one)
	}
	slices.SortFunc(all, func(a, b tally) int {
		return cmp.Or(cmp.Compare(b.total(), a.total()), cmp.Compare(a.ID, b.ID), cmp.Compare(a.Title, b.Title))
	})
	return all
}

// stageSpread counts the submissions at each score level of a stage.
type stageSpread struct {
	ID, Title string
	Level     [levels]int
}

// The score levels divide submissions by their share of a stage's points. The last constant is their
// number.
const (
	none        = iota // no points
	underHalf          // under half of the points
	halfOrMore         // half or more, not all
	allOfPoints        // all
	levels
)

func levelOf(score, maxScore grader.Points) int {
	switch {
	case score >= maxScore:
		return allOfPoints
	case score == 0:
		return none
	case 2*score < maxScore:
		return underHalf
	default:
		return halfOrMore
	}
}

// spreads returns one stageSpread per stage, in order of first appearance.
func spreads(class []Summary) []stageSpread {
	var all []stageSpread
	at := map[string]int{}
	for _, one := range class {
		for _, stage := range one.Stages {
			i, known := at[stage.ID]
			if !known {
				i = len(all)
				at[stage.ID] = i
				all = append(all, stageSpread{ID: stage.ID, Title: stage.Title})
			}
			all[i].Level[levelOf(stage.Score, stage.MaxScore)]++
		}
	}
	return all
}

// scoreBins counts submissions by tenths of the maximum score. The last bin is full marks.
func scoreBins(class []Summary) [11]int {
	var bins [11]int
	for _, one := range class {
		bins[html.Percent(min(one.Score, one.MaxScore), one.MaxScore)/10]++ // an override may exceed the maximum
	}
	return bins
}

// explained reports whether the diagnosis accounts for a submission's failures, either with a behavior (a
// fault that it can describe but not name) or with a mistake that it calls "certain".
func explained(s Summary) bool {
	return len(s.Behavior) > 0 || slices.ContainsFunc(s.Mistakes, func(m ClaimedMistake) bool { return m.Certain })
}
