package wording

import (
	"cmp"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// The headings under which a report lists source lines. ConfirmedTitle is for a line at which a trial edit was seen to remove
// a fault (see [IsConfirmed]). SuspectedTitle is for a line with weaker evidence, such as a compiler warning.
const (
	ConfirmedTitle = "Where it is wrong"
	SuspectedTitle = "Where to look"
)

// IsConfirmed reports whether a suspected source line is known to be faulty, because the grader edited it and saw a fault
// disappear.
func IsConfirmed(location result.Location) bool { return location.Evidence == result.EvidenceEdit }

// MaxExcerpt is the length, in bytes, at which reports cut off a source line, message or value that they quote.
const MaxExcerpt = 200

// LocationNote is a sentence about where the program is wrong, with the lines that it quotes.
type LocationNote struct {
	Text    string // without its final punctuation
	Excerpt []string
	IsFix   bool // Excerpt is the line after the edit
}

// Intro returns the sentence for a format that puts it before the excerpt.
func (n LocationNote) Intro() string {
	if n.Excerpt == nil {
		return n.Text + "."
	}
	return n.Text + ":"
}

// LocationNotes returns the text that a report prints about one suspected source line. The first note describes the line and
// quotes it. If the location has a Fix, a second note quotes the corrected line. The argument example is as for [LocationText].
func LocationNotes(r result.Result, location result.Location, example string) []LocationNote {
	text := LocationText(r, location, example)
	if location.Warning != "" {
		text += ". The compiler warns of this line (" + Clip(textfmt.Visible(location.Warning), MaxExcerpt) + ")"
	}
	if location.Source == "" {
		return []LocationNote{{Text: text}}
	}
	if location.Fix == "" {
		return []LocationNote{{Text: text, Excerpt: excerpt(location.Line, strings.TrimLeft(location.Source, " \t␉"))}}
	}
	source, fix := withoutCommonIndent(location.Source, location.Fix)
	return []LocationNote{
		{Text: text, Excerpt: excerpt(location.Line, source)},
		{Text: "With the change", Excerpt: excerpt(location.Line, fix), IsFix: true},
	}
}

// withoutCommonIndent removes the blanks and tabs with which both lines begin. A tab may already be the symbol ␉.
func withoutCommonIndent(a, b string) (string, string) {
	for _, blank := range []string{"\t", "␉", " "} {
		for strings.HasPrefix(a, blank) && strings.HasPrefix(b, blank) {
			a, b = a[len(blank):], b[len(blank):]
		}
	}
	return a, b
}

// LocationText returns a sentence, without a final period, that says why a source line is suspected. The argument
// example names the example that an edit corrects, as in "this example".
func LocationText(r result.Result, location result.Location, example string) string {
	line := lineText(r, location)
	switch {
	case location.Evidence == result.EvidenceEdit:
		return editText(r, location, example)
	case location.Unconfirmed:
		seen := " helped on one failing trace"
		if location.Fixed > 0 {
			seen = fmt.Sprintf(" fixed %d of the %d failing cases in a first test", location.Fixed, location.Failed)
		}
		return withProviso(r, location, changeText(r, location)) + seen +
			", but the search ended before it could confirm that"
	case location.Evidence == result.EvidencePartial && location.Change == result.ChangeRemove:
		return withProviso(r, location, changeText(r, location)) +
			" fixes " + example + " and breaks no case, so the fault may be there"
	case location.Evidence == result.EvidenceNeighbor:
		return Capitalized(line) + " seems to test for " + textfmt.Visible(location.Message)
	case location.Evidence == result.EvidencePartial:
		return withProviso(r, location, changeText(r, location)) +
			fmt.Sprintf(" fixes %d of the %d failing cases, so the fault may be there", location.Fixed, location.Failed)
	case location.Evidence == result.EvidenceWord:
		return "The misspelled word `" + Clip(textfmt.Visible(location.Message), MaxExcerpt) + "` is on " + line
	case location.Evidence == result.EvidenceWarning:
		return "A compiler warning on " + line + " may point to a fault (" +
			Clip(textfmt.Visible(location.Message), MaxExcerpt) + ")"
	case location.Evidence == result.EvidenceCrash && location.Message == result.StackOverflow:
		return "The stack overflowed. The usual causes are a large local array (make it static, or put it on the heap)" +
			" and endless recursion. It happened in the function at " + line
	case location.Evidence == result.EvidenceCrash && location.Message != "":
		return "On a failing trace, a debug build stops on " + line + " (" + Clip(textfmt.Visible(location.Message), MaxExcerpt) + ")"
	// EvidenceCrash stands for both a crash and an endless loop. The verdicts of the visible runs tell which of the two it
	// was.
	case location.Evidence == result.EvidenceCrash && r.CrashedVisibly():
		return "The program crashed on " + line
	default:
		return "The program does not leave the loop on " + line + ", or in a call there"
	}
}

func lineText(result result.Result, location result.Location) string {
	line := "line " + strconv.Itoa(location.Line)
	if location.File != filepath.Base(result.Program) {
		line += " of " + textfmt.Visible(location.File)
	}
	return line
}

// changeText returns the start of a sentence that says what kind of edit was tried on a source line, such as "Changing a
// comparison on line 12". It does not reveal the corrected line.
func changeText(r result.Result, location result.Location) string {
	change := cmp.Or(map[string]string{
		result.ChangeMove:         "Moving a statement on %s",
		result.ChangeRemove:       "Removing a statement on %s",
		result.ChangeIndent:       "Changing the indentation of %s",
		result.ChangeGlobal:       "Declaring the variable on %s global",
		result.ChangeUnwrap:       "Removing the condition on %s",
		result.ChangeRemoveTest:   "Removing the test on %s",
		result.SubjectComparison:  "Changing a comparison on %s",
		result.SubjectCondition:   "Adding or changing a condition on %s",
		result.SubjectLoop:        "Changing the loop on %s",
		result.SubjectName:        "Changing a name on %s",
		result.SubjectType:        "Changing a type on %s",
		result.SubjectValue:       "Changing a value on %s",
		result.SubjectDeclaration: "Changing a declaration on %s",
		result.SubjectElseRemoved: "Removing the else from the else-if on %s",
		result.SubjectElseAdded:   "Turning the if on %s into an else-if",
		result.SubjectSemicolon:   "Removing a semicolon on %s",
		result.SubjectExpression:  "Changing an expression on %s",
	}[cmp.Or(location.Change, location.Subject)], "Changing %s")
	return fmt.Sprintf(change, lineText(r, location))
}

// editText describes a source line at which a small trial edit removed a fault. It says what kind of edit that was, and what
// the edit achieved, such as making every case pass. The argument example is the phrase for the fault's example trace.
func editText(r result.Result, location result.Location, example string) string {
	text := changeText(r, location)
	for _, other := range r.Locations {
		// Two locations with Joint set are a pair of edits that help only together, so name the other line too.
		if location.Joint && other.Joint && (other.File != location.File || other.Line != location.Line) {
			text += ", together with the change on " + lineText(r, other) + ","
		}
	}
	text = withProviso(r, location, text)
	passing := "every case"
	if r.HiddenCases > 0 {
		passing = "every visible case"
	}
	switch {
	case location.Scope != nil && len(location.Scope.Stages) == 0:
		return text + " fixes " + example + "; other mistakes remain"
	case r.Verdict == result.Accepted && location.Scope == nil:
		return text + " makes the unscored traces pass too"
	case r.Exam != nil && location.Scope == nil:
		return text + " fixes " + example + ", and " + passing + " outside the exam passes"
	case location.Scope != nil: // the edit fixes only some stages
		passing += " of " + textfmt.Visible(strings.Join(location.Scope.Stages, ", "))
	}
	return text + " makes " + passing + " pass"
}

// withProviso adds to the description of an edit that it was judged without the program's faults of output, if it was.
func withProviso(r result.Result, location result.Location, change string) string {
	switch overlooked := r.Hints.OverlookedBy(location); {
	case len(overlooked) == 0:
		return change
	case len(overlooked) == 1 && overlooked[0].Kind == result.DebugPrint:
		return strings.TrimSuffix(change, ",") + ", once the debug prints are gone,"
	}
	return strings.TrimSuffix(change, ",") + ", once the faults of output are fixed,"
}

// excerpt formats source text for quoting, with the line number before its first line. It expands tabs
// to spaces, including the tabs that [textfmt.Visible] has already turned into the symbol ␉.
func excerpt(line int, source string) []string {
	var lines []string
	number := strconv.Itoa(line)
	for text := range strings.Lines(source) {
		text = strings.ReplaceAll(textfmt.Visible(strings.TrimSuffix(text, "\n")), textfmt.Visible("\t"), "    ")
		lines = append(lines, number+" | "+Clip(text, MaxExcerpt))
		number = strings.Repeat(" ", len(number))
	}
	return lines
}

// SearchNote returns the note on why the search for the faulty source line was skipped or ended early, or "". Only a
// verbose note says how to allow more time, because that would rarely have found a line.
func SearchNote(r result.Result, verbose bool) string {
	switch {
	case verbose || !r.SearchTimedOut:
		return r.SearchNote
	case len(r.Locations) == 0:
		return result.SearchOutOfTime + "."
	}
	return ""
}
