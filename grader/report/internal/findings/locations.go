package findings

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// hasEdit reports whether an edit of the source helps against one of the faults.
func (b builder) hasEdit(keys ...string) bool {
	return slices.ContainsFunc(b.Locations, func(l result.Location) bool { return l.IsEdit() && slices.Contains(keys, l.Fault) })
}

// completeFix returns the edit, or the two, with which every visible case passes.
func (b builder) completeFix() []result.Location {
	return slices.DeleteFunc(slices.Clone(b.Locations), func(l result.Location) bool { return !l.FixesAll() })
}

// isFixedByLanguage reports whether one edit makes every case pass, and concerns how the language works and not a rule of
// the exercise, such as a loop that changes a copy.
func (b builder) isFixedByLanguage() bool {
	edits := b.completeFix()
	return len(edits) == 1 && (edits[0].Change == result.ChangeGlobal || edits[0].Subject == result.SubjectLoop || edits[0].Subject == result.SubjectDeclaration)
}

// oneForEachEdit keeps as many findings as it takes edits to make every case pass, since the other findings are then
// symptoms. It keeps all findings if a hidden case fails, because edits are not tried on hidden cases. It also keeps debug
// prints, which the search ignores.
func (b builder) oneForEachEdit(all []Finding) []Finding {
	edits := b.completeFix()
	if len(edits) == 0 || b.FailedHiddenCase() {
		return all
	}
	kept := map[int]bool{}
	for _, edit := range edits {
		if at := indexOf(all, edit.Fault); at >= 0 {
			kept[at] = true
		}
	}
	var faults []Finding
	for i, f := range all {
		isApart := f.Alarm || f.is(result.DebugPrint)
		if !isApart && len(kept) < len(edits) {
			kept[i] = true
		}
		if isApart || kept[i] {
			faults = append(faults, f)
		}
	}
	return faults
}

// withLines adds each source line to the finding that it belongs to. If one edit makes every case pass, its finding moves
// to the front. A line that belongs to no finding is added to the first one.
func (b builder) withLines(all []Finding) []Finding {
	if len(all) == 0 {
		return nil
	}
	if edits := b.completeFix(); len(edits) == 1 {
		at := max(0, indexOf(all, edits[0].Fault))
		all = slices.Concat(all[at:at+1], all[:at], all[at+1:])
	}
	locations := make([][]result.Location, len(all))
	for _, l := range wording.ShownLocations(b.Result) {
		at := indexOf(all, l.Fault)
		// An unfinished program may crash in a later stage, and that line is left out.
		if at >= 0 || b.Step == nil || l.Fault != result.FaultCrash {
			locations[max(at, 0)] = append(locations[max(at, 0)], l)
		}
	}
	for i := range all {
		b.addLines(&all[i], locations[i], i == 0)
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

// onlyMendsRule reports whether an edit was seen to do no more than make a broken rule hold.
func (b builder) onlyMendsRule(l result.Location) bool {
	isMended := func(rule result.Rule) bool { return rule.Key() == l.Fault }
	return l.Scope != nil && len(l.Scope.Stages) == 0 && slices.ContainsFunc(b.Rules, isMended)
}

func (b builder) addLines(finding *Finding, locations []result.Location, isFirst bool) {
	if len(locations) == 0 {
		return
	}
	// The confirmed places and the suspected ones are listed separately.
	places := map[bool][]string{}
	for _, l := range locations {
		// Of the faults that a finding lists, its example shows only the first.
		isShown := finding.is(l.Fault) && (len(finding.Items) == 0 || finding.keys[0] == l.Fault)
		finding.Lines = append(finding.Lines, wording.LocationNotes(b.Result, l, isFirst && isShown && finding.Example != nil)...)
		// An earlier fault can hide the harm that an edit of a right line does.
		confirmed := wording.IsConfirmed(l) && (isFirst || !b.onlyMendsRule(l))
		places[confirmed] = append(places[confirmed], l.File+":"+strconv.Itoa(l.Line))
	}
	finding.Places = wording.NonEmpty(
		labeled(wording.ConfirmedTitle+": ", strings.Join(places[true], " and ")),
		labeled(wording.SuspectedTitle+": ", strings.Join(places[false], " and ")),
	)
}
