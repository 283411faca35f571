// Package typicaledits has the edits and names that are typical of a mistake in Kafka's rules, for the search for the
// faulty line. Package sourceedit has those that suit any program, and explains the notation.
package typicaledits

import (
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner/source/sourceedit"
)

// These values of [sourceedit.Rule.Fixes] match the ids of a mistake and of the rule that it breaks.
const (
	fallingHW = "hw-decreases|hw-never-falls"
	earlyJoin = "early-rejoin|no-early-join"
	lateJoin  = "rejoin-at-leader-leo|joins-at-hw"
)

const (
	owner       = `(?:\w+(?:\.|->))*`                                   // such as `this.` or `state->`, or nothing
	fetchOffset = `(?i:(?:fetch_?)?off(?:set)?)`                        // such as `off` or `fetchOffset`
	watermark   = `\w*(?i:hw|water)\w*`                                 // such as `hw` or `highWatermark`
	setsHW      = `(` + owner + watermark + `) *= *([A-Za-z][^;{}\n]*)` // such as `this.hw = low`, in two groups
	isr         = `[\w.>\[\]-]*(?i:isr|sync)\w*(?:\[[^\]\n]*\])?`       // such as `p->in_sync[i]`
	// joins matches code such as `inSync = true` or `isr.add(id)`.
	joins = isr + `(?: *= *(?:true|1)|\.(?:add|insert|push|push_back)\(BALANCED\))`
)

// AddTo returns a language's syntax with the typical edits and names.
func AddTo(s sourceedit.Syntax) *sourceedit.Syntax {
	s.Rules = slices.Clone(s.Rules)
	for _, rule := range rules(s) {
		rule.Rank, rule.Fill = sourceedit.RankUnlikely, withNames
		s.Rules = append(s.Rules, rule)
	}
	s.Quantities = []sourceedit.Quantity{
		// Offsets, such as `leaderLeo`; times, such as `fetch_ts` or `seenAt`; and brokers, such as `inSync`.
		{IsNumber: true, Names: regexp.MustCompile(`(?i:leo|off|hw|water|end|low|small)`)},
		{IsNumber: true,
			Names: regexp.MustCompile(`(?i:time|now|caught|lag)|(?:^|_)(?:t|ts|at|ms)$|[a-z](?:T|At|Ms)$`)},
		{IsCollection: true, Names: regexp.MustCompile(`(?i:isr|sync|replica|follower|broker|member|^ids$)`)},
	}
	return &s
}

// rules returns the edits that add or correct a comparison with the high watermark, or remove a needless one.
// The edits of an existing condition precede those that add an if, so that a wrong condition is reported on its own
// line, and not on that of its body.
func rules(s sourceedit.Syntax) []sourceedit.Rule {
	const (
		assign = `(OPERAND *= *OPERAND;?)` // such as `leo = offset;`
		before = `([\n;{)] *)`             // the "; " before a statement
		after  = `(?:;|( *\n))`            // the ";" or the line break after a statement
	)
	return []sourceedit.Rule{
		{Fixes: fallingHW + "|" + earlyJoin, Find: sourceedit.StraySemicolon, With: []string{"$1"}},
		// `offset >= lowest()` becomes `offset >= hw`.
		{Fixes: earlyJoin + "|" + lateJoin, Find: `(\b` + fetchOffset + ` *[<>]=? *)OPERAND`,
			With: []string{"${1}<hw>"}},
		// `if (a) hw = low;` becomes `if (a && low > hw) hw = low;`.
		narrowing(s, fallingHW, setsHW, "$5 > $4"),
		// `if (a) isr.add(id);` becomes `if (a && offset >= hw) isr.add(id);`.
		narrowing(s, earlyJoin, joins, "<offset> >= <hw>"),
		// `hw = low;` becomes `if (low > hw) { hw = low; }`.
		{Fixes: fallingHW, Find: before + setsHW + after, With: []string{"${1}if ($3 > $2) { $2 = $3; }$4"}},
		// `isr.add(id);` becomes `if (offset >= hw) { isr.add(id); }`.
		{Fixes: earlyJoin, Find: before + `(` + joins + `)` + after,
			With: []string{"${1}if (<offset> >= <hw>) { $2; }$3"}},
		// `if (offset >= leo) isr.add(id);` becomes `if (offset >= hw) isr.add(id);`.
		{Fixes: lateJoin, Find: `(?:>=|==) *OPERAND([^\n;]*\s*` + joins + `)`, With: []string{">= <hw>$1"}},
		// Remove an if that guards an assignment with a comparison. This rule comes before the one that changes the
		// comparison to !=, which would fix the program too, but would suggest a useless condition to the student.
		// `if (offset > leo) leo = offset;` becomes `leo = offset;`.
		{Fixes: "leo-never-back", Change: "unwrap", With: []string{"$1$2"},
			Find: `\bif *\(?OPERAND *[<>]=? *OPERAND\)?\s*(?:\{\s*` + assign + `\s*\}|` + assign + `)`},
		// `leo = max(leo, offset);` becomes `leo = offset;`.
		{Fixes: "leo-never-back", Find: `(= *)(?:\w+(?:\.|::))*max\((OPERAND), *(OPERAND)\)`,
			With: []string{"$1$2", "$1$3"}},
	}
}

// narrowing returns a rule that adds a test to the condition of an if whose body has a certain statement. The
// groups of the pattern statement are numbered from 4.
func narrowing(s sourceedit.Syntax, fixes, statement, test string) sourceedit.Rule {
	head := `(\bif *\()(BALANCED)(\)\s*(?:\{(?:[^{}]*;)?\s*)?` // such as `if (a) { f(); `
	if s.HasBareHeads {
		head = `(\bif +(?:[^{};\n]*; *)?)([^{};]*?)(\s*\{(?:[^{}]*[;\n])?\s*` // such as `if a := f(); a { g(); `
	}
	with := []string{"$1$2 && " + test + "$3", "$1($2) && " + test + "$3"}
	return sourceedit.Rule{Fixes: fixes, Find: head + statement + `)`, With: with}
}

// withNames fills in the placeholders <offset> and <hw> of a template with the program's names for the offset of a
// fetch and for the high watermark. It returns one template for each plausible choice, or nil if it finds no names.
func withNames(template string, m sourceedit.Match) []string {
	if !strings.Contains(template, "<hw>") {
		return []string{template}
	}
	// The pattern matches code such as `(offset` or `, fetch_off`.
	offsets := regexp.MustCompile(`[^\w.>](`+fetchOffset+`)\b`).FindAllStringSubmatch(m.Code[:m.Start], -1)
	// The pattern matches code such as `this.hw = low`.
	assigned := regexp.MustCompile(`(` + owner + `)(` + watermark + `) *= *[A-Za-z]`).FindStringSubmatch(m.Code)
	if assigned == nil || offsets == nil && strings.Contains(template, "<offset>") {
		return nil
	}
	if offsets != nil {
		template = strings.ReplaceAll(template, "<offset>", offsets[len(offsets)-1][1])
	}
	names := []string{assigned[1] + assigned[2]}
	// The high watermark may need another qualifier here than where it is assigned, such as "leader." in place of
	// "this.". So first try the qualifier of its next mention after the edit, which is often a call that raises it.
	if next := regexp.MustCompile(`(` + owner + `)` + watermark).FindStringSubmatch(m.Code[m.Start:]); next != nil {
		names = slices.Insert(names, 0, next[1]+assigned[2])
	}
	var templates []string
	for _, name := range slices.Compact(names) {
		templates = append(templates, strings.ReplaceAll(template, "<hw>", name))
	}
	return templates
}
