package sourceedit

import (
	"regexp"
	"slices"
	"strings"
)

// Some edits add a condition that the program lacks, such as "offset >= hw". The variables of that condition do not
// occur in the text that the rule matches. A replacement template can therefore contain the placeholders <offset> and
// <hw>, which stand for the program's own names for the offset of a fetch and for the high watermark.

const (
	// owner matches the qualifier before a field's name, such as "this." or "state->". It may be empty.
	owner = `(?:\w+(?:\.|->))*`
	// fetchOffset matches a name that probably means the offset of a fetch, such as off or fetchOffset.
	fetchOffset = `(?i:(?:fetch_?)?off(?:set)?)`
	// watermark matches a name that probably means the high watermark, such as hw or highWatermark.
	watermark = `\w*(?i:hw|water)\w*`
)

// withNames fills in the placeholders <offset> and <hw> of a replacement template, for an edit at position at in code.
// It guesses the program's names for these variables, and returns one template for each plausible choice, or nil if it
// finds no names. A template without <hw> is returned unchanged.
func withNames(template, code string, at int) []string {
	if !strings.Contains(template, "<hw>") {
		return []string{template}
	}
	// The pattern matches code such as `(offset` or `, fetch_off`.
	offsets := regexp.MustCompile(`[^\w.>](`+fetchOffset+`)\b`).FindAllStringSubmatch(code[:at], -1)
	// The pattern matches code such as `this.hw = low`.
	assigned := regexp.MustCompile(`(` + owner + `)(` + watermark + `) *= *[A-Za-z]`).FindStringSubmatch(code)
	if assigned == nil || offsets == nil && strings.Contains(template, "<offset>") {
		return nil
	}
	if offsets != nil {
		template = strings.ReplaceAll(template, "<offset>", offsets[len(offsets)-1][1])
	}
	names := []string{assigned[1] + assigned[2]}
	// The high watermark may need another qualifier here than where it is assigned, such as "leader." in place of
	// "this.". So first try the qualifier of its next mention after the edit, which is often a call that raises it.
	if next := regexp.MustCompile(`(` + owner + `)` + watermark).FindStringSubmatch(code[at:]); next != nil {
		names = slices.Insert(names, 0, next[1]+assigned[2])
	}
	var templates []string
	for _, name := range slices.Compact(names) {
		templates = append(templates, strings.ReplaceAll(template, "<hw>", name))
	}
	return templates
}

// withWords fills in the placeholder <word> of a replacement template. It returns one template for each string literal
// in the source that is a word in capitals, such as "NOT_LEADER". The argument matched is the text that the rule
// matched: a string literal with one character on either side. If that literal is not a word in capitals, withWords
// returns nil. A template without <word> is returned unchanged.
func withWords(template, source, matched string) []string {
	if !strings.Contains(template, "<word>") {
		return []string{template}
	}
	word := regexp.MustCompile(`["'][A-Z_]{2,}["']`) // such as `"NOT_LEADER"`
	if word.FindString(matched) != matched[1:len(matched)-1] {
		return nil
	}
	var templates []string
	for _, other := range slices.Compact(slices.Sorted(slices.Values(word.FindAllString(source, -1)))) {
		templates = append(templates, strings.ReplaceAll(template, "<word>", other))
	}
	return templates
}
