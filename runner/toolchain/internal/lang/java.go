package lang

import (
	"bytes"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"isrgrade/runner/driver"
	"isrgrade/runner/source/scan"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/workspace"
)

// javaToUTF8 converts a source to UTF-8 without a byte order mark. Invalid UTF-8 is read as Latin-1:
// up to Java 17, javac on Windows used the system's code page, so such files compiled there.
func javaToUTF8(source []byte) []byte {
	source = bytes.TrimPrefix(source, []byte("\ufeff"))
	if len(source) > maxJavaSource || utf8.Valid(source) || fileinfo.IsUTF16(source) {
		return source
	}
	text, _ := charmap.ISO8859_1.NewDecoder().Bytes(source) // every byte is valid
	return text
}

// maxJavaSource is the size in bytes above which javaToUTF8 does not convert a source from Latin-1.
const maxJavaSource = 4 << 20

// javaPublicType matches the declaration of a public type.
var javaPublicType = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(
		`\bpublic\s+(?:(?:abstract|final|sealed|non-sealed|strictfp|static)\s+)*(?:class|interface|enum|record|@interface)\s+([\p{L}_$][\p{L}\p{N}_$]*)`)
})

// javaFileName returns the file name that javac requires for source, which is the name of its public
// top-level type. Students may not know this rule, because "java FILE" does not enforce it.
func javaFileName(name string, source []byte) string {
	plain := scan.Syntax{Comments: scan.CComments(), Literals: scan.Java}.Mask(string(source))
	if topLevelMatch(javaMainMethod, plain) != nil {
		return compactFileName(name, plain)
	}
	if match := topLevelMatch(javaPublicType(), plain); match != nil {
		return plain[match[2]:match[3]] + ".java"
	}
	return name
}

var (
	javaMainMethod = regexp.MustCompile(`\bvoid\s+main\s*\(`)
	javaIdentifier = regexp.MustCompile(`^[\p{L}_$][\p{L}\p{N}_$]*$`)
)

// javaReserved lists the words that cannot name a class.
const javaReserved = `_ abstract assert boolean break byte case catch char class const continue default do double else
	enum extends false final finally float for goto if implements import instanceof int interface long native new null
	package permits private protected public record return sealed short static strictfp super switch synchronized this
	throw throws transient true try var void volatile while yield`

// topLevelMatch returns the indexes of the first match of pattern outside all braces of Java code, or nil.
func topLevelMatch(pattern *regexp.Regexp, code string) []int {
	depth, end := 0, 0
	for _, match := range pattern.FindAllStringSubmatchIndex(code, -1) {
		between := code[end:match[0]]
		depth, end = depth+strings.Count(between, "{")-strings.Count(between, "}"), match[0]
		if depth == 0 {
			return match
		}
	}
	return nil
}

// compactFileName returns a file name for a compact source, which has its main method outside any class. Its implicit
// class is named after the file, so that name must be an identifier, and not that of a type which the code uses.
func compactFileName(name, code string) string {
	for _, stem := range []string{fileinfo.Stem(name), "Main", "MainProgram"} {
		if !javaIdentifier.MatchString(stem) || slices.Contains(strings.Fields(javaReserved), stem) {
			continue
		}
		declaration := regexp.MustCompile(`\b(?:class|interface|enum|record)\s+` + regexp.QuoteMeta(stem) + `\b`)
		if isType := stem != strings.ToLower(stem) && Mentions(code, stem); !isType && !declaration.MatchString(code) {
			return stem + ".java"
		}
	}
	return name
}

// plainJava is the variant for a program that needs the usual identity hashes, because it tells objects apart by them
// or has many such objects as keys. Warm runs cannot reproduce those hashes. The variant also does without our archive
// of classes, so that a program never fails because of that.
func plainJava() Variant {
	return Variant{Name: "plain java", SharesBuild: true, Adapt: func(l Language) Language {
		l.Run = strings.Replace(l.Run, " "+driver.JavaSameHashes, "", 1)
		l.ManualRun = strings.Replace(l.ManualRun, " "+driver.JavaSameHashes, "", 1)
		l.WarmStart = nil
		l.UsesClassArchive = false
		return l
	}}
}

// mainClasses returns the compiled classes that have a main method. It reads the class files, because a
// search of the source text could not identify main methods reliably.
func mainClasses(w workspace.Dir) ([]string, error) {
	classes, err := classesWithMain(w.Out)
	if err != nil {
		return nil, err
	}
	if len(classes) == 0 {
		return nil, &failure.UsageError{What: "no class has a main method",
			Remedy: "add public static void main(String[] args)"}
	}
	if MoveMainFirst(classes, SimpleName) {
		return classes, nil
	}
	return classes, &failure.UsageError{What: "several classes have a main method: " + failure.QuoteList(classes),
		Remedy: "keep main in one class only, or call its class Main"}
}

// SimpleName returns a class's name without its package and outer classes.
func SimpleName(class string) string {
	return class[strings.LastIndexAny(class, ".$")+1:]
}

// javaCourseProblems returns the reasons why run_tests.sh, the test script of the course "Build Kafka",
// would reject a program that isrgrade has built. The script runs "javac FILE", and then runs the
// class that has the file's name.
func javaCourseProblems(w workspace.Dir, original string) []string {
	var notes []string
	if strings.HasPrefix(fileinfo.TextOf(original), "\ufeff") {
		notes = append(notes, "javac rejects its byte order mark. Save it as UTF-8 without BOM.")
	}
	name := fileinfo.Stem(filepath.ToSlash(original))
	if classes, err := classesWithMain(w.Out); err == nil && !slices.Contains(classes, name) {
		notes = append(notes, fmt.Sprintf("run_tests.sh starts the class %s. Put main there, with no package line.", name))
	}
	return notes
}
