package edits

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// edit is one small change to the correct rules.
type edit interface {
	// field names the field of isr.Rules that the edit replaces or wraps.
	field() string
	apply(r *isr.Rules)
	describe() reference.Edit
}

// The values of reference.Edit.Rule, which says which rule an edit changes.
const (
	ruleStart     = "start"
	ruleAppend    = "append"
	ruleFetch     = "fetch"
	ruleCaughtUp  = "caught-up"
	ruleLEO       = "follower-leo"
	ruleLastFetch = "last-fetch"
	ruleJoin      = "join"
	ruleShrink    = "shrink"
	ruleWatermark = "high-watermark"
	ruleWrites    = "writes"
)

// The values of reference.Edit.Prior, from least to most likely. They are estimates, used to rank
// edits that produce the same output.
const (
	rare = iota + 1
	possible
	plausible
	common
)

// Group holds the edits that change one field of isr.Rules. Ways has one function per edit, which
// applies it, and Describe takes an index into Ways.
type Group struct {
	Field string
	// Wraps is set if the edits wrap the current rule instead of replacing it. The current rule may
	// be one that a mistake has installed.
	Wraps    bool
	Ways     []func(*isr.Rules)
	Describe func(way int) reference.Edit
}

// Groups returns all edits, grouped by the field that they change. Edits from several groups must
// be applied in the order of the groups.
func Groups() []Group {
	var groups []Group
	add := func(wraps bool, all []edit) {
		for len(all) > 0 {
			field := all[0].field()
			inField := func(e edit) bool { return e.field() == field }
			same := slices.DeleteFunc(slices.Clone(all), func(e edit) bool { return !inField(e) })
			group := Group{Field: field, Wraps: wraps, Describe: func(way int) reference.Edit { return same[way].describe() }}
			for _, one := range same {
				group.Ways = append(group.Ways, one.apply)
			}
			groups, all = append(groups, group), slices.DeleteFunc(all, inField)
		}
	}
	add(false, slices.Concat(comparisonEdits(), assignmentEdits(), watermarkEdits()))
	add(true, slices.Concat(sideEffectEdits(), startEdits(), inputEdits(), orderEdits(), sharingEdits(), dataEdits(), loopEdits()))
	return groups
}
