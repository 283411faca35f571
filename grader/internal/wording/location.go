package wording

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/result"
)

// The headings above source lines: those at which a change was seen to help, and all others.
const (
	ConfirmedTitle = "Where it is wrong"
	SuspectedTitle = "Where to look"
)

// IsConfirmed reports whether a change of the line was seen to remove a fault.
func IsConfirmed(location result.Location) bool { return location.Evidence == result.EvidenceEdit }

// ShownLocations returns the locations that a report shows. The line that sets a wrong variable is only in JSON, because
// it usually computes the right thing from values that are already wrong.
func ShownLocations(r result.Result) []result.Location {
	return slices.DeleteFunc(slices.Clone(r.Locations), func(l result.Location) bool { return l.Evidence == result.EvidenceState })
}

// MaxExcerpt limits a quoted line or value, in bytes.
const MaxExcerpt = 200

// LocationNote is a sentence about where the program is wrong, with the lines that it quotes.
type LocationNote struct {
	Text    string
	Excerpt []string
}

// LocationNotes returns the note that describes a location, and one with its fix if that is to be shown. The argument
// aboveExample says that the example of the location's fault follows.
func LocationNotes(r result.Result, location result.Location, aboveExample bool) []LocationNote {
	text := LocationText(r, location)
	if aboveExample {
		text = locationText(r, location, "this example")
	}
	if location.Source == "" {
		return []LocationNote{{Text: text + "."}}
	}
	notes := []LocationNote{{text + ":", excerpt(location.Line, location.Source)}}
	if location.Fix != "" && location.Change != result.ChangeRemove {
		notes = append(notes, LocationNote{"With the change:", excerpt(location.Line, location.Fix)})
	}
	return notes
}

// DivergenceText describes the first variable that has a wrong value.
func DivergenceText(d result.Divergence) string {
	short := func(text string) string { return Clip(Visible(text), MaxExcerpt) }
	command := "`" + short(d.Command) + "`"
	if d.Repeats == 1 { // the number of earlier commands with the same text
		command = "the second " + command
	} else if d.Repeats > 1 {
		command = fmt.Sprintf("%s number %d", command, d.Repeats+1)
	}
	return fmt.Sprintf("After %s, %s is %s. It should be %s.", command, short(d.Variable), short(d.Actual), short(d.Expected))
}

// LocationText describes one of [ShownLocations], without a final period, for where no example is beside it.
func LocationText(r result.Result, location result.Location) string {
	return locationText(r, location, "the example of "+Visible(strings.TrimPrefix(location.Fault, "rule-")))
}

func locationText(r result.Result, location result.Location, example string) string {
	line := lineText(r, location)
	switch {
	case location.Evidence == result.EvidenceEdit:
		return editText(r, location, example)
	case location.Evidence == result.EvidencePartial:
		return changeText(r, location) + fmt.Sprintf(" fixes %d of the %d failing cases, so the fault may be there", location.Fixed, location.Failed)
	case location.Evidence == result.EvidenceWarning:
		return "A compiler warning on " + line + " may point to the fault (" + Clip(Visible(location.Message), MaxExcerpt) + ")"
	case location.Evidence == result.EvidenceCrash && location.Message != "":
		return "On a failing trace, a debug build stops on " + line + " (" + Clip(Visible(location.Message), MaxExcerpt) + ")"
	case location.Evidence == result.EvidenceCrash && r.CrashedVisibly(): // in a case that is not hidden
		return "The program crashed on " + line
	default:
		return "The program does not leave the loop on " + line + ", or in a call there"
	}
}

func lineText(result result.Result, location result.Location) string {
	line := "line " + strconv.Itoa(location.Line)
	if location.File != filepath.Base(result.Program) {
		line += " of " + Visible(location.File)
	}
	return line
}

// changeText says what kind of change was tried, but not what the line became.
func changeText(r result.Result, location result.Location) string {
	change := cmp.Or(map[string]string{
		result.ChangeMove:         "Moving a statement on %s",
		result.ChangeRemove:       "Removing a statement on %s",
		result.ChangeIndent:       "Changing the indentation of %s",
		result.ChangeGlobal:       "Declaring the variable on %s global",
		result.ChangeUnwrap:       "Removing the condition on %s",
		result.SubjectComparison:  "Changing a comparison on %s",
		result.SubjectCondition:   "Changing a condition on %s",
		result.SubjectLoop:        "Changing the loop on %s",
		result.SubjectName:        "Changing a name on %s",
		result.SubjectType:        "Changing a type on %s",
		result.SubjectValue:       "Changing a value on %s",
		result.SubjectDeclaration: "Changing a declaration on %s",
		result.SubjectExpression:  "Changing an expression on %s",
	}[cmp.Or(location.Change, location.Subject)], "Changing %s")
	return fmt.Sprintf(change, lineText(r, location))
}

// editText describes a location that was found by trying small changes to the source. It says what kind
// of change helped and what was seen then.
func editText(r result.Result, location result.Location, example string) string {
	text := changeText(r, location)
	for _, other := range r.Locations {
		if location.Joint && other.Joint && (other.File != location.File || other.Line != location.Line) { // both edits are needed
			text += ", together with the change on " + lineText(r, other) + ","
		}
	}
	passing := "every case"
	if r.HiddenCases > 0 {
		passing = "every visible case"
	}
	switch {
	case location.Scope != nil && len(location.Scope.Stages) == 0:
		if location.Fault == "" { // the fault is concealed, and so is its example
			example = "one mistake"
		}
		return text + " fixes " + example + "; other mistakes remain"
	case r.Verdict == result.Accepted && location.Scope == nil:
		return text + " makes the unscored traces pass too"
	case r.Exam != nil && location.Scope == nil:
		return text + " fixes " + example + ", and " + passing + " outside the exam passes"
	case location.Scope != nil: // the edit fixes only some stages
		passing += " of " + Visible(strings.Join(location.Scope.Stages, ", "))
	}
	return text + " makes " + passing + " pass"
}

// excerpt formats source text for quoting, with the line number before its first line. It expands tabs
// to spaces, including the tabs that [Visible] has already turned into the symbol ␉.
func excerpt(line int, source string) []string {
	var lines []string
	number := strconv.Itoa(line)
	for text := range strings.Lines(source) {
		text = strings.ReplaceAll(Visible(strings.TrimSuffix(text, "\n")), Visible("\t"), "    ")
		lines = append(lines, number+" | "+Clip(text, MaxExcerpt))
		number = strings.Repeat(" ", len(number))
	}
	return lines
}

// SearchNote returns the note on the search for the line, or "". Only a verbose report says that the search ran out of
// time, because a longer search rarely finds a line.
func SearchNote(r result.Result, verbose bool) string {
	if !verbose && strings.HasPrefix(r.SearchNote, result.SearchOutOfTime) {
		return ""
	}
	return r.SearchNote
}
