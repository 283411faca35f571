package findings

import (
	"slices"
	"strconv"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// attachLines adds to each finding the source lines and the wrong variable that belong to it. Each of these has
// the key of its fault, as in [grader.Location.Fault]. It returns a finding for the rest, if there are any.
func (b builder) attachLines(all []Finding) []Finding {
	var taken []string
	for i := range all {
		keys := b.keysOf(all[i], all)
		b.addLines(&all[i], func(fault string) bool { return slices.Contains(keys, fault) }, all[i].Trace != nil)
		taken = append(taken, keys...)
	}
	var unattached Finding
	isLeftOver := func(fault string) bool {
		return !slices.Contains(taken, fault) && (b.Step == nil || fault != grader.FaultCrash)
	}
	// A variable is described by a command of its fault's trace, which this finding does not show.
	withVariable := b.Divergence != nil && b.Divergence.Fault == ""
	b.addLines(&unattached, isLeftOver, withVariable)
	if unattached.Place == "" && len(unattached.Suspected) == 0 {
		return nil
	}
	return []Finding{unattached}
}

// keysOf returns the keys by which lines refer to a finding.
func (b builder) keysOf(finding Finding, all []Finding) []string {
	keys := wording.NonEmpty(finding.Fault)
	for _, example := range b.Examples() { // a finding may have taken over the trace of another key
		hasKey := func(other Finding) bool { return other.Fault == example.Fault }
		if finding.Trace != nil && finding.Trace.Trace == example.Trace && !slices.ContainsFunc(all, hasKey) {
			keys = append(keys, example.Fault)
		}
	}
	crashes := finding.Trace != nil && finding.Trace.Verdict == grader.RunTimeError || finding.Case != nil && finding.Case.Verdict != grader.WrongAnswer
	if crashes && !slices.ContainsFunc(all, func(other Finding) bool { return other.Fault == grader.FaultCrash }) {
		keys = append(keys, grader.FaultCrash)
	}
	return keys
}

// addLines adds the locations whose fault belongs to a finding and, if withVariable is set, the variable.
func (b builder) addLines(finding *Finding, belongs func(fault string) bool, withVariable bool) {
	withVariable = withVariable && b.Divergence != nil && belongs(b.Divergence.Fault)
	var state, rest []wording.LocationNote
	if withVariable {
		state = []wording.LocationNote{{Text: wording.DivergenceText(*b.Divergence)}}
	}
	for _, location := range b.Locations {
		if !belongs(location.Fault) || location.Evidence == grader.EvidenceState && !withVariable {
			continue
		}
		if finding.Place == "" && !location.NotRun {
			finding.Place = location.File + ":" + strconv.Itoa(location.Line)
		}
		switch notes := wording.LocationNotes(b.Result, location); {
		case wording.IsConfirmed(location):
			finding.Confirmed = append(finding.Confirmed, notes...)
		case location.Evidence == grader.EvidenceState:
			state = append(state, notes...)
		default:
			rest = append(rest, notes...)
		}
	}
	finding.Suspected = slices.Concat(state, rest)
}
