package program

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
	"isrgrade/runner/toolchain"
)

// The history is one file per program in the user's cache folder. The file is safe to delete; the next
// check then just shows no comparison.

// History is the path of one program's history, or "" if there is no cache folder. It holds a
// JSON object that maps each case's name to whether it passed.
type History string

// HistoryOf returns the history file for a program, a track and a folder of cases. The way the file name is
// computed must not change between releases, or users would lose their history.
func HistoryOf(submission toolchain.Submission, track, casesFolder string) History {
	words := slices.Concat([]string{submission.Path, casesFolder}, submission.Args, submission.Command)
	for i, word := range words {
		if osfile.Exists(word) {
			words[i] = config.Absolute(word)
		}
	}
	sum := sha256.Sum256([]byte(strings.Join(append(words, track), "\x00")))
	return History(config.CacheFile(fmt.Sprintf("checks/%x.json", sum[:16])))
}

// Load returns which cases passed last time. A missing or damaged file counts as empty.
func (h History) Load() map[string]bool {
	passed := map[string]bool{}
	text, err := os.ReadFile(string(h))
	if err != nil || json.Unmarshal(text, &passed) != nil {
		return map[string]bool{}
	}
	return passed
}

// Save updates before, the map that Load returned, with the outcomes in r, and writes it. A case that was not run keeps
// its outcome. Earlier cases that are not in inSuite are dropped, except random cases and those of the exam, which only some
// checks run. Save ignores errors, since at worst the next check shows no comparison.
func (h History) Save(before map[string]bool, r result.Result, inSuite map[string]bool) {
	if h == "" || r.Build != nil { // the next check is compared with the last one that compiled
		return
	}
	maps.DeleteFunc(before, func(name string, _ bool) bool { return !inSuite[name] && !isOptional(name) })
	for _, c := range r.Cases {
		before[c.Name] = c.Verdict == result.Accepted
	}
	text, err := json.Marshal(before)
	if err != nil || os.MkdirAll(filepath.Dir(string(h)), 0o700) != nil {
		return
	}
	_ = osfile.WriteFile(string(h), text, 0o600)
}

// SwapScore records the score of r, and returns the score that was recorded before. The result known is false if there was
// none, or if it was for other stages or cases. The score is kept in a separate file, because the history file can hold only
// the outcomes of cases.
func (h History) SwapScore(r result.Result) (last result.Points, known bool) {
	if h == "" {
		return 0, false
	}
	path, scores := string(h)+".scores", map[string]result.Points{}
	var stages strings.Builder // identifies the stages, since only scores for the same stages are comparable
	for _, stage := range r.Stages {
		fmt.Fprintf(&stages, "%s %d %s;", stage.ID, stage.Cases, stage.MaxScore)
	}
	if text, err := os.ReadFile(path); err != nil || json.Unmarshal(text, &scores) != nil {
		clear(scores)
	}
	last, known = scores[stages.String()]
	text, err := json.Marshal(map[string]result.Points{stages.String(): r.Score})
	if err == nil && r.Build == nil { // Build is set if compiling failed
		_ = osfile.WriteFile(path, text, 0o600) // at worst, the next check shows no comparison
	}
	return last, known
}

// ForgetScore removes the recorded score, after a check that has changed the outcomes of cases without getting a whole score.
func (h History) ForgetScore() {
	if h != "" {
		_ = os.Remove(string(h) + ".scores") // there may be none
	}
}

// FirstFinding returns the first finding of the last check, or the zero value.
func (h History) FirstFinding() (finding result.FirstFinding) {
	if text, err := os.ReadFile(h.findingPath()); h == "" || err != nil || json.Unmarshal(text, &finding) != nil {
		return result.FirstFinding{}
	}
	return finding
}

// SaveFirstFinding records the first finding of a check. Like Save, it ignores errors.
func (h History) SaveFirstFinding(finding result.FirstFinding) {
	if text, err := json.Marshal(finding); h != "" && err == nil {
		_ = osfile.WriteFile(h.findingPath(), text, 0o600)
	}
}

func (h History) findingPath() string { return string(h) + ".finding" }

// isOptional reports whether a case is in the suite only when a flag asks for it.
func isOptional(name string) bool {
	return strings.HasPrefix(name, config.ExamPart+"/") || strings.HasPrefix(name, config.RandomPart+"/")
}

// maxNamed is how many lost cases (those that passed last time and fail now) are listed by name.
const maxNamed = 2

// DescribeChanges describes how the cases of r differ from their earlier outcomes, which [History.Load] returns. It
// returns "" if they do not. If the program does not compile, all cases that passed earlier are reported as failing,
// but the history still records them as passed.
func DescribeChanges(before map[string]bool, r result.Result) string {
	if r.Build != nil { // compiling failed
		return describeBuildFailure(before)
	}
	gained, hasNew := 0, false
	var lost, lucky []string
	for _, c := range r.Cases {
		passedBefore, known := before[c.Name]
		passes := c.Verdict == result.Accepted
		switch {
		case !known:
			hasNew = hasNew || passes
		case passes == passedBefore:
		case passes:
			gained++
		case isNotReached(c.Stage, before, r):
			lucky = append(lucky, c.Name)
		default:
			lost = append(lost, c.Name)
		}
	}
	var changes, sentences []string
	if gained > 0 && hasNew { // still more pass, which the last check did not run
		changes = append(changes, textfmt.Plural(gained, "case that failed passes now", "cases that failed pass now"))
	} else if gained > 0 {
		changes = append(changes, textfmt.Plural(gained, "more case passes now", "more cases pass now"))
	}
	if len(lost) > 0 {
		changes = append(changes, describeLost(append(lost, lucky...)))
	}
	if len(changes) > 0 {
		sentences = append(sentences, strings.Join(changes, ", and ")+".")
	}
	if len(lost) == 0 && len(lucky) > 0 {
		sentences = append(sentences, "Cases of later stages pass or fail by luck for now.")
	}
	return strings.Join(sentences, " ")
}

func describeLost(names []string) string {
	count := textfmt.Plural(len(names), "case that passed fails", "cases that passed fail")
	if len(names) > maxNamed {
		names = append(names[:maxNamed], "…")
	}
	return fmt.Sprintf("%s (%s)", count, strings.Join(names, ", "))
}

// isNotReached reports whether the program has not got as far as a stage, so that its cases pass only by luck. The
// diagnosis alone cannot tell: a stage that worked last time and has no effect now is a step back.
func isNotReached(stage string, before map[string]bool, r result.Result) bool {
	position := func(id string) int {
		return slices.IndexFunc(r.Stages, func(s result.StageResult) bool { return s.ID == id })
	}
	firstFailed := slices.IndexFunc(r.Cases, func(c result.CaseResult) bool {
		passed, known := before[c.Name]
		return known && !passed
	})
	if firstFailed < 0 {
		return false
	}
	reached := position(r.Cases[firstFailed].Stage)
	if slices.Contains(r.NotBegun, stage) {
		return position(stage) >= reached
	}
	return r.IsUnfinished() && position(stage) > reached
}

// describeBuildFailure returns the text of DescribeChanges for a program that no longer compiles. It counts the
// cases that passed earlier, and returns "" if there are none.
func describeBuildFailure(before map[string]bool) string {
	lost := 0
	for _, passed := range before {
		if passed {
			lost++
		}
	}
	if lost == 0 {
		return ""
	}
	return textfmt.Plural(lost, "case that passed fails", "cases that passed fail") + ": it no longer builds."
}
