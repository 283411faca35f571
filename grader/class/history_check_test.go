package class

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"pgregory.net/rapid"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
)

// This file compares the output folder with the model of history_model_test.go.

func finalScore(decision decision.Adjustment, measured string) result.Points {
	var score result.Points
	_ = score.UnmarshalJSON([]byte(measured)) // a judge error has 0
	switch {
	case decision.Points != nil:
		return *decision.Points
	case decision.Deduct != nil:
		return max(0, score-*decision.Deduct)
	}
	return score
}

// isListedOnceOutdated is false for an acceptance, which just lapses, and for a deduction that has been removed.
func isListedOnceOutdated(decided decision.Adjustment) bool {
	if decided.Deduct != nil && *decided.Deduct == 0 {
		decided.Deduct = nil
	}
	return decided.ChangesGrade()
}

// check compares a finished run with the model.
func (m *historyModel) check(r *rapid.T, done session.Report) {
	list, all := done.Summary.Attention, map[string]visibleFacts{}
	for _, id := range termStudents {
		var now visibleFacts
		if m.files[id] != nil {
			now = visibleFacts{fmt.Sprint(m.files[id]), m.freshScore(id), m.statusInRun(id)}
		}
		if m.kept[id] {
			isReplaced := now.files != "" && now.files != m.last[id].files
			if isReplaced && !isListed(list, "--only", id) && m.commands[id].order == 0 {
				r.Fatalf("%s has files that are not graded, and is not listed: %v", id, list)
			}
			now = m.last[id]
		}
		_, hasRow := m.class.results()[id]
		m.ungraded[id] = !hasRow && slices.Contains(session.LoadState(m.class.plan.Out).Previous.Ungraded, id)
		if m.ungraded[id] {
			if all[id] = m.last[id]; !isListed(list, "without a current result", id) && m.commands[id].order == 0 {
				r.Fatalf("%s has no result, and is not listed: %v", id, list)
			}
			continue
		}
		last := m.last[id]
		isReplaced := last.files != "" && now.files != last.files // The sheet was about the earlier files.
		if now.status != last.status || now.files == "" || isReplaced {
			delete(m.lastSheet, id)
		}
		m.noteRun(id, now)
		m.checkStudent(r, list, id, now)
		// Points that the instructor has set stay the same under any settings, so there is no change to report.
		moved := finalScore(m.commands[id].Adjustment, last.score) != finalScore(m.commands[id].Adjustment, now.score)
		hasSameFiles := now.files != "" && last.files == now.files && len(m.files[id]) == 1
		rescored := m.lastSuite != m.inForce.suite && hasSameFiles && moved
		remarks := strings.Join(slices.Concat(done.Summary.Remarks, m.remarksOfMerge), "\n")
		if rescored && !regexp.MustCompile(`the settings changed.*\(`+id+`\): `).MatchString(remarks) {
			r.Fatalf("other settings changed the score of %s, but the remarks are %q", id, remarks)
		}
		all[id] = now
	}
	listed := slices.ContainsFunc(list, func(c attention.Concern) bool {
		return strings.Contains(fmt.Sprint(c), "dropped hidden cases")
	})
	if listed != m.droppedHidden {
		r.Fatalf("the hidden cases were dropped: %t, but the list is %v", m.droppedHidden, list)
	}
	m.last, m.lastSuite = all, m.inForce.suite
}

// checkStudent checks the score and the entries of a student with the given facts.
func (m *historyModel) checkStudent(r *rapid.T, list attention.Attention, id string, now visibleFacts) {
	command := m.commands[id]
	if status, found := m.lastSheet[id]; found { // every list shows what the last sheet said
		wasSeen := slices.Contains(command.statuses, status) || command.statuses == nil && status == now.status
		now.status, command.quiet = status, command.quiet && wasSeen
	}
	effect := m.commands[id].Adjustment
	res, hasRow := m.class.results()[id]
	if want := finalScore(effect, now.score); hasRow != (now.files != "" || effect.Points != nil) || hasRow && res.Score() != want {
		r.Fatalf("%s has %s points (row: %t); want %s, as in a fresh run", id, res.Score(), hasRow, want)
	}
	pending := now.files != "" && command.Program != m.graded[id]
	undecided := !slices.ContainsFunc(command.seen, func(seen visibleFacts) bool { return seen.files == now.files }) &&
		!pending
	outdated := isListedOnceOutdated(effect) && !command.isAbout(now)
	failed := now.score == string(result.JudgeError) && effect.Points == nil
	measured, err := strconv.ParseFloat(now.score, 64)
	isLow := err == nil && measured < 30
	for title, rule := range map[string]struct{ must, mustNot bool }{
		"older than the submission": {outdated && !pending, command.order == 0 || command.quiet && !m.undone[id]},
		"wait for the next batch":   {pending && command.Program != res.GradedFile, command.Program == m.graded[id]},
		"the grader failed":         {failed, !failed},
		"late work":                 {now.status.Late.IsLate() && undecided, !now.status.Late.IsLate()},
		"scores under 30%":          {now.score == "0" && undecided, !isLow && res.Score() > 0},
		"drafts":                    {now.status.Draft && undecided, !now.status.Draft},
		"without a submission":      {now.files == "" && undecided, now.files != ""},
	} {
		if listed := isListed(list, title, id); listed && rule.mustNot || !listed && rule.must {
			r.Fatalf("%s under %q: %t, with the facts %+v and the command %+v: %v", id, title, listed, now, command, list)
		}
	}
}

// checkSheet checks the list of "grades fill".
func (m *historyModel) checkSheet(r *rapid.T, list attention.Attention, statuses map[string]decision.Status) {
	for id, status := range statuses {
		decision := m.commands[id]
		wasSeen := slices.Contains(decision.statuses, status) || slices.ContainsFunc(decision.seen, func(seen visibleFacts) bool { return seen.status == status })
		isNews := !wasSeen && (isListedOnceOutdated(decision.Adjustment) || status.Late.IsLate() || status.Draft)
		if isNews && m.last[id].files != "" && !isListed(list, "", id) {
			r.Fatalf("%s is not listed, though the sheet says %+v and the decision is %+v: %v", id, status, decision, list)
		}
	}
	maps.Copy(m.lastSheet, statuses)
}
