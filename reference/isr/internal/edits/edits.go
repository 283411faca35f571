package edits

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// edit is one change to the lesson.
type edit interface {
	// field names the field of isr.Rules that the edit replaces or wraps.
	field() string
	apply(r *isr.Rules)
	describe() reference.Edit
}

// The rules that a description can name.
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

// Priors order the causes of one behaviour. They are estimates.
const (
	rare = iota + 1
	possible
	plausible
	common
)

// Group is the edits of one field of isr.Rules.
type Group struct {
	Field string
	// Wraps is set if the edits keep the rule that they find, which may be a mistake's.
	Wraps    bool
	Ways     []func(*isr.Rules)
	Describe func(way int) reference.Edit
}

// Groups returns all edits. Apply them in this order.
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
	add(true, slices.Concat(sideEffectEdits(), startEdits(), inputEdits(), orderEdits(), dataEdits()))
	return groups
}
