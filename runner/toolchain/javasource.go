package toolchain

import (
	"bytes"
	"regexp"
	"strings"
	"sync"
	"unicode/utf8"
)

// javaText converts a source to UTF-8 without a byte order mark. Invalid UTF-8 is read as Latin-1:
// up to Java 17, javac on Windows used the system's code page, so such files compiled there.
func javaText(source []byte) []byte {
	source = bytes.TrimPrefix(source, []byte("\ufeff"))
	if len(source) > largestJava || utf8.Valid(source) {
		return source
	}
	text := make([]byte, 0, 2*len(source))
	for _, letter := range source {
		text = utf8.AppendRune(text, rune(letter))
	}
	return text
}

// largestJava is the size above which a source is not converted.
const largestJava = 4 << 20

// javaNoise matches what may hide or fake a declaration: comments, text
// blocks, strings and character literals.
var javaNoise = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?s)//[^\n]*|/\*.*?\*/|""".*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'`)
})

// javaPublicType matches the declaration of a public type.
var javaPublicType = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(
		`\bpublic\s+(?:(?:abstract|final|sealed|non-sealed|strictfp|static)\s+)*(?:class|interface|enum|record|@interface)\s+([\p{L}_$][\p{L}\p{N}_$]*)`)
})

// javaFile returns the name that javac requires: that of the source's public top-level type. `java
// FILE` has no such rule, so students may not know it.
func javaFile(name string, source []byte) string {
	plain := javaNoise().ReplaceAllString(string(source), " ")
	for _, match := range javaPublicType().FindAllStringSubmatchIndex(plain, -1) {
		before := plain[:match[0]]
		if strings.Count(before, "{") == strings.Count(before, "}") {
			return plain[match[2]:match[3]] + ".java"
		}
	}
	return name
}
