package lang

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner/source/scan"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// Comments is the comment syntax of a language.
type Comments = scan.Comments

func hashComments() Comments { return Comments{Line: []string{"#"}} }

// nameLiteral matches a string that may name a file, a module or a class: one word, a relative path, or text with an extension.
var nameLiteral = regexp.MustCompile("^.(?:[^\\s\"'`(]*|\\.\\.?/[^\\n\"'`]*|[^\\n\"'`]*\\.\\w+).$")

// Code returns a source as it is searched for imports and declarations. It has no comments, and all strings are empty
// except those that may be names.
func (l Language) Code(source string) string { return l.codeWith(source, nameLiteral.MatchString) }

// CodeWithStrings is like [Language.Code], but keeps each string of one line that has no quotes inside.
func (l Language) CodeWithStrings(source string) string {
	return l.codeWith(source, func(literal string) bool {
		return len(literal) >= 2 && !strings.ContainsAny(literal[1:len(literal)-1], "\n\"'`")
	})
}

func (l Language) codeWith(source string, keeps func(literal string) bool) string {
	if l.Name == "" || l.References.IsShellScript { // in a shell script, # often starts no comment, as in $#
		return source
	}
	syntax := scan.Syntax{Comments: l.Comments, Literals: l.Literals}
	return syntax.Map(strings.TrimPrefix(source, "\ufeff"), func(kind scan.Kind, text string) string {
		switch {
		case kind == scan.Code, kind == scan.String && keeps(text):
			return text
		case kind == scan.Comment:
			return " "
		}
		return `""`
	})
}

// CodeOf reads a source or header, and returns its [Language.Code].
func CodeOf(file string) string { return OfSource(file).Code(fileinfo.TextOf(file)) }

// Masked returns a source in which all comments and literals are hidden; see [scan.Syntax.Mask].
func (l Language) Masked(source string) string {
	return scan.Syntax{Comments: l.Comments, Literals: l.Literals}.Mask(source)
}

// CodeBelow returns the [Language.Code] of the first sources and headers of the language below folder.
func (l Language) CodeBelow(folder string) string {
	isSource := func(name string) bool {
		return l.MatchesFile(name) || slices.Contains(l.References.Extensions, filepath.Ext(name))
	}
	var code strings.Builder
	for _, file := range fileinfo.FilesBelow(folder, fileinfo.Recursive, isSource) {
		if code.Len() < fileinfo.MaxSourceText {
			code.WriteString(l.Code(fileinfo.TextOf(file)) + "\n")
		}
	}
	return code.String()
}
