package config

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/xrash/smetrics"

	"isrgrade/cases"
	"isrgrade/grader"
)

// Warnings returns the likely mistakes in the user's cases: cases without a reply, and folders that look
// like a misspelt stage. A warning names a case but never quotes it, because the case may be hidden.
func Warnings(track *cases.Track, parts []grader.Part) []string {
	var warnings, withoutReply []string
	for _, part := range parts {
		warnings = append(warnings, misspeltStages(track, part)...)
		for _, c := range part.Cases {
			if len(c.Trace.Output()) == 0 {
				withoutReply = append(withoutReply, c.Name)
			}
		}
	}
	const advice = "Add a command that prints a reply, or remove"
	switch len(withoutReply) {
	case 0:
		return warnings
	case 1:
		return append(warnings, fmt.Sprintf("The case %s has no reply, so any program passes it by printing nothing. %s the case.", withoutReply[0], advice))
	default:
		return append(warnings, fmt.Sprintf("%d cases, such as %s, have no reply, so any program passes them by printing nothing. %s them.", len(withoutReply), firstNames(withoutReply), advice))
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
		if !nested || track.StageIndex(folder) >= 0 || slices.Contains(folders, folder) {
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
		sameNumberTypos = 2 // further typos that are allowed if the numbers are equal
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
