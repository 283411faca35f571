package gen

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// LaterRules returns the catalogue indices of the mistakes that a stage's cases must not expose,
// because each of them merely omits a rule of a later stage. The result is empty for the last stage
// and for an unknown stage.
func LaterRules(track *cases.Track, stage string) []int {
	index := track.StageIndex(stage)
	if index < 0 {
		return nil
	}
	exceptions := track.Stages[index].Spares // mistakes that this stage's cases may expose nevertheless
	var entries []int
	for _, later := range track.Stages[index+1:] {
		for _, id := range later.LeftOut { // the mistakes of a program that lacks that stage
			if entry := track.Find(id); entry >= 0 && !slices.Contains(exceptions, id) {
				entries = append(entries, entry)
			}
		}
	}
	return entries
}

// mistakesUpTo returns the catalogue indices of the mistakes up to and including a stage,
// or all of them for "".
func mistakesUpTo(track *cases.Track, stage string) []int {
	var entries []int
	for entry := range track.Catalogue {
		if stage == "" || !isLater(track, track.Catalogue[entry].Stage, stage) {
			entries = append(entries, entry)
		}
	}
	return entries
}

func isLater(track *cases.Track, stage, than string) bool {
	return track.StageIndex(stage) > track.StageIndex(than)
}

// stageLimits describes the restrictions that a stage places on a generated trace.
type stageLimits struct {
	// laterVerbs lists the commands that only later stages introduce, as indices into Grammar.Verbs.
	laterVerbs []int
	// laterRules lists the mistakes that consist of omitting a rule of a later stage.
	laterRules []reference.Mutation
	// alternativeRules lists rules that also count as correct, because the trace format in use
	// leaves some behaviour unspecified; see [cases.OpenPoints].
	alternativeRules []reference.Mutation
}

// tolerated returns the changes to the rules with which a program must still pass a generated trace: the omission of a later
// stage's rule, and the alternative rules that the dialect accepts.
func (l stageLimits) tolerated() []reference.Mutation {
	return slices.Concat(l.laterRules, l.alternativeRules)
}

// areExceededBy reports whether a trace needs a command or a rule of a later stage.
func (l stageLimits) areExceededBy(trace *cases.Trace) bool {
	hasLaterVerb := slices.ContainsFunc(trace.Steps, func(step cases.Step) bool { return slices.Contains(l.laterVerbs, step.Command.Verb) })
	return hasLaterVerb || slices.ContainsFunc(l.laterRules, func(rule reference.Mutation) bool {
		return !slices.EqualFunc(trace.Expected(), trace.RepliesOf(trace.Model.NewSimulator(rule)), slices.Equal)
	})
}

// limitsOfStage returns the limits of a stage, or of the whole track for "".
func limitsOfStage(track *cases.Track, stage string) stageLimits {
	var limits stageLimits
	if track.Open != nil {
		limits.alternativeRules = track.Open.Choices
	}
	if stage == "" {
		return limits
	}
	for i, verb := range track.Grammar.Verbs {
		for _, later := range track.Stages[track.StageIndex(stage)+1:] {
			if slices.Contains(later.Verbs, verb.Name) {
				limits.laterVerbs = append(limits.laterVerbs, i)
			}
		}
	}
	for _, entry := range LaterRules(track, stage) {
		limits.laterRules = append(limits.laterRules, reference.Mutation{Entry: entry})
	}
	return limits
}

// StageNeeded returns the first stage, from that of a case on, at which a program has all the commands and rules to
// pass the case. It reports whether that is a later stage than the case's own.
func StageNeeded(track *cases.Track, c cases.Case) (stage cases.Stage, isLater bool) {
	at := track.StageIndex(c.Stage)
	if at < 0 {
		return cases.Stage{}, false
	}
	for limitsOfStage(track, track.Stages[at].ID).areExceededBy(c.Trace) { // the last stage has no limits
		at++
	}
	return track.Stages[at], track.Stages[at].ID != c.Stage
}
