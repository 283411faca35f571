package sourceedit

import (
	"regexp"
	"slices"
	"strings"
)

// A missing condition cannot be made of the text that a rule matches. A template can therefore have <offset> and <hw>,
// which stand for the program's own names of a fetch's offset and of the high watermark.

const (
	owner     = `(?:\w+(?:\.|->))*`
	watermark = `\w*(?i:hw|water)\w*`
	// nameReach is how many bytes before an edit a local name is sought.
	nameReach = 800
)

// withNames returns a template with each plausible choice of names for an edit at the given position.
func withNames(template, code string, at int) []string {
	if !strings.Contains(template, "<hw>") {
		return []string{template}
	}
	offsets := regexp.MustCompile(`[^\w.>]((?i:(?:fetch_?)?off(?:set)?))\b`).FindAllStringSubmatch(code[max(0, at-nameReach):at], -1)
	assigned := regexp.MustCompile(`(` + owner + `)(` + watermark + `) *= *[A-Za-z]`).FindStringSubmatch(code)
	if assigned == nil || offsets == nil && strings.Contains(template, "<offset>") {
		return nil
	}
	if offsets != nil {
		template = strings.ReplaceAll(template, "<offset>", offsets[len(offsets)-1][1])
	}
	names := []string{assigned[1] + assigned[2]}
	// The next mention, often a call that raises the watermark, shows how its owner is reached from here.
	if next := regexp.MustCompile(`(` + owner + `)` + watermark).FindStringSubmatch(code[at:]); next != nil {
		names = slices.Insert(names, 0, next[1]+assigned[2])
	}
	var templates []string
	for _, name := range slices.Compact(names) {
		templates = append(templates, strings.ReplaceAll(template, "<hw>", name))
	}
	return templates
}

// withWords returns a template with <word> replaced by each string constant of the source that is a word in capitals,
// provided that the matched text is one too.
func withWords(template, source, matched string) []string {
	if !strings.Contains(template, "<word>") {
		return []string{template}
	}
	word := regexp.MustCompile(`["'][A-Z_]{2,}["']`)
	if word.FindString(matched) != matched[1:len(matched)-1] {
		return nil
	}
	var templates []string
	for _, other := range slices.Compact(slices.Sorted(slices.Values(word.FindAllString(source, -1)))) {
		templates = append(templates, strings.ReplaceAll(template, "<word>", other))
	}
	return templates
}
