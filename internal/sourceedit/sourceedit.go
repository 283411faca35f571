// Package sourceedit lists small edits of source text in languages whose syntax resembles C's. The grader
// tries them on a wrong program: an edit that removes a fault reveals the faulty line.
//
// There is no parser. An edit is a pattern and its replacement, outside comments and strings, and the
// compiler rejects the edits that make no sense.
//
// The edits of each language are in language_rules.go, and its [Allowlist] is in language_allowlists.go. A row of
// the toolchain's table of languages selects them by calling a function such as [Java]. Both are optional.
package sourceedit

import (
	"context"
	"iter"
	"regexp"
	"slices"
	"strings"
)

// A Rule describes one kind of edit.
type Rule struct {
	// Find is a regular expression. It sees comments as spaces, the text of a string as "#", and the angle
	// brackets of type arguments as "@". It may use the abbreviations in [expand]. A line starts after \n.
	Find string
	// With lists the replacements of the match, as templates for [regexp.Regexp.Expand]; see also [withNames] and [withWords].
	With []string
	// Rank says how likely the edit is to help, from 0 for an error typical of the language to 3 for unlikely.
	Rank int
	// Fixes, if set, is a regular expression for the keys of the faults against which the edit is tried first.
	Fixes string
	// Change is the kind of an edit to a whole statement, as a result names it: remove, move or unwrap.
	Change string
	// Shadows is set if the edit fixes a declaration that shadows a variable. Group 2 of Find must start
	// with the declared name. The edit is made only if an enclosing block has that name too.
	Shadows bool
	// Widens is set if the edit only avoids an overflow, and so matters only for numbers above 31 bits.
	Widens bool
}

// Syntax describes a language.
type Syntax struct {
	// Literals is a regular expression for the literals other than plain strings in double quotes.
	Literals string
	// Rules lists the language's own edits. Those that all languages share are added to them.
	Rules []Rule
	// Allowlist says which programs can be edited and run without a sandbox.
	Allowlist Allowlist
}

// AllRules returns the language's own rules and the shared ones, the likeliest first.
func (s Syntax) AllRules() []Rule {
	rules := slices.Concat(s.Rules, sharedRules())
	slices.SortStableFunc(rules, func(a, b Rule) int { return a.Rank - b.Rank })
	return rules
}

// An Edit replaces the bytes of a source from From up to To with Text.
type Edit struct {
	From, To int
	Text     string
}

// A File is a source to edit.
type File struct {
	// Both begin with an added \n, so that a pattern can match the first line like any other.
	source, code string
}

// Parse prepares a source, which must end with \n.
func (s Syntax) Parse(source string) File { return File{"\n" + source, s.mask("\n" + source)} }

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

// Edits yields the edits of one rule as it finds them. It stops when ctx ends.
func (f File) Edits(ctx context.Context, rule Rule) iter.Seq[Edit] {
	return func(yield func(Edit) bool) {
		pattern := regexp.MustCompile(expand(rule.Find))
		for match := range overlappingMatches(ctx, pattern, f.code) {
			if rule.Shadows && !inScope(f.code[:match[0]+1], group(f.code, match, 2)) {
				continue
			}
			var templates []string
			for _, template := range rule.With {
				for _, template := range withWords(template, f.source, f.source[match[0]:match[1]]) {
					templates = append(templates, withNames(template, f.code, match[0])...)
				}
			}
			for _, template := range templates {
				edit := f.difference(match[0], match[1], string(pattern.ExpandString(nil, template, f.source, match)))
				changes := edit.From < edit.To || edit.Text != ""
				if changes && !yield(edit) {
					return
				}
			}
		}
	}
}

// overlappingMatches is like [regexp.Regexp.FindAllStringSubmatchIndex], but resumes after the first token
// of each match. It thus also finds matches inside an earlier one, such as a nested call.
func overlappingMatches(ctx context.Context, pattern *regexp.Regexp, code string) iter.Seq[[]int] {
	return func(yield func([]int) bool) {
		token := regexp.MustCompile(`^(?s:[\w.]+(?:->[\w.]+)*|[-+<>=!&|]+|.)`)
		for from := 0; from < len(code) && ctx.Err() == nil; {
			match := pattern.FindStringSubmatchIndex(code[from:])
			for i := range match {
				if match[i] >= 0 {
					match[i] += from
				}
			}
			if match == nil || !yield(match) {
				return
			}
			from = match[0] + len(token.FindString(code[match[0]:]))
		}
	}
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

// difference returns the edit that replaces a part of f.source, without the bytes that stay the same at either end.
func (f File) difference(from, to int, text string) Edit {
	for from < to && text != "" && f.source[from] == text[0] {
		from, text = from+1, text[1:]
	}
	for from < to && text != "" && f.source[to-1] == text[len(text)-1] {
		to, text = to-1, text[:len(text)-1]
	}
	return Edit{max(0, from-1), max(0, to-1), text} // f.source has one more byte at its start
}

// mask hides what is not to be edited, as [Rule.Find] describes. Every byte keeps its position.
func (s Syntax) mask(source string) string {
	const directive = `(?m:^[ \t]*(?:#[ \t]*(?:include|pragma|!?\[)|#!|(?:import|package|using|use) ).*)`
	typeArguments := regexp.MustCompile(`[\w:]<(?:[\w:,.<>\[\]'?* ]|&\w)*>`)
	return typeArguments.ReplaceAllStringFunc(s.hide(source, directive), strings.NewReplacer("<", "@", ">", "@").Replace)
}

// hide turns strings into "#", and comments and the matches of the pattern directive into spaces.
func (s Syntax) hide(source, directive string) string {
	const (
		comment      = `//.*|(?s:/\*.*?\*/)`
		doubleQuoted = `(?s:""".*?"""|"(?:\\.|[^"\\])*")`
		// A slash after an operand is matched here, so that it cannot begin a regular expression of JavaScript.
		division = `(?:[\w)\]]|\+\+|--)(?:\s*/\s*[^\s/*"'\x60]\w*)+`
	)
	hidden := regexp.MustCompile(comment + "|" + directive + "|" + s.Literals + "|" + doubleQuoted + "|" + division)
	isDivision := regexp.MustCompile("^" + division)
	isString := regexp.MustCompile("^\\w*#*[\"'`]")
	interpolation := regexp.MustCompile("\\$\\{[^{}`]*\\}")
	return hidden.ReplaceAllStringFunc(source, func(text string) string {
		if isDivision.MatchString(text) {
			return text
		}
		masked, fill := []byte(text), byte(' ')
		if isString.MatchString(text) {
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
				copy(masked[start:], s.hide(text[start:end], directive))
			}
		}
		return string(masked)
	})
}
