// Package sourceedit lists small edits of source text in languages whose syntax resembles C's. The grader
// tries them on a wrong program: an edit that removes a fault reveals the faulty line.
//
// There is no grammar. An edit is a pattern and its replacement, outside comments and strings, or a change of the statements
// that blocks.go finds. The compiler rejects the edits that make no sense. schema.go puts many edits into one source.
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

	"isrgrade/runner/source/scan"
)

// A Rule describes one kind of edit.
type Rule struct {
	// Find is a regular expression for the code to edit. It is matched against a masked copy of the source, in which
	// each tab and each byte of a comment is a space, each byte of a string literal is "#", the angle brackets of
	// type arguments are "@", and the "#" of a private name in JavaScript is "_".
	// It may use the abbreviations in [expand]. To match the start of a line, use \n; the first
	// line is preceded by one too.
	Find string
	// With lists the replacements of the match, as templates for [regexp.Regexp.Expand].
	With []string
	// Fill, if not nil, turns each of those into any number of templates, such as one for each name that the program
	// has.
	Fill func(template string, m Match) []string
	// Rank says how likely the edit is to help, from [RankTypical] to [RankLastResort].
	Rank int
	// Fixes, if not empty, is a regular expression for the ids of the mistakes and rules that this edit typically
	// fixes. If one of the program's findings has such an id, the edit is tried first.
	Fixes string
	// Change is set for an edit of whole statements, and says what the edit does in the words of the grader's result:
	// "remove", "move", "unwrap" (drop the if around a statement) or "remove-test" (keep one of two branches). It is
	// empty for other edits.
	Change string
	// Shadows is set if the edit fixes a declaration that shadows a variable. Group 2 of Find must start
	// with the declared name. The edit is made only if an enclosing block has that name too.
	Shadows bool
	// Widens is set if the edit only fixes an overflow of 32-bit integers. Such an edit is tried only if the failing
	// traces have large numbers.
	Widens bool
	// IsBroad is set if the rule makes so many edits that some of them remove one symptom of a fault by chance.
	IsBroad bool

	// minDepth is the number of braces that must be open at the start of a match.
	minDepth int
	// edit, if not nil, replaces Find and With. It returns the edits of one statement.
	edit func(File, *statement) []Edit
}

// A Match is a match of [Rule.Find]. Start and End are positions in both the Source and its masked Code.
type Match struct {
	Source, Code string
	Start, End   int
}

// Syntax holds what this package needs to know about one programming language.
type Syntax struct {
	Literals scan.Literals
	// Rules lists the language's own edits. Those that all languages share are added to them.
	Rules []Rule
	// Quantities lists what the names of variables may suggest. The first that matches a name applies.
	Quantities []Quantity
	// Allowlist says which programs can be edited and run without a sandbox.
	Allowlist Allowlist
	// Switch selects an edit of a [Schema]. It is unset if the language needs no schema, because it has no compiler. Such a
	// language also has statements outside of functions.
	Switch Switch
	// BuildCost is about how many runs of a schema take as long as one build.
	BuildCost int
	// HasSlowErrors is set if the compiler takes seconds to reject the senseless edits of a large schema.
	HasSlowErrors bool
	// LoopCheck is a call that throws an error if a screener's limit on iterations is reached, and otherwise returns false.
	// It is empty if the language has no screener. FILE has the same meaning as in a [Switch].
	LoopCheck string
	// Complement is the operator that inverts all bits, if that is not "~".
	Complement string
	// EndsAtNewline is set if a statement needs no semicolon. HasBareHeads is set if the head of an if or a loop needs no
	// parentheses, and its body needs braces.
	EndsAtNewline, HasBareHeads bool
}

// AllRules returns the language's own rules and the shared ones, the likeliest first.
func (s Syntax) AllRules() []Rule {
	rules := slices.Concat(s.Rules, sharedRules(), s.elseRules(), s.bitRules(), statementRules())
	slices.SortStableFunc(rules, func(a, b Rule) int { return a.Rank - b.Rank })
	return rules
}

// An Edit replaces the bytes of a source from From up to To with Text.
type Edit struct {
	From, To int
	Text     string
	Line     int    // the line to report, from 1
	Note     string // describes a move
}

// A File is the text of a source file, prepared for finding edits in it.
type File struct {
	// source is the file's text, and code is its masked copy, against which [Rule.Find] is matched. Both begin with an
	// added \n, so that a pattern can match the first line like any other.
	source, code string
	syntax       Syntax
	statements   []*statement
	references   []reference
	usages       map[string]usage    // by [reference.usageKey]
	quantities   map[string]Quantity // what each name seems to hold
}

// Parse prepares the text of a source file for [File.Edits]. The text must come from [Syntax.Normalize].
func (s Syntax) Parse(source string) File {
	f := File{source: "\n" + source, code: s.mask("\n" + source), syntax: s}
	whole := &block{isCode: s.Switch == Switch{}}
	(&blockParser{Syntax: s, code: s.withoutMacros(f.code)}).parseBlock(whole)
	f.statements = whole.appendStatements(nil)
	f.findReferences()
	f.findQuantities()
	return f
}

// expand replaces the abbreviations in a pattern: BALANCED is text with balanced parentheses, OPERAND is a
// name or number with any fields, calls and indexes, and ARGUMENT is one argument of a call.
func expand(pattern string) string {
	const balanced = `(?:[^()]|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))*` // such as `a, f(b, (c))`
	return strings.NewReplacer(
		"BALANCED", balanced,
		"OPERAND", `\w+(?:(?:[?!]?\.|->|::)\w+|\(`+balanced+`\)|\[[^\]\n]*\])*`, // such as `p->all[i].size()`
		"ARGUMENT", `(?:[^(){},\n]|\{[^{}\n]*\}|\(`+balanced+`\))+`, // such as `a + f(b, c)`
	).Replace(pattern)
}

// Edits yields each edit that the rule can make in the file, one at a time. It stops when ctx is done.
func (f File) Edits(ctx context.Context, rule Rule) iter.Seq[Edit] {
	if rule.edit == nil {
		return f.patternEdits(ctx, rule)
	}
	return func(yield func(Edit) bool) {
		for _, s := range f.statements {
			if !s.isCode() || ctx.Err() != nil {
				continue
			}
			for _, edit := range rule.edit(f, s) {
				if !yield(edit) {
					return
				}
			}
		}
	}
}

func (f File) patternEdits(ctx context.Context, rule Rule) iter.Seq[Edit] {
	return func(yield func(Edit) bool) {
		pattern := regexp.MustCompile(expand(rule.Find))
		for match := range overlappingMatches(ctx, pattern, f.code) {
			if rule.Shadows && !inScope(f.code[:match[0]+1], group(f.code, match, 2)) {
				continue
			}
			if before := f.code[:match[0]]; rule.minDepth > 0 && strings.Count(before, "{")-strings.Count(before, "}") < rule.minDepth {
				continue
			}
			templates := rule.With
			if rule.Fill != nil {
				templates = nil
				for _, template := range rule.With {
					templates = append(templates, rule.Fill(template, Match{f.source, f.code, match[0], match[1]})...)
				}
			}
			for _, template := range templates {
				edit := f.difference(match[0], match[1], string(pattern.ExpandString(nil, template, f.source, match)))
				changes := edit.From < edit.To || edit.Text != ""
				if changes && f.keepsSyntax(edit) && !yield(edit) {
					return
				}
			}
		}
	}
}

// keepsSyntax rejects an edit that adds an else that no if precedes. After such an error, a compiler cannot check the other edits
// of a schema.
func (f File) keepsSyntax(e Edit) bool {
	if strings.TrimSpace(e.Text) != "else" {
		return true
	}
	following := strings.TrimLeft(f.code[e.To+1:], " ")
	s := f.statementAt(len(f.code) - len(following))
	if s == nil || s.neighbor(-1) == nil {
		return false
	}
	before := f.ownCode(s.neighbor(-1))
	return ifPattern().MatchString(before) && !strings.HasSuffix(before, "else {}")
}

// overlappingMatches is like [regexp.Regexp.FindAllStringSubmatchIndex], but resumes after the first token
// of each match. It thus also finds matches inside an earlier one, such as a nested call.
func overlappingMatches(ctx context.Context, pattern *regexp.Regexp, code string) iter.Seq[[]int] {
	return func(yield func([]int) bool) {
		token := regexp.MustCompile(`^(?s:[\w.]+(?:->[\w.]+)*|[-+<>=!&|]+| +|.)`) // such as `p->leo`, `<=` or `(`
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

// inScope reports whether a declaration shadows a variable. The argument declared begins with the declared name, and
// before is all the code that precedes the declaration. The name counts as already in scope if it occurs in that code
// outside the blocks that have been closed.
func inScope(before, declared string) bool {
	closedBlock := regexp.MustCompile(`(?:\([^(){}]*\)[^(){};\n]*)?\{[^{}]*\}`) // such as `(int a) { f(a); }`
	for closedBlock.MatchString(before) {
		before = closedBlock.ReplaceAllString(before, ";")
	}
	name := regexp.MustCompile(`\w+`).FindString(declared)
	return regexp.MustCompile(`(?:^|[^\w.])` + name + `\b`).MatchString(before)
}

// difference returns the edit that replaces f.source[from:to] with text. It trims the prefix and the suffix that the
// old and the new text have in common, so that the edit covers only what changes.
func (f File) difference(from, to int, text string) Edit {
	text = maskedPrivateName().ReplaceAllStringFunc(text, func(name string) string {
		if private := ".#" + name[len("._"):]; strings.Contains(f.source, private) {
			return private
		}
		return name
	})
	for from < to && text != "" && f.source[from] == text[0] {
		from, text = from+1, text[1:]
	}
	for from < to && text != "" && f.source[to-1] == text[len(text)-1] {
		to, text = to-1, text[:len(text)-1]
	}
	return Edit{From: max(0, from-1), To: max(0, to-1), Text: text, Line: max(1, f.lineOf(from))} // subtract 1 for the \n that Parse added at the start of f.source
}

// mask returns the copy of source that [Rule.Find] is matched against. It blanks out tabs, comments, imports and similar
// directives, replaces strings with "#", and replaces the angle brackets of type arguments with "@". Every byte keeps
// its position, so a match in the copy is also a range of the source.
func (s Syntax) mask(source string) string {
	code := s.hide(strings.ReplaceAll(source, "\t", " "))
	if s.Literals == scan.JavaScript {
		code = maskPrivateNames(code, source)
	}
	code = directive.ReplaceAllStringFunc(code, func(line string) string { return strings.Repeat(" ", len(line)) })
	return typeArguments.ReplaceAllStringFunc(code, strings.NewReplacer("<", "@", ">", "@").Replace)
}

// maskPrivateNames turns each name such as #leo into _leo, so that the patterns see a word and no string.
func maskPrivateNames(code, source string) string {
	masked := []byte(code)
	for _, at := range privateName().FindAllStringIndex(code, -1) {
		if source[at[0]] == '#' {
			masked[at[0]] = '_'
		}
	}
	return string(masked)
}

// hide returns the source with its comments and literals masked; see [scan.Syntax.Mask].
func (s Syntax) hide(source string) string {
	return scan.Syntax{Comments: scan.CComments(), Literals: s.Literals}.Mask(source)
}

var (
	// directive matches code such as `#include <set>` or `import java.util.*;`.
	directive     = regexp.MustCompile(`(?m)^ *(?:# *(?:include|pragma|!?\[)|#!|(?:import|package|using|use) )[^\r\n]*`)
	typeArguments = regexp.MustCompile(`[\w:]<(?:[\w:,.<>\[\]'?* ]|&\w)*>`) // such as `List<Long>`

	privateName       = lazy(`#[A-Za-z_]`)
	maskedPrivateName = lazy(`\._\w+`)
)
