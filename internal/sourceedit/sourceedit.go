// Package sourceedit lists small edits of source text in languages whose syntax resembles C's. The grader
// tries them on a wrong program: an edit that makes every case pass reveals the faulty line.
//
// There is no parser. An edit is a pattern and its replacement, outside comments and strings, and the
// compiler rejects the edits that make no sense.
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
	// Rank says how likely the edit is to help, from 0 for an error typical of the language to 3 for unlikely.
	Rank int
	// Removes is set if the edit removes a statement.
	Removes bool
	// Shadows is set if the edit fixes a declaration that shadows a variable. Group 2 of Find must start
	// with the declared name. The edit is made only if an enclosing block has that name too.
	Shadows bool
	// Widens is set if the edit only avoids an overflow, and so matters only for numbers above 31 bits.
	Widens bool
}

// Syntax describes a language.
type Syntax struct {
	// Literals is a regular expression for the string and character literals that are not in double quotes.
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
	source = "\n" + source + "\n" // so that a pattern can match the first and the last line like any other
	code, lines := s.mask(source), strings.Split(source[1:], "\n")
	var edits []Edit
	seen := map[string]bool{source: true}
	for _, rule := range slices.Concat(s.Rules, sharedRules()) {
		pattern := regexp.MustCompile(expand(rule.Find))
		for _, match := range overlappingMatches(pattern, code) {
			start, end := match[0], match[1]
			if rule.Shadows && !inScope(code[:start+1], group(code, match, 2)) {
				continue
			}
			for _, template := range rule.With {
				edited := source[:start] + string(pattern.ExpandString(nil, template, source, match)) + source[end:]
				if !seen[edited] {
					seen[edited] = true
					edits = append(edits, difference(lines, strings.Split(edited[1:], "\n"), rule))
				}
			}
		}
	}
	return edits
}

// overlappingMatches is like [regexp.Regexp.FindAllStringSubmatchIndex], but resumes after the first token
// of each match. It thus also finds matches inside an earlier one, such as a nested call.
func overlappingMatches(pattern *regexp.Regexp, code string) [][]int {
	token := regexp.MustCompile(`^(?s:[\w.]+(?:->[\w.]+)*|[-+<>=!&|]+|.)`)
	var matches [][]int
	for from := 0; from < len(code); {
		match := pattern.FindStringSubmatchIndex(code[from:])
		if match == nil {
			break
		}
		for i := range match {
			if match[i] >= 0 {
				match[i] += from
			}
		}
		matches = append(matches, match)
		from = match[0] + len(token.FindString(code[match[0]:]))
	}
	return matches
}

// group returns the text of a match's nth group.
func group(code string, match []int, n int) string { return code[match[2*n]:match[2*n+1]] }

// inScope reports whether the first name in declared is already in scope, that is, whether it occurs in
// before, the preceding code, outside the blocks that have ended.
func inScope(before, declared string) bool {
	closedBlock := regexp.MustCompile(`(?:\([^(){}]*\)[^(){};\n]*)?\{[^{}]*\}`)
	for closedBlock.MatchString(before) {
		before = closedBlock.ReplaceAllString(before, ";")
	}
	name := regexp.MustCompile(`\w+`).FindString(declared)
	return regexp.MustCompile(`(?:^|[^\w.])` + name + `\b`).MatchString(before)
}

// difference returns the edit that turns the old lines into the edited ones. It leaves out the lines that
// they have in common at the start and at the end.
func difference(old, edited []string, rule Rule) Edit {
	start, end := 0, len(old)
	for start < min(end, len(edited))-1 && old[start] == edited[start] {
		start++
	}
	edited = edited[start:]
	for end > start && len(edited) > 0 && old[end-1] == edited[len(edited)-1] {
		end, edited = end-1, edited[:len(edited)-1]
	}
	return Edit{Line: start + 1, Start: start, End: end, Lines: slices.Clone(edited), Rule: rule}
}

// mask hides what is not to be edited, as [Rule.Find] describes. Every byte keeps its position.
func (s Syntax) mask(source string) string {
	const (
		comment      = `//.*|(?s:/\*.*?\*/)`
		directive    = `(?m:^[ \t]*(?:#[ \t]*(?:include|pragma|!?\[)|#!|(?:import|package|using|use) ).*)`
		doubleQuoted = `(?s:""".*?"""|"(?:\\.|[^"\\])*")`
	)
	hidden := regexp.MustCompile(comment + "|" + directive + "|" + doubleQuoted + "|" + s.Literals)
	interpolation := regexp.MustCompile("\\$\\{[^{}`]*\\}")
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
		if text[0] == '`' { // a template literal of JavaScript holds code in ${...}
			for _, at := range interpolation.FindAllStringIndex(text, -1) {
				start, end := at[0]+len("${"), at[1]-len("}")
				copy(masked[start:], s.mask(text[start:end]))
			}
		}
		return string(masked)
	})
	typeArguments := regexp.MustCompile(`[\w:]<(?:[\w:,.<>\[\]'?* ]|&\w)*>`)
	return typeArguments.ReplaceAllStringFunc(code, strings.NewReplacer("<", "@", ">", "@").Replace)
}
