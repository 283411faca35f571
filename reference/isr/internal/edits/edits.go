// Package edits generates small changes to the correct rules of the isr track, much as a mutation
// testing tool does for source code. An edit changes an operand, an operator, the target of an
// assignment, or the position of a statement in the pseudo-code of the course lesson. Most edits are
// data values, from which both their behaviour and their description are derived.
//
// The diagnosis uses the edits as decoys, which are wrong rules that keep a merely similar mistake
// from being named. It also uses them to say what a program does when no mistake in the catalogue
// explains its output.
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

// explicitEdit is an edit whose behaviour and description are both written out, rather than derived
// from data.
type explicitEdit struct {
	rulesField  string
	description reference.Edit
	change      func(*isr.Rules)
}

func (e explicitEdit) field() string            { return e.rulesField }
func (e explicitEdit) apply(r *isr.Rules)       { e.change(r) }
func (e explicitEdit) describe() reference.Edit { return e.description }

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
	priorRare = iota + 1
	priorPossible
	priorPlausible
	priorCommon
)

// Group holds the edits that change one field of isr.Rules.
type Group struct {
	Field string
	// Wraps is set if the edits wrap the current rule instead of replacing it. The current rule may
	// be one that a mistake has installed.
	Wraps bool
	// Variants has one function for each edit of the group. Calling the function applies the edit to the rules.
	Variants []func(*isr.Rules)
	// Describe returns the description of the edit with the given index in Variants.
	Describe func(variant int) reference.Edit
}

// Groups returns all edits, grouped by the field of isr.Rules that they change. The groups that replace a rule come
// before those that wrap one. Edits from several groups must be applied in that order, because replacing a rule
// discards its wrappers.
func Groups() []Group {
	replacing := slices.Concat(comparisonEdits(), assignmentEdits(), moveEdits(), []edit{swapEdit()}, watermarkEdits())
	wrapping := slices.Concat(sideEffectEdits(), startEdits(), inputEdits(), stepEdits(), sharingEdits(), removalEdits(), partialLoopEdits())
	const wraps = true
	return append(groupByField(replacing, !wraps), groupByField(wrapping, wraps)...)
}

// groupByField returns one group per field, in the order in which the fields first appear.
func groupByField(edits []edit, wraps bool) []Group {
	var fields []string
	byField := map[string][]edit{}
	for _, e := range edits {
		if byField[e.field()] == nil {
			fields = append(fields, e.field())
		}
		byField[e.field()] = append(byField[e.field()], e)
	}
	var groups []Group
	for _, field := range fields {
		members := byField[field]
		group := Group{Field: field, Wraps: wraps, Describe: func(i int) reference.Edit { return members[i].describe() }}
		for _, e := range members {
			group.Variants = append(group.Variants, e.apply)
		}
		groups = append(groups, group)
	}
	return groups
}
