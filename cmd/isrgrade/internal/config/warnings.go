package config

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/xrash/smetrics"

	"isrgrade/cases"
	"isrgrade/cases/limits"
	"isrgrade/cases/vary"
	"isrgrade/grader"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// Remarks returns the notes that a command prints about cases that the user has written. They name the backup copies,
// such as a.trace~, and the symbolic links that were skipped when the cases were loaded, and include the [Warnings].
func Remarks(track *cases.Track, parts []grader.Part) []string {
	var backups, links, notes []string
	for _, c := range casesIn(parts) {
		if c.Leftovers != "" {
			backups = append(backups, c.Leftovers)
		}
		if c.Links != "" { // Each case lists all the links of its folder, so keep only one copy of each list.
			links = lists.AppendNew(links, c.Links)
		}
	}
	if backups != nil {
		notes = append(notes, "Skipped as an editor's copy of a case: "+someNames(backups)+".")
	}
	if links != nil {
		names := someNames(strings.Split(strings.Join(links, ", "), ", "))
		const advice = "To use such a case, replace the link with a copy."
		notes = append(notes, "Skipped as a symbolic link: "+names+". "+advice)
	}
	return append(notes, Warnings(track, parts)...)
}

// PartlyVariedNotes returns notes for "gen --vary" on the cases that were varied only in part: their input has changed, but their
// times or their offsets are still those of the original. variations[i] must be the variation of originals[i].
func PartlyVariedNotes(track *cases.Track, originals, variations []cases.Case) []string {
	unchanged := map[string]bool{}
	for _, name := range vary.Unchanged(originals, variations) {
		unchanged[name] = true
	}
	var notes []string
	note := func(quantity limits.Quantity, plural string) {
		var names []string
		for i, c := range originals {
			if !unchanged[c.Name] && vary.QuantityUnchanged(track, c.Trace, variations[i].Trace, quantity) {
				names = append(names, c.Name)
			}
		}
		if len(names) > 0 {
			notes = append(notes, fmt.Sprintf("The %s could not be varied in %s.", plural, someNames(names)))
		}
	}
	note(limits.Time, "times")
	note(limits.Offset, "offsets")
	return notes
}

// Warnings returns the likely mistakes in the user's cases, a line each. A warning names a case but never quotes it,
// because the case may be hidden.
func Warnings(track *cases.Track, parts []grader.Part) []string {
	var warnings []string
	for _, part := range parts {
		warnings = append(warnings, misspeltStages(track, part)...)
		warnings = append(warnings, needLaterStages(track, part)...)
	}
	// Skip the hidden variations, because they would only repeat the warnings about their originals.
	all := slices.DeleteFunc(casesIn(parts), isVariation)
	loaded := slices.DeleteFunc(slices.Clone(all), func(c cases.Case) bool { return !c.IsLoaded })
	if revealed := revealedCases(parts); len(revealed) > 0 {
		warnings = append(warnings, "These visible cases are also hidden ones: "+someNames(revealed)+".")
	}
	return slices.Concat(warnings, withoutReply(all), notVaried(parts), withoutOutputFile(loaded),
		sameInputs(parts), unfairCases(track, loaded), BeyondLimits(track, loaded))
}

func isVariation(c cases.Case) bool { return c.VariationOf != "" }

func notVaried(parts []grader.Part) []string {
	inputs := map[string]string{}
	for _, c := range casesIn(parts) {
		inputs[c.Name] = string(c.Trace.Input())
	}
	names := namesWhere(casesIn(parts), func(c cases.Case) bool { return inputs[c.Name] == inputs[c.VariationOf] })
	if len(names) == 0 {
		return nil
	}
	return []string{"These cases could not be varied, and have the input of a visible one: " + someNames(names) + "."}
}

// casesIn returns the cases of the parts, apart from a course's own tests.
func casesIn(parts []grader.Part) []cases.Case {
	var all []cases.Case
	for _, part := range parts {
		if !part.Public {
			all = append(all, part.Cases...)
		}
	}
	return all
}

func namesWhere(all []cases.Case, applies func(cases.Case) bool) []string {
	var names []string
	for _, c := range all {
		if applies(c) {
			names = append(names, c.Name)
		}
	}
	return names
}

// someNames joins names for a message. It lists at most ten of them, followed by the number of the rest.
func someNames(names []string) string {
	const maxNamed = 10
	return textfmt.FirstFew(names, maxNamed)
}

func withoutOutputFile(all []cases.Case) []string {
	var files []string
	for _, name := range namesWhere(all, func(c cases.Case) bool { return c.LacksOutput }) {
		files = append(files, fmt.Sprintf("%s.in has no %s.out", name, path.Base(name)))
	}
	if len(files) == 0 {
		return nil
	}
	return []string{someNames(files) + ". The reference's replies are used; another judge needs both files."}
}

func sameInputs(parts []grader.Part) []string {
	const maxWarnings = 10
	var groups [][]string
	groupOf := map[string]int{}
	revealed := revealedCases(parts)
	for _, c := range casesIn(parts) {
		if !c.IsLoaded || isVariation(c) || slices.Contains(revealed, c.Name) {
			continue
		}
		input := string(c.Trace.Input())
		if _, seen := groupOf[input]; !seen {
			groupOf[input], groups = len(groups), append(groups, nil)
		}
		groups[groupOf[input]] = append(groups[groupOf[input]], c.Name)
	}
	var warnings []string
	for _, names := range groups {
		if len(names) > 1 {
			warnings = append(warnings, "The cases "+someNames(names)+" have the same input; keep only the first.")
		}
	}
	if more := len(warnings) - maxWarnings; more > 0 {
		return append(warnings[:maxWarnings], fmt.Sprintf("Further sets of cases with the same input: %d.", more))
	}
	return warnings
}

// BeyondLimits warns of the cases whose input the handout does not allow.
func BeyondLimits(track *cases.Track, all []cases.Case) []string {
	var exceeded []string
	names := namesWhere(all, func(c cases.Case) bool {
		found := limits.Exceeded(track.ID, c.Trace)
		exceeded = append(exceeded, found...)
		return found != nil
	})
	if len(names) == 0 {
		return nil
	}
	slices.Sort(exceeded)
	return []string{fmt.Sprintf("A right program may fail %d of the cases: %s. They exceed the limits of the handout: %s.",
		len(names), someNames(names), strings.Join(slices.Compact(exceeded), "; "))}
}

// unfairCases warns of the cases that a correct program may fail, because their expected output depends on behavior that the
// dialect leaves unspecified.
func unfairCases(track *cases.Track, all []cases.Case) []string {
	names := namesWhere(all, func(c cases.Case) bool { return !track.Open.Fair(c.Trace) })
	if len(names) == 0 {
		return nil
	}
	why := "They depend on what the dialect leaves open (see docs/students/course.md)"
	if failed, _ := AllowedMistakes(track, all); len(failed) > 0 {
		why = "They fail these mistakes, which the dialect allows: " + strings.Join(failed, ", ")
	}
	return []string{fmt.Sprintf("A right program may fail %d of the given cases: %s. %s. Without --vary, gen --dialect writes fair ones.", len(names), someNames(names), why)}
}

// AllowedMistakes returns the ids of the catalogue's mistakes that the track's dialect accepts as correct. A mistake is in
// failed if a program that makes it would nevertheless fail one of the given cases, and in passed otherwise.
func AllowedMistakes(track *cases.Track, all []cases.Case) (failed, passed []string) {
	if track.Open == nil {
		return nil, nil
	}
	for _, choice := range track.Open.Choices {
		mutant, id := track.NewSimulator(choice), track.Metadata(choice.Entry).ID
		fails := func(c cases.Case) bool {
			return !slices.EqualFunc(c.Trace.Expected(), c.Trace.RepliesOf(mutant), slices.Equal)
		}
		if slices.ContainsFunc(all, fails) {
			failed = append(failed, id)
		} else {
			passed = append(passed, id)
		}
	}
	return failed, passed
}

func withoutReply(all []cases.Case) []string {
	names := namesWhere(all, func(c cases.Case) bool { return len(c.Trace.Output()) == 0 })
	const advice = "Add a command that prints a reply, or remove"
	switch len(names) {
	case 0:
		return nil
	case 1:
		return []string{fmt.Sprintf("The case %s has no reply, so any program passes it by printing nothing. %s the case.", names[0], advice)}
	default:
		return []string{fmt.Sprintf("%d cases, such as %s, have no reply, so any program passes them by printing nothing. %s them.", len(names), firstNames(names), advice)}
	}
}

// firstNames lists the first few names for a message.
func firstNames(names []string) string {
	const maxNamed = 3
	return strings.Join(names[:min(len(names), maxNamed)], ", ")
}

// misspeltStages returns a warning for each folder of a part (a group of cases) whose name is nearly
// that of a stage.
func misspeltStages(track *cases.Track, part grader.Part) []string {
	prefix, effect := "", "Its cases count as \"own\", with that weight, until you rename it."
	if part.Hidden {
		prefix, effect = HiddenPart+"/", "No score depends on that, because all hidden cases count alike."
	}
	var folders, warnings []string
	for _, c := range part.Cases {
		folder, _, nested := strings.Cut(strings.TrimPrefix(c.Name, prefix), "/")
		if !nested || isVariation(c) || track.StageIndex(folder) >= 0 || slices.Contains(folders, folder) {
			continue
		}
		folders = append(folders, folder)
		if stage := similarStage(track, folder); stage != "" {
			warnings = append(warnings, fmt.Sprintf("The folder %q looks like a misspelling of the stage %s. %s", prefix+folder, stage, effect))
		}
	}
	return warnings
}

// similarStage returns the id of the stage that a folder's name resembles most, or "" if it resembles
// none. It compares the words of the names by their Levenshtein distance.
func similarStage(track *cases.Track, folder string) string {
	const (
		lettersPerTypo  = 4 // one typo is allowed for this many letters of the stage's word
		sameNumberTypos = 2 // further typos that are allowed if the folder's name has the stage's number
	)
	number, word := numberAndWord(folder)
	best, bestSlack := "", -1
	for _, stage := range track.Stages {
		stageNumber, stageWord := numberAndWord(stage.ID)
		allowed := len(stageWord) / lettersPerTypo
		if number == stageNumber {
			if word == "" {
				return stage.ID
			}
			allowed += sameNumberTypos
		}
		if slack := allowed - smetrics.WagnerFischer(word, stageWord, 1, 1, 1); slack > bestSlack { // each kind of typo costs 1
			best, bestSlack = stage.ID, slack
		}
	}
	return best
}

// numberAndWord splits a name such as "Stage 03_Min-ISR" into "3" and "minisr".
func numberAndWord(name string) (number, word string) {
	for _, r := range strings.TrimPrefix(strings.ToLower(name), "stage") {
		if unicode.IsDigit(r) {
			number += string(r)
		} else if unicode.IsLetter(r) {
			word += string(r)
		}
	}
	return strings.TrimLeft(number, "0"), word
}
