package sourceedit

import (
	"regexp"
	"slices"
	"strings"
)

// This file finds the code of a Java program that is harmless because of what stands elsewhere in its file.

const (
	// javaPrinter matches the classes whose constructors open a file if their first argument is a string.
	javaPrinter    = `(?:PrintWriter|PrintStream|Formatter)`
	javaBaseImport = `\bimport\s+module\s+java\.base\s*;`
	// javaStream matches the types that such a constructor only wraps. Those that open a file are guarded themselves.
	javaStream = `(?:java\.io\.)?(?:\w*OutputStream|\w*Writer|PrintStream|StringBuilder|StringBuffer)`
)

// unusedImports finds the imports through which the file uses no class, or only harmless ones.
func unusedImports(code string) []span {
	imports := regexp.MustCompile(`\bimport\s+(static\s+)?([\w.]+)\.(\w+|\*)\s*;`) // such as `import java.io.File;`
	mentioned := map[string]bool{}
	for _, word := range regexp.MustCompile(`\w+`).FindAllString(imports.ReplaceAllString(code, ";"), -1) {
		mentioned[word] = true
	}
	matches, imported := imports.FindAllStringSubmatchIndex(code, -1), map[string]bool{}
	for _, at := range matches {
		if isStatic := at[2] >= 0; !isStatic {
			imported[group(code, at, 3)] = true
		}
	}
	classes, harmless := sections("java-wildcards"), listed("java-classes")
	var found []span
	for _, at := range matches {
		from, name := group(code, at, 2), group(code, at, 3)
		isUsed := mentioned[name]
		if name == "*" {
			// An import by name takes precedence, as that of java.util.List does over java.awt.*.
			isUsed = classes[from] == nil || slices.ContainsFunc(classes[from], func(class string) bool {
				return mentioned[class] && !imported[class] && !slices.Contains(harmless, from+"."+class)
			})
		}
		// Like <fstream> in C++, java.nio.file serves only for files, and is refused even if it seems unused.
		if !isUsed && from != "java.nio.file" {
			found = append(found, span{at[0], at[1]})
		}
	}
	return found
}

// wrappingPrinters finds each `new PrintWriter` that wraps a stream, and each `extends PrintWriter` of a class whose
// constructors all do. The same goes for the other classes of javaPrinter.
func wrappingPrinters(code string) []span {
	const printer = `\s+(?:java\.(?:io|util)\.)?` + javaPrinter + `\b`
	var found []span
	for _, at := range regexp.MustCompile(`\bnew`+printer+`\s*\(`).FindAllStringIndex(code, -1) {
		if isStreamArgument(code, at[1]) {
			found = append(found, span{at[0], at[1]})
		}
	}
	super := regexp.MustCompile(`\bsuper\s*\(`)
	for _, at := range regexp.MustCompile(`\bextends`+printer).FindAllStringIndex(code, -1) {
		calls := super.FindAllStringIndex(throughFirstBlock(code[at[1]:]), -1)
		mayOpenFile := func(call []int) bool { return !isStreamArgument(code, at[1]+call[1]) }
		if len(calls) > 0 && !slices.ContainsFunc(calls, mayOpenFile) {
			found = append(found, span{at[0], at[1]})
		}
	}
	return found
}

// isStreamArgument reports whether the argument that starts at code[at] is evidently a stream, and so no file name.
func isStreamArgument(code string, at int) bool {
	// The pattern matches code such as `System.out,`, `new StringWriter())` or `target)`.
	argument := expand(`^\s*(?:System\.(?:out|err)|new\s+` + javaStream + `\s*\(BALANCED\)|(\w+))\s*[,)]`)
	match := regexp.MustCompile(argument).FindStringSubmatch(code[at:])
	if match == nil || match[1] == "" {
		return match != nil
	}
	// The variable's declaration is certain only if no block ends after it, and the name does not occur again.
	name, before := match[1], code[strings.LastIndexByte(code[:at], '}')+1:at]
	// The pattern matches code such as `Writer target =` or `OutputStream target) {`.
	declared := regexp.MustCompile(`\b` + javaStream + `\s+` + name + `\s*(?:=|[,)][^;{]*\{)`).FindStringIndex(before)
	return declared != nil && !regexp.MustCompile(`[^\w.]`+name+`\b`).MatchString(before[declared[1]-1:])
}

// throughFirstBlock returns code up to the end of its first block in braces, or all of it if no block ends.
func throughFirstBlock(code string) string {
	depth := 0
	for i, c := range code {
		switch {
		case c == '{':
			depth++
		case c == '}' && depth == 1:
			return code[:i]
		case c == '}':
			depth--
		}
	}
	return code
}

var (
	javaMain        = regexp.MustCompile(`\bmain\s*\(`)
	importsJavaBase = lazy(javaBaseImport)
	javaClassName   = regexp.MustCompile(`(?:^|[^\w.])([A-Z]\w*)`)
)

// javaBaseClasses finds the classes of allowlists/java-base.txt in a file that imports the whole module java.base. A
// compact source file, which is one whose main method is in no class, does that without saying so.
func javaBaseClasses(code string) []span {
	isTopLevel := func(at []int) bool { return strings.Count(code[:at[0]], "{") == strings.Count(code[:at[0]], "}") }
	if !slices.ContainsFunc(javaMain.FindAllStringIndex(code, -1), isTopLevel) && !importsJavaBase().MatchString(code) {
		return nil
	}
	classes := listed("java-base")
	return slices.DeleteFunc(spans([]*regexp.Regexp{javaClassName}, code, 1), func(at span) bool {
		return !slices.Contains(classes, code[at.start:at.end])
	})
}
