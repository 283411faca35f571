package findings

import (
	"slices"
	"strconv"

	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
)

// attachLines adds to each finding the suspected source lines that belong to it, and the first variable that
// holds a wrong value (b.Divergence) if that does. Lines and variable name their fault by a key, the string in
// their field Fault. It returns one more finding for those that belong to none, if there are any.
func (b builder) attachLines(all []Finding) []Finding {
	var taken []string
	for i := range all {
		keys := b.keysOf(all[i], all)
		b.addLines(&all[i], func(fault string) bool { return slices.Contains(keys, fault) }, all[i].Trace != nil)
		taken = append(taken, keys...)
	}
	var unattached Finding
	isLeftOver := func(fault string) bool {
		return !slices.Contains(taken, fault) && (b.Step == nil || fault != result.FaultCrash) // an unfinished program may crash in later stages
	}
	// The text about a variable refers to a command of its fault's trace. This finding has no trace, so it gets
	// only a variable that belongs to no fault.
	withVariable := b.Divergence != nil && b.Divergence.Fault == ""
	b.addLines(&unattached, isLeftOver, withVariable)
	if len(unattached.Confirmed)+len(unattached.Suspected) == 0 {
		return nil
	}
	return []Finding{unattached}
}

// keysOf returns the keys by which lines refer to a finding.
func (b builder) keysOf(finding Finding, all []Finding) []string {
	keys := append(wording.NonEmpty(finding.Fault), finding.otherFaults...)
	for _, example := range b.Examples() { // a finding may show the trace of a fault that has no finding of its own
		hasKey := func(other Finding) bool { return other.Fault == example.Fault }
		if finding.Trace != nil && finding.Trace.Trace == example.Trace && !slices.ContainsFunc(all, hasKey) {
			keys = append(keys, example.Fault)
		}
	}
	crashes := finding.Trace != nil && finding.Trace.Verdict == result.RunTimeError || finding.Case != nil && finding.Case.Verdict != result.WrongAnswer
	if crashes && !slices.ContainsFunc(all, func(other Finding) bool { return other.Fault == result.FaultCrash }) {
		keys = append(keys, result.FaultCrash)
	}
	return keys
}

// addLines adds the locations whose fault belongs to a finding and, if withVariable is set, the variable.
func (b builder) addLines(finding *Finding, belongs func(fault string) bool, withVariable bool) {
	withVariable = withVariable && b.Divergence != nil && belongs(b.Divergence.Fault)
	if withVariable {
		finding.Suspected = []wording.LocationNote{{Text: wording.DivergenceText(*b.Divergence)}}
	}
	for _, location := range wording.ShownLocations(b.Result) {
		if !belongs(location.Fault) {
			continue
		}
		if finding.Place == "" && (wording.IsConfirmed(location) || location.Evidence == result.EvidenceCrash) {
			finding.Place = location.File + ":" + strconv.Itoa(location.Line)
		}
		if notes := wording.LocationNotes(b.Result, location); wording.IsConfirmed(location) {
			finding.Confirmed = append(finding.Confirmed, notes...)
		} else {
			finding.Suspected = append(finding.Suspected, notes...)
		}
	}
}
