package sourceedit

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// An Allowlist recognizes the programs that plainly cannot reach a file, a process or the network. It guards against
// accidents, and a hostile program can get past it.
//
// All fields are regular expressions. They see comments as spaces and, except for Allowed, a string as "#".
type Allowlist struct {
	// Guarded matches every way to the outside: imports, modules that have harmless members too, and built-in names.
	Guarded []string
	// Names matches, in its first group, further names that are guarded unless the program defines them.
	Names []string
	// Definitions matches, in its first group, a name that the program defines, or a list of names with initializers.
	Definitions []string
	// Allowed matches the harmless uses. A guarded word must be wholly inside one.
	Allowed []string
}

// A Use is a guarded word that is not allowed.
type Use struct {
	File string
	Line int
	Word string
}

// A Guard applies a language's allowlist.
type Guard struct {
	syntax                               Syntax
	guarded, names, definitions, allowed []*regexp.Regexp
}

// Guard compiles the allowlist.
func (s Syntax) Guard() Guard {
	compile := func(patterns []string) (compiled []*regexp.Regexp) {
		for _, pattern := range patterns {
			compiled = append(compiled, regexp.MustCompile(expand(pattern)))
		}
		return compiled
	}
	a := s.Allowlist
	return Guard{s, compile(a.Guarded), compile(a.Names), compile(a.Definitions), compile(a.Allowed)}
}

// FirstUse returns the first word that is not allowed in a program, whose sources are given by name. It reports false
// if there is none.
func (g Guard) FirstUse(sources map[string]string) (Use, bool) {
	codes, defined := map[string]string{}, map[string]bool{}
	declarator := regexp.MustCompile(expand(`(\w+)\s*(?:\(BALANCED\)|\{[^{}]*\}|=ARGUMENT)?`))
	for name, source := range sources {
		codes[name] = g.code(source)
		for _, at := range spans(g.definitions, codes[name], 1) {
			for _, match := range declarator.FindAllStringSubmatch(codes[name][at.start:at.end], -1) {
				defined[match[1]] = true
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		source, code := sources[name], codes[name]
		names := slices.DeleteFunc(spans(g.names, code, 1), func(at span) bool { return defined[code[at.start:at.end]] })
		allowed := spans(g.allowed, withStrings(code, source), 0)
		refused := slices.DeleteFunc(append(spans(g.guarded, code, 0), names...), func(at span) bool { return slices.ContainsFunc(allowed, at.isInside) })
		if len(refused) == 0 {
			continue
		}
		first := slices.MinFunc(refused, func(a, b span) int { return a.start - b.start })
		word := strings.Join(strings.Fields(source[first.start:first.end]), " ")
		return Use{name, 1 + strings.Count(source[:first.start], "\n"), word}, true
	}
	return Use{}, false
}

// code hides the comments and strings of a source. It shows a template literal of JavaScript in full if its
// expressions are nested too deeply to be told from its text.
func (g Guard) code(source string) string {
	const shebang = `\A#!/.*`
	code := []byte(g.syntax.hide(source, shebang))
	for _, at := range regexp.MustCompile("\\$\\{[^{}`]*[{`].*").FindAllStringIndex(source, -1) {
		if code[at[0]] == '#' {
			copy(code[at[0]:], source[at[0]:at[1]])
		}
	}
	return string(code)
}

// withStrings returns code with the strings of its source restored.
func withStrings(code, source string) string {
	text := []byte(code)
	for i := range text {
		if text[i] == '#' {
			text[i] = source[i]
		}
	}
	return string(text)
}

type span struct{ start, end int }

func (s span) isInside(other span) bool { return other.start <= s.start && s.end <= other.end }

// spans returns the positions of a group in all matches of the patterns. With a group other than 0, the search resumes
// after the group, so that the text around one name can also be around the next.
func spans(patterns []*regexp.Regexp, text string, group int) []span {
	var found []span
	for _, pattern := range patterns {
		if group == 0 {
			for _, at := range pattern.FindAllStringIndex(text, -1) {
				found = append(found, span{at[0], at[1]})
			}
			continue
		}
		for from := 0; from < len(text); {
			at := pattern.FindStringSubmatchIndex(text[from:])
			if at == nil {
				break
			}
			found = append(found, span{from + at[2*group], from + at[2*group+1]})
			from += at[2*group+1]
		}
	}
	return found
}
