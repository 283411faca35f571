package sourceedit

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// An Allowlist recognizes, from their source text, the programs that evidently cannot access files, other processes or
// the network. Without a sandbox, only such programs are edited and run, because an edit could make any other program
// do damage. The check prevents accidents; a hostile program can get past it.
//
// The exported fields are lists of regular expressions, which may use the abbreviations in [expand] and [expandLists].
// They are matched against the source with each byte of a comment replaced by a space. Except for Allowed, they also
// see each byte of a string literal as "#".
type Allowlist struct {
	// Guarded matches the code through which a program could access files, processes or the network: imports, built-in
	// names, and uses of modules such as os, even if the module also has harmless members. A program is refused if it
	// has such a match outside the matches of Allowed.
	Guarded []string
	// Names matches, in its first group, further names that are treated like a match of Guarded unless the program
	// defines them itself. An example is fetch, which is a network function of JavaScript but also a likely name for a
	// student's function.
	Names []string
	// Definitions finds the names that the program defines itself. Its first group matches
	// either one name, or a list of variables that may have initializers.
	Definitions []string
	// Allowed matches the harmless uses of guarded code, such as os.Stdin. A match of Guarded or Names is accepted only
	// if it lies entirely inside a match of Allowed.
	Allowed []string

	// isOwn reports whether a match of Names in a file surely refers to one of the program's definitions.
	isOwn func(own ownNames, file string, at span) bool
	// implicitNames, if not nil, finds further matches of Names: those of what a file imports without saying so.
	implicitNames func(code string) []span

	// library, if not empty, names one of the [lists]. The names in it are exempt from Names.
	library string
	// exempters find the harmless uses of guarded code that one regular expression cannot recognize. They take the text
	// of a file as Guarded sees it, and their results count as matches of Allowed.
	exempters []func(code string) []span
}

// A Use is a place in a program's source that the [Allowlist] refuses, because the code there (Word) could access
// files, processes or the network.
type Use struct {
	File string
	Line int
	Word string
}

// A Guard checks programs against a language's [Allowlist], whose patterns it holds in compiled form.
type Guard struct {
	syntax                               Syntax
	guarded, names, definitions, allowed []*regexp.Regexp
	library                              map[string]bool
}

// Guard compiles the patterns of s.Allowlist, and returns the Guard that checks programs against them.
func (s Syntax) Guard() Guard {
	compile := func(patterns []string) (compiled []*regexp.Regexp) {
		for _, pattern := range patterns {
			compiled = append(compiled, regexp.MustCompile(expandLists(expand(pattern))))
		}
		return compiled
	}
	a, library := s.Allowlist, map[string]bool{}
	if a.library != "" {
		for _, name := range listed(a.library) {
			library[name] = true
		}
	}
	return Guard{s, compile(a.Guarded), compile(a.Names), compile(a.Definitions), compile(a.Allowed), library}
}

// FirstUse returns the first place in a program that the allowlist refuses, or false if it accepts the whole program.
// The argument sources maps the name of each file to its text.
func (g Guard) FirstUse(sources map[string]string) (Use, bool) {
	own := g.ownNames(sources)
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		source, code := sources[name], own.codes[name]
		names := spans(g.names, code, 1)
		if implicit := g.syntax.Allowlist.implicitNames; implicit != nil {
			names = append(names, implicit(code)...)
		}
		names = slices.DeleteFunc(names, func(at span) bool {
			return g.library[code[at.start:at.end]] || g.syntax.Allowlist.isOwn(own, name, at)
		})
		allowed := spans(g.allowed, withStrings(code, source), 0)
		refused := outside(append(spans(g.guarded, code, 0), names...), allowed)
		for _, exempt := range g.syntax.Allowlist.exempters {
			if len(refused) > 0 {
				refused = outside(refused, exempt(code))
			}
		}
		if len(refused) == 0 {
			continue
		}
		first := slices.MinFunc(refused, func(a, b span) int { return a.start - b.start })
		word := strings.Join(strings.Fields(source[first.start:first.end]), " ")
		return Use{name, 1 + strings.Count(source[:first.start], "\n"), word}, true
	}
	return Use{}, false
}

// withStrings takes the result of [Syntax.hide], and puts back the text of the string literals from the original source.
// The comments stay blank.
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

// outside removes from uses those that lie inside one of the allowed spans, and returns the rest.
func outside(uses, allowed []span) []span {
	return slices.DeleteFunc(uses, func(at span) bool { return slices.ContainsFunc(allowed, at.isInside) })
}

// spans returns the position of the given capture group in every match of the patterns in text; group 0 is the whole
// match. For any other group, the next search starts at the end of the group and not of the match. The context that a
// pattern matches after one name can then also serve as the context before the next name.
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
