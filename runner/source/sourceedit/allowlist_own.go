package sourceedit

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// This file decides whether a name that could reach a file, a process or the network means the program's own definition.

// ownNames holds the masked files of a program, and where they define each name.
type ownNames struct {
	codes       map[string]string
	definitions map[string][]definition
}

type definition struct {
	file string
	at   int
}

// declarator matches code such as `leo(n, 0)`, `leo{}` or `leo = other`.
var declarator = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expand(`(\w+)` + initializer)) })

func (g Guard) ownNames(sources map[string]string) ownNames {
	own := ownNames{map[string]string{}, map[string][]definition{}}
	for file, source := range sources {
		code := g.syntax.hide(source)
		own.codes[file] = code
		for _, at := range spans(g.definitions, code, 1) {
			for _, match := range declarator().FindAllStringSubmatch(code[at.start:at.end], -1) {
				own.definitions[match[1]] = append(own.definitions[match[1]], definition{file, at.start})
			}
		}
	}
	return own
}

// blockAround returns the innermost block in braces around a position, or all of the code.
func blockAround(code string, at int) span {
	depth := 0
	for start := at - 1; start >= 0; start-- {
		depth += strings.Count(code[start:start+1], "}") - strings.Count(code[start:start+1], "{")
		if depth < 0 {
			return span{start, start + len(throughFirstBlock(code[start:]))}
		}
	}
	return span{0, len(code)}
}

// namesInBraces matches the end of the code before a name that JavaScript defines in braces, as in `const { a, fetch`.
var namesInBraces = regexp.MustCompile(`\b(?:const|let|var|import)\s*\{[^{}]*$`)

// isInScope reports whether a name is used in a block that defines it. Java's top-level classes also reach the other
// files of their folder.
func isInScope(own ownNames, file string, use span) bool {
	return slices.ContainsFunc(own.definitions[own.codes[file][use.start:use.end]], func(d definition) bool {
		code := own.codes[d.file]
		block := blockAround(code, d.at-len(namesInBraces.FindString(code[:d.at])))
		if d.file == file {
			return use.isInside(block)
		}
		return path.Ext(file) == ".java" && path.Dir(file) == path.Dir(d.file) && block == span{0, len(code)}
	})
}

// systemCalls maps the names in allowlists/c-system.txt to the title of their section.
var systemCalls = sync.OnceValue(func() map[string]string {
	titles := map[string]string{}
	for title, names := range sections("c-system") {
		for _, name := range names {
			titles[name] = title
		}
	}
	return titles
})

// isOwnInC reports whether a call in C or C++ means the program's own name. A member or a variable elsewhere does not hide
// a function of the system, and in C++ a function only overloads it.
func isOwnInC(own ownNames, file string, use span) bool {
	code := own.codes[file]
	name := code[use.start:use.end]
	signature, isSystemCall := systemCalls()[name]
	if own.definitions[name] == nil || !isSystemCall {
		return own.definitions[name] != nil
	}
	if path.Ext(file) == ".c" {
		return own.hasCFunction(file, name)
	}
	arguments, after := argumentsOf(code[use.end:])
	count, takesPath := strings.CutSuffix(signature, "-path")
	switch {
	case strings.HasPrefix(strings.TrimSpace(after), "{"), strings.HasPrefix(strings.TrimSpace(after), "const"): // a definition
		return true
	case count != "any" && count != strconv.Itoa(len(arguments)):
		return true
	}
	return takesPath && (arguments == nil || holdsIntegers(code, regexp.QuoteMeta(arguments[0])))
}

// hasCFunction reports whether a file sees a function of the program with that name.
func (own ownNames) hasCFunction(file, name string) bool {
	function := regexp.MustCompile(expand(`([\w\s*]*)\b` + name + `\s*\(BALANCED\)\s*\{`))
	return slices.ContainsFunc(own.definitions[name], func(d definition) bool {
		match := function.FindStringSubmatch(own.codes[d.file])
		return match != nil && (d.file == file || path.Ext(d.file) == ".c" && !strings.Contains(match[1], "static"))
	})
}

// argumentsOf returns the arguments in the parentheses that code begins with, and the code after those.
func argumentsOf(code string) (arguments []string, after string) {
	depth, start := 0, strings.IndexByte(code, '(')+1
	for i := start; i < len(code); i++ {
		switch c := code[i]; {
		case c == '(' || c == '[' || c == '{':
			depth++
		case depth > 0 && (c == ')' || c == ']' || c == '}'):
			depth--
		case depth == 0 && c == ',':
			arguments, start = append(arguments, strings.TrimSpace(code[start:i])), i+1
		case c == ')' && strings.TrimSpace(code[start:i]) == "":
			return arguments, code[i+1:]
		case c == ')':
			return append(arguments, strings.TrimSpace(code[start:i])), code[i+1:]
		}
	}
	return arguments, ""
}
