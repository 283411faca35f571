package sourceline

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
)

// Warning is a compiler's warning.
type Warning struct {
	Frame
	Code    string // the flag, lint or analyzer that reported it
	Message string
}

// Warnings describes how to read one compiler's warnings, and which of them suggest a bug in the
// program.
type Warnings struct {
	// Read parses the compiler's output.
	Read func(output string) []Warning
	// Codes lists the warning codes that suggest a bug, separated by spaces. The strongest sign of a
	// bug comes first.
	Codes string
	// Harmless is a regular expression for messages to ignore even though their code is in Codes. It
	// may be empty.
	Harmless string
}

// Find returns the warnings in a compiler's output that suggest a bug, in the order of w.Codes.
func (w Warnings) Find(output string) []Warning {
	codes, harmless := strings.Fields(w.Codes), regexp.MustCompile(w.Harmless)
	kept := slices.DeleteFunc(w.Read(strings.ReplaceAll(output, "\r\n", "\n")), func(warning Warning) bool {
		return !slices.Contains(codes, warning.Code) || w.Harmless != "" && harmless.MatchString(warning.Message)
	})
	slices.SortStableFunc(kept, func(a, b Warning) int { return cmp.Compare(slices.Index(codes, a.Code), slices.Index(codes, b.Code)) })
	return kept[:min(len(kept), maxFrames)] // limits the work that hostile output can cause
}

// CWarnings parses the plain text output of gcc and clang. It does not use JSON, because the two
// compilers have no structured format in common and not all releases of gcc can write JSON.
func CWarnings(output string) []Warning {
	return warningsMatching(`(?m)^(?P<file>.+?):(?P<line>\d+):\d+: warning: (?P<message>.+) \[-W(?P<code>[\w+-]+)=?\]$`, output)
}

// JavacWarnings parses the output of javac -Xlint.
func JavacWarnings(output string) []Warning {
	return warningsMatching(`(?m)^(?P<file>.+?):(?P<line>\d+): warning: \[(?P<code>[\w-]+)\] (?P<message>.+)$`, output)
}

func warningsMatching(pattern, output string) []Warning {
	var warnings []Warning
	format := regexp.MustCompile(pattern)
	for _, match := range format.FindAllStringSubmatch(output, -1) {
		group := func(name string) string { return match[format.SubexpIndex(name)] }
		warnings = append(warnings, Warning{Frame{group("file"), lineNumber(group("line"))}, group("code"), group("message")})
	}
	return warnings
}

// RustcWarnings reads the output of rustc --error-format=json.
func RustcWarnings(output string) []Warning {
	var warnings []Warning
	for line := range strings.Lines(output) {
		var diagnostic struct {
			Message string
			Code    struct{ Code string }
			Spans   []struct {
				File    string `json:"file_name"`
				Line    int    `json:"line_start"`
				Primary bool   `json:"is_primary"`
			}
		}
		if json.Unmarshal([]byte(line), &diagnostic) != nil {
			continue
		}
		for _, span := range diagnostic.Spans {
			if span.Primary {
				warnings = append(warnings, Warning{Frame{span.File, span.Line}, diagnostic.Code.Code, diagnostic.Message})
				break
			}
		}
	}
	return warnings
}

// VetWarnings parses the output of go vet -json for one package. It skips any comment lines before the
// JSON.
func VetWarnings(output string) []Warning {
	var packages map[string]map[string][]struct{ Posn, Message string }
	_, report, _ := strings.Cut("\n"+output, "\n{")
	// The error is ignored, so that an analyzer that failed does not hide the findings of the others.
	_ = json.NewDecoder(strings.NewReader("{" + report)).Decode(&packages)
	var warnings []Warning
	for _, analyzers := range packages {
		for analyzer, findings := range analyzers {
			for _, finding := range findings {
				for _, frame := range framesMatching(`^(.+):(\d+):\d+$`, finding.Posn) {
					warnings = append(warnings, Warning{frame, analyzer, finding.Message})
				}
			}
		}
	}
	return warnings
}
