package sourceedit

import (
	"regexp"
	"strings"
)

// This file finds the code of a C or C++ program that only looks like a call of a library function.

const (
	// braced matches text in braces, such as `{{1, 2}, {3, 4}}`.
	braced = `\{(?:[^{}]|\{[^{}]*\})*\}`
	// initializer matches what may follow a variable's name in a declaration: `(n, 0)`, `[3]{}`, `= other` or nothing.
	initializer = `\s*(?:\[[^\]]*\]\s*)*(?:\(BALANCED\)|` + braced + `|=(?:[^(){},;]|\(BALANCED\)|` + braced + `)+)?\s*`
	// cType matches a type, such as `const Row` or `std::map<int, Row>::iterator`.
	cType = `(?:[\w:]+[ \t]+)*[\w:]+(?:[ \t]*<[\w:,<>*+() \t]*>(?:::\w+)?)?`
)

// declaredVariables finds the names in declarations such as `Row a(n), b(n);`. They are exempt only there, because the
// same text could declare two library functions.
func declaredVariables(code string) []span {
	var (
		head       = regexp.MustCompile(`(?:^|[;{}\n]|\bfor\s*\()\s*(` + cType + `)[ \t]*\b[A-Za-z_]\w*`)
		declarator = regexp.MustCompile(expand(`^[\s*&]*(\w+)` + initializer + `[,;]`))
		notType    = statementWords(code)
		found      []span
	)
	for _, at := range head.FindAllStringSubmatchIndex(code, -1) {
		if text := group(code, at, 1); notType.MatchString(text) || strings.HasSuffix(text, ":") {
			continue
		}
		var names []span
		from := at[3]
		for code[from-1] != ';' {
			match := declarator.FindStringSubmatchIndex(code[from:])
			if match == nil {
				names = nil
				break
			}
			names = append(names, span{from + match[2], from + match[3]})
			from += match[1]
		}
		found = append(found, names...)
	}
	return found
}

// statementWords returns a pattern for the words that can precede a name without being its type. They are keywords,
// and the macros of the file that do not stand for a type.
func statementWords(code string) *regexp.Regexp {
	list := `return else do case if for while switch throw new delete goto sizeof co_\w+ not compl bitand bitor
		(?:and|or|xor|not)(?:_eq)?`
	keyword, isType := regexp.MustCompile(words(list)), regexp.MustCompile(`^\s*`+cType+`\s*$`)
	for _, macro := range regexp.MustCompile(`#[ \t]*define[ \t]+(\w+)(.*)`).FindAllStringSubmatch(code, -1) {
		if !isType.MatchString(macro[2]) || keyword.MatchString(macro[2]) {
			list += " " + macro[1]
		}
	}
	return regexp.MustCompile(words(list))
}

// ownRemoves finds the places where remove is a variable or a function of the program. In C++, such a function only
// overloads the one that deletes a file, so a call must also have arguments that cannot be one file name.
func ownRemoves(code string) []span {
	if !strings.Contains(code, "remove") {
		return nil
	}
	const parameters = `\s*\([^()]*\)\s*(?:const\s*)?\{` // such as `(int id) {`
	var (
		hasFunction = regexp.MustCompile(`\bremove` + parameters + `|\bauto\s+remove\s*=\s*\[`).MatchString(code)
		hasVariable = regexp.MustCompile(`(?:\b(?:bool|int|long|auto|string)|\w>+)\s+remove\s*[=;,)]`).MatchString(code)
		// cannotDelete matches a definition, or arguments such as `()`, `(1)`, `(int id)` or `(isr,`.
		cannotDelete = regexp.MustCompile(expand(`^(?:` + parameters + `|\s*\(\s*(?:\d*\)|int\s|[*&]?OPERAND\s*,))`))
		// call matches `(`, and captures the variable in `(id)` or `(ids[i])`.
		call  = regexp.MustCompile(`^[\s)]*\((?:\s*(\w+)(?:\[[^\]]*\])*\s*\))?`)
		found []span
	)
	for _, at := range regexp.MustCompile(`\bremove\b`).FindAllStringIndex(code, -1) {
		isOwn := hasVariable && !strings.HasSuffix(code[:at[0]], "::")
		if match := call.FindStringSubmatch(code[at[1]:]); match != nil {
			isOwn = hasFunction && (cannotDelete.MatchString(code[at[1]:]) || holdsIntegers(code, match[1]))
		}
		if isOwn {
			found = append(found, span{at[0], at[1]})
		}
	}
	return found
}

// holdsIntegers reports whether the file declares a variable as an integer or a list of them, and has no other
// declaration of that name that could be one of a C string.
func holdsIntegers(code, name string) bool {
	integer := expand(`\b(?:int|long|ll|size_t|u?int\d+_t)[>&\s]+(?:\w+`+initializer+`,\s*)*`) + name + `\s*[=,;:()\[]`
	text := `\b(?:char|auto|define)\b[^;{\n]*\b` + name + `\b`
	return name != "" && regexp.MustCompile(integer).MatchString(code) && !regexp.MustCompile(text).MatchString(code)
}
