// Package sourceedit lists small edits of source text in languages whose syntax resembles C's. It has no
// parser: an edit is a pattern and its replacement, outside comments and strings, and the compiler rejects
// the edits that make no sense.
package sourceedit

import (
	"regexp"
	"slices"
	"strings"
)

// A Rule describes one kind of edit.
type Rule struct {
	// Find is a regular expression. It sees comments as spaces, the text of a string as "#", and the angle
	// brackets of type arguments as "@". It may use the abbreviations in [expand]. A line starts after \n.
	Find string
	// With lists the replacements of the match, as templates for [regexp.Regexp.Expand].
	With []string
	// Rank orders the rules, from 0 for a language's own slips to 3 for unlikely edits.
	Rank int
	// Removes is set if the edit removes a statement.
	Removes bool
	// Shadows is set if the second group starts with a name that is being declared. The edit is then
	// made only if an enclosing block has that name too.
	Shadows bool
	// Widens is set if the edit matters only for numbers of more than 31 bits.
	Widens bool
}

// Syntax describes a language.
type Syntax struct {
	// Literals is a regular expression for the strings that are not in double quotes.
	Literals string
	// Rules lists the language's own edits. Those that all languages share are added to them.
	Rules []Rule
}

// An Edit replaces the lines from Start up to End, which count from 0.
type Edit struct {
	Line       int // the line to report, from 1
	Start, End int
	Lines      []string // without \n
	Rule       Rule
}

// expand replaces the abbreviations in a pattern: BALANCED is text with balanced parentheses, OPERAND is a
// name or number with any fields, calls and indexes, and ARGUMENT is one argument of a call.
func expand(pattern string) string {
	const balanced = `(?:[^()]|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))*`
	return strings.NewReplacer(
		"BALANCED", balanced,
		"OPERAND", `\w+(?:(?:\.|->|::)\w+|\(`+balanced+`\)|\[[^\]\n]*\])*`,
		"ARGUMENT", `(?:[^(),\n]|\(`+balanced+`\))+`,
	).Replace(pattern)
}

// Edits returns the distinct edits of a source, in the order of the rules.
func (s Syntax) Edits(source string) []Edit {
	source = "\n" + source + "\n"
	code, lines := s.mask(source), strings.Split(source[1:], "\n")
	var edits []Edit
	seen := map[string]bool{source: true}
	for _, rule := range slices.Concat(s.Rules, sharedRules()) {
		for pattern, match := range matches(rule.Find, code) {
			if rule.Shadows && !inScope(code[:match[0]+1], code[match[4]:match[5]]) {
				continue
			}
			for _, template := range rule.With {
				edited := source[:match[0]] + string(pattern.ExpandString(nil, template, source, match)) + source[match[1]:]
				if !seen[edited] {
					seen[edited] = true
					edits = append(edits, difference(lines, strings.Split(edited[1:], "\n"), rule))
				}
			}
		}
	}
	return edits
}

// matches yields the matches of a pattern, including those inside an earlier one, such as a nested call.
func matches(find, code string) func(func(*regexp.Regexp, []int) bool) {
	pattern, token := regexp.MustCompile(expand(find)), regexp.MustCompile(`^(?s:[\w.]+(?:->[\w.]+)*|[-+<>=!&|]+|.)`)
	return func(yield func(*regexp.Regexp, []int) bool) {
		for from := 0; from < len(code); {
			match := pattern.FindStringSubmatchIndex(code[from:])
			for i := range match {
				if match[i] >= 0 {
					match[i] += from
				}
			}
			if match == nil || !yield(pattern, match) {
				return
			}
			from = match[0] + len(token.FindString(code[match[0]:]))
		}
	}
}

// inScope reports whether the first name in declared occurs in the code before it, outside the blocks that
// have ended.
func inScope(before, declared string) bool {
	ended := regexp.MustCompile(`(?:\([^(){}]*\)[^(){};\n]*)?\{[^{}]*\}`)
	for ended.MatchString(before) {
		before = ended.ReplaceAllString(before, ";")
	}
	return regexp.MustCompile(`(?:^|[^\w.])` + regexp.MustCompile(`\w+`).FindString(declared) + `\b`).MatchString(before)
}

// difference returns the edit that turns the old lines into the edited ones.
func difference(old, edited []string, rule Rule) Edit {
	start, end := 0, len(old)
	for start < min(end, len(edited))-1 && old[start] == edited[start] {
		start++
	}
	for edited = edited[start:]; end > start && len(edited) > 0 && old[end-1] == edited[len(edited)-1]; end-- {
		edited = edited[:len(edited)-1]
	}
	return Edit{Line: start + 1, Start: start, End: end, Lines: slices.Clone(edited), Rule: rule}
}

// mask hides what is not to be edited, as [Rule.Find] describes. Every byte keeps its position.
func (s Syntax) mask(source string) string {
	hidden := regexp.MustCompile(`//.*|(?s:/\*.*?\*/)|(?m:^[ \t]*(?:#[ \t]*(?:include|pragma|!?\[)|#!|(?:import|package|using|use) ).*)|` +
		`(?s:""".*?"""|"(?:\\.|[^"\\])*")|` + s.Literals)
	embedded := regexp.MustCompile("\\$\\{[^{}`]*\\}")
	code := hidden.ReplaceAllStringFunc(source, func(text string) string {
		masked, fill := []byte(text), byte(' ')
		if strings.ContainsAny(text[:1], "\"'`") {
			fill = '#'
		}
		for i := range masked {
			if masked[i] != '\n' && masked[i] != '\r' {
				masked[i] = fill
			}
		}
		for _, at := range embedded.FindAllStringIndex(text, -1) {
			if text[0] == '`' { // a template of JavaScript holds code
				copy(masked[at[0]+2:], s.mask(text[at[0]+2:at[1]-1]))
			}
		}
		return string(masked)
	})
	typeArguments := regexp.MustCompile(`[\w:]<(?:[\w:,.<>\[\]'?* ]|&\w)*>`)
	return typeArguments.ReplaceAllStringFunc(code, strings.NewReplacer("<", "@", ">", "@").Replace)
}
