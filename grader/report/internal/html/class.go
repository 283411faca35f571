package html

import (
	"cmp"
	"maps"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/overview"
	"isrgrade/grader/report/internal/wording"
)

// The figures of a class. A submission stands in them by its index in the class.

// tally is a thing with the submissions that show it.
type tally struct {
	ID, Title string
	Members   []int
	Likely    []int // those of which it is claimed without certainty
}

// total counts all of whom it is said.
func (c tally) total() int { return len(c.Members) + len(c.Likely) }

// byVerdict gives the verdicts that occur, the most frequent first.
func byVerdict(class []overview.Summary) []tally {
	found := map[grader.Verdict]*tally{}
	for i, one := range class {
		if found[one.Verdict] == nil {
			found[one.Verdict] = &tally{ID: string(one.Verdict), Title: wording.VerdictText(one.Verdict)}
		}
		found[one.Verdict].Members = append(found[one.Verdict].Members, i)
	}
	return byFrequency(found)
}

// byMistake gives the mistakes that are claimed and the behaviors, the most frequent first.
func byMistake(class []overview.Summary) []tally {
	found := map[string]*tally{}
	for i, one := range class {
		for _, b := range one.Behavior {
			if found[b.Does] == nil {
				found[b.Does] = &tally{ID: b.Rule, Title: "behaves as if " + b.Does}
			}
			found[b.Does].Members = append(found[b.Does].Members, i)
		}
		for _, mistake := range one.Mistakes {
			if found[mistake.ID] == nil {
				found[mistake.ID] = &tally{ID: mistake.ID, Title: mistake.Title}
			}
			entry := found[mistake.ID]
			if mistake.Certain {
				entry.Members = append(entry.Members, i)
			} else {
				entry.Likely = append(entry.Likely, i)
			}
		}
	}
	return byFrequency(found)
}

// unexplainedClusters gives the groups of two or more that ran, print the same,
// are wrong, and have no certain mistake to explain it.
func unexplainedClusters(class []overview.Summary) []tally {
	found := map[string]*tally{}
	for i, one := range class {
		if one.Verdict == grader.Accepted || one.Fingerprint == "" || explained(one) {
			continue
		}
		if found[one.Fingerprint] == nil {
			found[one.Fingerprint] = &tally{ID: one.Fingerprint, Title: wording.VerdictText(one.Verdict)}
		}
		found[one.Fingerprint].Members = append(found[one.Fingerprint].Members, i)
	}
	maps.DeleteFunc(found, func(_ string, c *tally) bool { return len(c.Members) < 2 })
	return byFrequency(found)
}

func byFrequency[K comparable](found map[K]*tally) []tally {
	var all []tally
	for _, one := range found {
		all = append(all, *one)
	}
	slices.SortFunc(all, func(a, b tally) int {
		return cmp.Or(cmp.Compare(b.total(), a.total()), cmp.Compare(a.ID, b.ID), cmp.Compare(a.Title, b.Title))
	})
	return all
}

// stageSpread counts how far submissions came in a stage.
type stageSpread struct {
	ID, Title string
	Level     [levels]int
}

// The levels of a share of points.
const (
	none        = iota // no point
	underHalf          // under half of the points
	halfOrMore         // half or more, not all
	allOfPoints        // all
	levels
)

func levelOf(score, most grader.Points) int {
	switch {
	case score >= most:
		return allOfPoints
	case score == 0:
		return none
	case 2*score < most:
		return underHalf
	default:
		return halfOrMore
	}
}

// spreads gives the stages in the order in which the class first shows them.
func spreads(class []overview.Summary) []stageSpread {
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

// scoreBins counts submissions by tenths of the points; the last bin is for all
// of them.
func scoreBins(class []overview.Summary) [11]int {
	var bins [11]int
	for _, one := range class {
		bins[percent(one.Score, one.MaxScore)/10]++
	}
	return bins
}

// explained reports whether a certain mistake or a behavior accounts for the failures.
func explained(s overview.Summary) bool {
	return len(s.Behavior) > 0 || slices.ContainsFunc(s.Mistakes, func(m overview.ClaimedMistake) bool { return m.Certain })
}
