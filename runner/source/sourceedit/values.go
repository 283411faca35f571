package sourceedit

import (
	"regexp"
	"slices"
	"strings"
)

// This file has the edits that supply a value: a variable in place of a constant, and a missing initial value.

// numberType matches the start of a declaration of numbers, such as `long` or `std::size_t`.
const numberType = `(?:let|var|unsigned|int|long|short|double|bool|ll|(?:std::)?\w+_t)\b`

var (
	// integerPattern matches code such as `= -1` or `(0L`. Its group is the constant.
	integerPattern           = lazy(`[-+=<>(\[,:?] *(-?\d+[nL]*)\b`)
	numberDeclarationPattern = lazy(`^` + numberType)
	argumentPattern          = lazy(`ARGUMENT`)
	// bareDeclaratorPattern matches code such as `int size` or ` seen[9];`. Its groups are the name and the dimensions.
	bareDeclaratorPattern = lazy(`^[\w: ]*\b(\w+)((?:` + index + `)*) *;?$`)
)

// variablesForConstants replaces each integer constant of a statement by each number that is in scope.
func (f File) variablesForConstants(s *statement) (edits []Edit) {
	for _, match := range integerPattern().FindAllStringSubmatchIndex(f.codeOf(s.span), -1) {
		from, to := s.start+match[2], s.start+match[3]
		if codeStatement(f.statementAt(from)) != s {
			continue
		}
		for _, text := range f.numbersInScope(s) {
			edits = append(edits, f.difference(from, to, text))
		}
	}
	return edits
}

// numbersInScope returns the variables, fields and elements that may be numbers, and that s may use.
func (f File) numbersInScope(s *statement) (texts []string) {
	scope := f.namesInScope(s)
	isUnknown := func(name string) bool { return !slices.Contains(scope, name) }
	for _, r := range f.references {
		text := r.text()
		// The constant may stand in the only place that would show how the variable is used.
		mayBeNumber := f.usageOf(r) == 0 || f.usageOf(r)&usedAsNumber != 0
		if !mayBeNumber || slices.Contains(texts, text) || strings.Contains(text, "#") {
			continue
		}
		if !slices.ContainsFunc(variablesOf(text), isUnknown) {
			texts = append(texts, text)
		}
	}
	return texts
}

// missingZero returns the rule that initializes a local variable: `int n;` becomes `int n = 0;`. Such an edit has
// RankTypical if the variable is next incremented or compared, and otherwise RankLastResort. The rule makes those of one rank.
func missingZero(rank int) Rule {
	return Rule{Rank: rank, edit: func(f File, s *statement) (edits []Edit) {
		code := f.codeOf(s.span)
		if len(s.blocks) > 0 || !numberDeclarationPattern().MatchString(code) {
			return nil
		}
		for _, part := range argumentPattern().FindAllStringIndex(code, -1) {
			declarator := code[part[0]:part[1]]
			match := bareDeclaratorPattern().FindStringSubmatch(declarator)
			if match == nil || isReadFirst(match[1], f.code[s.end:s.parent.end]) != (rank == RankTypical) {
				continue
			}
			at, text := s.start+part[0]+len(strings.TrimRight(declarator, " ;")), " = 0"
			if match[2] != "" {
				text = " = {0}"
			}
			edits = append(edits, f.difference(at, at, text))
		}
		return edits
	}}
}

// isReadFirst reports whether the first mention of a variable in code increments, decrements or compares it.
func isReadFirst(name, code string) bool {
	const (
		before = `(?:(\+\+|--|[^-<>][<>]=?) *|>>|[^\w.>])`          // such as `a < `
		after  = `(?:` + index + `)* *(\+\+|--|[-+=!]=|[<>][^<>])?` // such as `[i] +=`
	)
	match := regexp.MustCompile(before + name + `\b` + after).FindStringSubmatch(code)
	return match != nil && match[1]+match[2] != ""
}

// withWords is a [Rule.Fill] for a match that is a string literal with one character on either side. If that literal is
// a word in capitals, it replaces the placeholder <word> by each such literal of the source.
func withWords(template string, m Match) (templates []string) {
	word := regexp.MustCompile(`["'][A-Z_]{2,}["']`) // such as `"NOT_LEADER"`
	if literal := m.Source[m.Start+1 : m.End-1]; word.FindString(literal) != literal {
		return nil
	}
	for _, other := range slices.Compact(slices.Sorted(slices.Values(word.FindAllString(m.Source, -1)))) {
		templates = append(templates, strings.ReplaceAll(template, "<word>", other))
	}
	return templates
}

// withSwappedArguments is a [Rule.Fill] for a match that is a call. It returns the call with each two neighbors among
// its arguments exchanged.
func withSwappedArguments(_ string, m Match) (templates []string) {
	open := m.Start + strings.IndexByte(m.Code[m.Start:], '(') + 1
	var arguments []span
	for _, at := range argumentPattern().FindAllStringIndex(m.Code[open:m.End-1], -1) {
		text := strings.TrimLeft(m.Code[open+at[0]:open+at[1]], " ")
		arguments = append(arguments, span{open + at[1] - len(text), open + at[1]})
	}
	for i := 1; i < len(arguments); i++ {
		a, b, source := arguments[i-1], arguments[i], m.Source
		// The general rule writes the same separator, so that an edit that both find is listed once.
		swapped := source[b.start:b.end] + ", " + source[a.start:a.end]
		call := source[m.Start:a.start] + swapped + source[b.end:m.End]
		templates = append(templates, strings.ReplaceAll(call, "$", "$$"))
	}
	return templates
}
