package report

import (
	"cmp"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader"
)

// locationTitle heads the locations in every report.
const locationTitle = "Where it is wrong"

// locationRulePrefix and the evidence make the SARIF rule of a location.
const locationRulePrefix = "location-"

// maxExcerpt bounds a quoted source line or value, in bytes.
const maxExcerpt = 200

// locationNote is a sentence about where the program is wrong, with the lines that it quotes.
type locationNote struct {
	Text    string
	Excerpt []string
}

// locationNotes describes the locations in their order. The wrong variable comes directly
// before the lines that set it.
func locationNotes(result grader.Result) []locationNote {
	var notes, state []locationNote
	if result.Divergence != nil {
		state = append(state, locationNote{Text: divergenceText(*result.Divergence)})
	}
	for _, one := range result.Locations {
		text := locationText(result, one)
		if one.Evidence == grader.EvidenceState {
			state = append(state, locationNote{text + ":", excerpt(one.Line, one.Source)})
			continue
		}
		notes = append(notes, locationNote{text + ":", excerpt(one.Line, one.Source)})
		if one.Fix != "" && one.Change != grader.ChangeRemove {
			notes = append(notes, locationNote{"With the change:", excerpt(one.Line, one.Fix)})
		}
	}
	notes = append(notes, state...)
	for i, note := range notes {
		if text, found := strings.CutSuffix(note.Text, ":"); found && len(note.Excerpt) == 0 {
			notes[i].Text = text + "."
		}
	}
	if result.SearchNote != "" {
		notes = append(notes, locationNote{Text: Visible(result.SearchNote)})
	}
	return notes
}

func divergenceText(d grader.Divergence) string {
	short := func(text string) string { return clip(Visible(text), maxExcerpt) }
	command := "`" + short(d.Command) + "`"
	if d.Repeats == 1 {
		command = "the second " + command
	} else if d.Repeats > 1 {
		command = fmt.Sprintf("%s number %d", command, d.Repeats+1)
	}
	return fmt.Sprintf("After %s, %s is %s. It should be %s.", command, short(d.Variable), short(d.Actual), short(d.Expected))
}

// locationText says what is known of a line, without a final period.
func locationText(result grader.Result, one grader.Location) string {
	line := lineText(result, one)
	switch {
	case one.Evidence == grader.EvidenceEdit:
		return editText(result, one)
	case one.Evidence == grader.EvidenceWarning:
		return "A compiler warning on " + line + " may point to the fault (" + clip(Visible(one.Message), maxExcerpt) + ")"
	case one.Evidence == grader.EvidenceCrash && one.Message != "":
		return "On a failing trace, a debug build stops on " + line + " (" + clip(Visible(one.Message), maxExcerpt) + ")"
	case one.Evidence == grader.EvidenceCrash && result.CrashedVisibly():
		return "The program crashed on " + line
	case one.Evidence == grader.EvidenceCrash:
		return "The program does not leave the loop on " + line
	case one.NotRun:
		return "It can be changed on " + line + ", which did not run for this command"
	default:
		return "It is set on " + line
	}
}

func lineText(result grader.Result, one grader.Location) string {
	line := "line " + strconv.Itoa(one.Line)
	if one.File != filepath.Base(result.Program) {
		line += " of " + Visible(one.File)
	}
	return line
}

// editText says what kind of change makes which cases pass.
func editText(result grader.Result, one grader.Location) string {
	change := cmp.Or(map[string]string{
		grader.ChangeMove:   "Moving the statement on %s",
		grader.ChangeRemove: "Removing the statement on %s",
		grader.ChangeIndent: "Changing the indentation of the statement on %s",
		grader.ChangeGlobal: "Declaring the variable on %s global",
	}[one.Change], "A small change on %s")
	text := fmt.Sprintf(change, lineText(result, one))
	for _, other := range result.Locations {
		if one.Joint && other.Joint && (other.File != one.File || other.Line != one.Line) {
			text += ", together with the change on " + lineText(result, other) + ","
		}
	}
	passing := "every case"
	if result.HiddenCases > 0 {
		passing = "every visible case"
	}
	switch {
	case result.Verdict == grader.Accepted:
		return text + " makes the unscored traces pass too"
	case one.Scope != nil:
		passing += " of " + Visible(strings.Join(one.Scope.Stages, ", "))
	}
	return text + " makes " + passing + " pass"
}

// excerpt quotes source text, of which the first line has a number. The text has been made
// visible, so a tab is its control picture.
func excerpt(line int, source string) []string {
	var lines []string
	number := strconv.Itoa(line)
	for text := range strings.Lines(source) {
		text = strings.ReplaceAll(Visible(strings.TrimSuffix(text, "\n")), Visible("\t"), "    ")
		lines = append(lines, number+" | "+clip(text, maxExcerpt))
		number = strings.Repeat(" ", len(number))
	}
	return lines
}

func (t *text) locations(result grader.Result) {
	notes := locationNotes(result)
	if len(notes) == 0 {
		return
	}
	t.title(locationTitle)
	for _, note := range notes {
		fmt.Fprint(t, t.wrapped(note.Text, "  "))
		for _, line := range note.Excerpt {
			t.line("    %s", line)
		}
	}
}

// locationFindings returns a finding for each location. The wrong variable is told with the
// lines that set it, or by itself if there are none.
func locationFindings(result grader.Result) []finding {
	var all []finding
	variable, told := "", false
	if result.Divergence != nil {
		variable = divergenceText(*result.Divergence)
	}
	for i, one := range result.Locations {
		message := locationText(result, one) + "."
		if one.Evidence == grader.EvidenceState {
			message, told = strings.TrimSpace(variable+" "+message), true
		}
		if one.Fix != "" && one.Change != grader.ChangeRemove {
			message += " With the change: " + clip(Visible(strings.TrimSpace(one.Fix)), maxExcerpt)
		}
		all = append(all, finding{locationPlace(result, one), locationRulePrefix + one.Evidence, message, strconv.Itoa(i)})
	}
	if variable != "" && !told {
		all = append(all, finding{likeliestPlace(result), locationRulePrefix + grader.EvidenceState, variable, ""})
	}
	return all
}

// locationPlace gives a location the path by which the user named the program.
func locationPlace(result grader.Result, one grader.Location) place {
	switch {
	case len(result.Sources) > 0:
		return place{path.Join(result.Program, one.File), one.Line}
	case one.File == filepath.Base(result.Program):
		return place{result.Program, one.Line}
	default:
		return place{path.Join(path.Dir(filepath.ToSlash(result.Program)), one.File), one.Line}
	}
}

// likeliestPlace is the line for a wrong answer. With several mistakes it is not known
// which of them a location belongs to.
func likeliestPlace(result grader.Result) place {
	at := slices.IndexFunc(result.Locations, func(one grader.Location) bool {
		return one.Evidence == grader.EvidenceEdit || one.Evidence == grader.EvidenceState
	})
	if at < 0 || len(result.Mistakes) > 1 {
		return mainPlace(result)
	}
	return locationPlace(result, result.Locations[at])
}
