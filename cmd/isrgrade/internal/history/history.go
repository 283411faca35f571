// Package history supports repeated checks of one program. It reports what changed since the
// last check, and watches the program's files for --watch.
//
// The history is one file per program in the user's cache folder. The file is safe to delete; the next
// check then just shows no comparison.
package history

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader"
	"isrgrade/grader/report"
	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain"
)

// File is the path of one program's history, or "" if there is no cache folder. It holds a
// JSON object that maps each case's name to whether it passed.
type File string

// FileOf returns the history file for a program, a track and a folder of cases. The way the file name is
// computed must not change between releases, or users would lose their history.
func FileOf(submission toolchain.Submission, track, casesFolder string) File {
	folder, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	words := append([]string{submission.Path, casesFolder}, append(submission.Args, submission.Command...)...)
	for i, word := range words {
		if _, missing := os.Stat(word); missing == nil {
			if whole, err := filepath.Abs(word); err == nil {
				words[i] = whole
			}
		}
	}
	sum := sha256.Sum256([]byte(strings.Join(append(words, track), "\x00")))
	return File(filepath.Join(folder, "isrgrade", "checks", hex.EncodeToString(sum[:16])+".json"))
}

// Load returns which cases passed last time. A missing or damaged file counts as empty.
func (f File) Load() map[string]bool {
	passed := map[string]bool{}
	text, err := os.ReadFile(string(f))
	if err != nil || json.Unmarshal(text, &passed) != nil {
		return map[string]bool{}
	}
	return passed
}

// Save records the outcomes in result in the history file. The argument before is the map that Load
// returned, which Save updates. The cases in notRun are recorded as failed. The argument names is the set
// of all cases in the current suite. Any other case is dropped from the history, unless it is a random
// case or belongs to the exam. Save ignores errors, since at worst the next check shows no comparison.
func (f File) Save(before map[string]bool, result grader.Result, names map[string]bool, notRun []string) {
	if f == "" {
		return
	}
	maps.DeleteFunc(before, func(name string, _ bool) bool { return !names[name] && !isOptional(name) })
	for _, one := range result.Cases {
		before[one.Name] = one.Verdict == grader.Accepted
	}
	for _, name := range notRun {
		before[name] = false
	}
	text, err := json.Marshal(before)
	if err != nil || os.MkdirAll(filepath.Dir(string(f)), 0o700) != nil {
		return
	}
	_ = osfile.WriteFile(string(f), text, 0o600)
}

// SwapScore records the score of a result, and returns the last one that was recorded for the same stages.
// Scores have a file of their own, because the history file holds nothing but cases.
func (f File) SwapScore(result grader.Result) (last grader.Points, known bool) {
	if f == "" {
		return 0, false
	}
	path, stages, scores := string(f)+".scores", "", map[string]grader.Points{}
	for _, stage := range result.Stages {
		stages += fmt.Sprintf("%s %d %s;", stage.ID, stage.Cases, stage.MaxScore)
	}
	if text, err := os.ReadFile(path); err != nil || json.Unmarshal(text, &scores) != nil {
		clear(scores)
	}
	last, known = scores[stages]
	if text, err := json.Marshal(map[string]grader.Points{stages: result.Score}); err == nil && result.Build == nil {
		_ = osfile.WriteFile(path, text, 0o600) // as for Save
	}
	return last, known
}

// isOptional reports whether a case is in the suite only when a flag asks for it.
func isOptional(name string) bool {
	return strings.HasPrefix(name, config.ExamPart+"/") || strings.HasPrefix(name, config.RandomPart+"/")
}

// Skipped returns the cases that result did not run and that count as failed. A case that passed
// earlier does so only if one that ran was lost too. Otherwise the earlier check merely ran more cases.
func Skipped(before map[string]bool, result grader.Result) []string {
	lost := func(one grader.CaseResult) bool { return before[one.Name] && one.Verdict != grader.Accepted }
	if slices.ContainsFunc(result.Cases, lost) {
		return result.NotRunNames
	}
	return slices.DeleteFunc(slices.Clone(result.NotRunNames), func(name string) bool { return before[name] })
}

// maxNamed is how many lost cases (those that passed last time and fail now) are listed by name.
const maxNamed = 3

// Changes describes how result differs from the earlier outcomes, or returns "" if it does not. The
// argument before holds those outcomes, as returned by [File.Load]. The cases in notRun count as failed,
// as they do in the score. If the program does not compile, all cases that passed earlier are reported as
// lost, but the history still records them as passed.
func Changes(before map[string]bool, result grader.Result, notRun []string) string {
	if result.Build != nil {
		return lostByBuild(before)
	}
	won := 0
	var lost []string
	for _, one := range result.Cases {
		passed, known := before[one.Name]
		switch passes := one.Verdict == grader.Accepted; {
		case known && passes && !passed:
			won++
		case known && !passes && passed:
			lost = append(lost, one.Name)
		}
	}
	for _, name := range notRun {
		if before[name] {
			lost = append(lost, name)
		}
	}
	if won+len(lost) == 0 {
		return ""
	}
	text := "since the last time: +" + report.Plural(won, "case", "cases")
	if len(lost) == 0 {
		return text
	}
	if won == 0 {
		text = "since the last time:"
	} else {
		text += ","
	}
	named := strings.Join(lost[:min(len(lost), maxNamed)], ", ")
	if len(lost) > maxNamed {
		named += ", …"
	}
	return fmt.Sprintf("%s %d lost (%s)", text, len(lost), named)
}

// lostByBuild returns the text of Changes for a program that no longer compiles. It counts the cases
// that passed earlier, and returns "" if there are none.
func lostByBuild(before map[string]bool) string {
	lost := 0
	for _, passed := range before {
		if passed {
			lost++
		}
	}
	if lost == 0 {
		return ""
	}
	return "since the last time: -" + report.Plural(lost, "case", "cases") + ": it no longer compiles"
}
