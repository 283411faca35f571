package findings

import (
	"slices"
	"strconv"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// attachLines gives each finding the lines and the variable that running showed to belong to it. It returns
// a finding for the others, if there are any.
func (b builder) attachLines(all []Finding) []Finding {
	var taken []string
	for i := range all {
		keys := b.keysOf(all[i], all)
		b.addLines(&all[i], func(fault string) bool { return slices.Contains(keys, fault) }, all[i].Trace != nil)
		taken = append(taken, keys...)
	}
	var apart Finding
	// A variable is described by a command of its trace, which no finding shows here.
	b.addLines(&apart, func(fault string) bool {
		return !slices.Contains(taken, fault) && (b.Step == nil || fault != grader.FaultCrash)
	},
		b.Divergence != nil && b.Divergence.Fault == "")
	if apart.Place == "" && len(apart.Suspected) == 0 {
		return nil
	}
	return []Finding{apart}
}

// keysOf returns the keys by which lines refer to a finding.
func (b builder) keysOf(one Finding, all []Finding) []string {
	keys := wording.NonEmpty(one.Fault)
	for _, example := range b.Examples() { // a finding may have taken over the trace of another key
		hasKey := func(other Finding) bool { return other.Fault == example.Fault }
		if one.Trace != nil && one.Trace.Trace == example.Trace && !slices.ContainsFunc(all, hasKey) {
			keys = append(keys, example.Fault)
		}
	}
	crashes := one.Trace != nil && one.Trace.Verdict == grader.RunTimeError || one.Case != nil && one.Case.Verdict != grader.WrongAnswer
	if crashes && !slices.ContainsFunc(all, func(other Finding) bool { return other.Fault == grader.FaultCrash }) {
		keys = append(keys, grader.FaultCrash)
	}
	return keys
}

// addLines adds the locations whose fault belongs to a finding and, if withVariable is set, the variable.
func (b builder) addLines(one *Finding, belongs func(fault string) bool, withVariable bool) {
	withVariable = withVariable && b.Divergence != nil && belongs(b.Divergence.Fault)
	var state, rest []wording.LocationNote
	if withVariable {
		state = []wording.LocationNote{{Text: wording.DivergenceText(*b.Divergence)}}
	}
	for _, location := range b.Locations {
		if !belongs(location.Fault) || location.Evidence == grader.EvidenceState && !withVariable {
			continue
		}
		if one.Place == "" && !location.NotRun {
			one.Place = location.File + ":" + strconv.Itoa(location.Line)
		}
		switch notes := wording.LocationNotes(b.Result, location); {
		case wording.IsConfirmed(location):
			one.Confirmed = append(one.Confirmed, notes...)
		case location.Evidence == grader.EvidenceState:
			state = append(state, notes...)
		default:
			rest = append(rest, notes...)
		}
	}
	one.Suspected = slices.Concat(state, rest)
}
