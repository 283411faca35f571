package findings

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

func makesEveryCasePass(l result.Location) bool { return wording.IsConfirmed(l) && l.Scope == nil }

func (b builder) isFixedByAnEdit(f Finding) bool {
	at := slices.IndexFunc(b.Locations, makesEveryCasePass)
	return at >= 0 && f.is(b.Locations[at].Fault)
}

// withLines adds the source lines to the findings, and puts first the one whose edit makes every case pass. A line that
// belongs to no finding goes to the first.
func (b builder) withLines(all []Finding) []Finding {
	if len(all) == 0 {
		return nil
	}
	if at := slices.IndexFunc(all, b.isFixedByAnEdit); at > 0 {
		all = slices.Concat(all[at:at+1], all[:at], all[at+1:])
	}
	owner := func(fault string) int { return slices.IndexFunc(all, func(f Finding) bool { return f.is(fault) }) }
	locations := make([][]result.Location, len(all))
	for _, l := range wording.ShownLocations(b.Result) {
		switch at := owner(l.Fault); {
		case at >= 0 && !makesEveryCasePass(l):
			locations[at] = append(locations[at], l)
		case b.Step == nil || l.Fault != result.FaultCrash: // an unfinished program may crash in later stages
			locations[0] = append(locations[0], l)
		}
	}
	for i := range all {
		b.addLines(&all[i], locations[i])
	}
	if b.Divergence == nil {
		return all
	}
	// The sentence on a variable refers to a command of its fault's own trace.
	at := slices.IndexFunc(all, func(f Finding) bool { return f.Example != nil && slices.Index(f.keys, b.Divergence.Fault) == 0 })
	if finding := &all[max(at, 0)]; (at >= 0 || b.Divergence.Fault == "") && len(finding.Lines) == 0 {
		finding.Text = slices.Insert(finding.Text, 0, wording.DivergenceText(*b.Divergence))
	}
	return all
}

func (b builder) addLines(finding *Finding, locations []result.Location) {
	places := map[bool][]string{} // by whether they are confirmed
	for _, l := range locations {
		finding.Lines = append(finding.Lines, wording.LocationNotes(b.Result, l)...)
		places[wording.IsConfirmed(l)] = append(places[wording.IsConfirmed(l)], l.File+":"+strconv.Itoa(l.Line))
	}
	finding.places = wording.NonEmpty(
		labeled(wording.ConfirmedTitle+": ", strings.Join(places[true], " and ")),
		labeled(wording.SuspectedTitle+": ", strings.Join(places[false], " and ")),
	)
}
