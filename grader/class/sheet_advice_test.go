package class

import (
	"slices"
	"strings"

	"pgregory.net/rapid"

	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/report/attention"
)

// followAdvice does what "grades verify" says, until both sections agree.
func (m *platformModel) followAdvice(r *rapid.T) {
	for section := range platformSections {
		for round := 0; ; round++ {
			differences := m.verify(r, section)
			if len(differences) == 0 {
				break
			}
			if round == 5 {
				r.Fatalf("the advice does not end: %+v", differences)
			}
			m.follow(r, section, differences, round == 0 && rapid.Bool().Draw(r, "--replace"))
		}
	}
	if reminder := reminderOf(m.list(r)); reminder != "" && len(m.waiting) == 0 &&
		len(slices.Concat(m.verify(r, 0), m.verify(r, 1))) == 0 {
		r.Fatalf("both sections agree, but the list says: %s", reminder)
	}
}

func (m *platformModel) follow(r *rapid.T, section int, differences []planreport.Difference, replace bool) {
	for _, d := range differences {
		_, isWaiting := m.waiting[d.ID]
		stays := slices.ContainsFunc(d.Hold, func(e attention.AttentionEntry) bool { return e.NotDismissible })
		switch {
		case d.Hold != nil && !stays && !isWaiting: // the new download had no new files
			m.class.decide(decide.Request{IDs: []string{d.ID}, Adjustment: decision.Adjustment{Reviewed: true}})
		case strings.Contains(d.Why, "download the submissions again"), strings.Contains(d.Why, "run batch"):
			m.batch(r)
		case strings.Contains(d.Why, "the grader failed"):
			m.class.decide(setPoints(d.ID, 5000))
		case d.IsConflict && !d.WasAccepted, d.CanReplace && replace:
			m.upload(m.fill(r, m.download(section), sheetroute.Options{Replace: []string{d.Key}}))
		case d.PlatformMayBeRight:
			// A grade that was typed before any upload does not come from an old score.
			ours := m.ours[d.Key]
			isOutdated := strings.Join(ours, "") != "" && !slices.Contains(ours, d.Score)
			if d.IsChanged && d.CanReplace && !d.WasAccepted && isOutdated {
				r.Fatalf("the advice is to accept a cell, but the score was never uploaded: %+v", d)
			}
			m.verify(r, section, d.Key)
		case d.CanWrite:
			m.fillAsAdvised(r, section, d.Key)
		default:
			r.Fatalf("there is no advice for %+v", d)
		}
	}
}

// fillAsAdvised fills a fresh export. If that equals an earlier one, fill may ask for --replace.
func (m *platformModel) fillAsAdvised(r *rapid.T, section int, id string) {
	file := m.download(section)
	book, sheet := m.read(r, file)
	var options sheetroute.Options
	preview, _ := book.FillSheet(sheet, options) // m.fill reports the error
	if strings.Contains(strings.Join(preview.Warnings, "\n"), "--replace "+id) {
		options.Replace = []string{id}
	}
	m.upload(m.fill(r, file, options))
}

// checkNamed checks that a fill names a student whose cell is wrong, and one whose cell is right only for a reason.
func (m *platformModel) checkNamed(r *rapid.T, filling sheetroute.Result, id, cell, scored string) {
	score := strings.Trim(scored, "?")
	isAccepted := m.isAccepted(id, cell, scored)
	all := slices.Concat(filling.Differences, filling.Accepted, filling.Excused)
	at := slices.IndexFunc(all, func(d planreport.Difference) bool {
		return strings.Contains(d.Student, platformStudents[id]) && d.Grade == cell && d.Score == score &&
			(d.Why != "" || isAccepted)
	})
	isRight := cell == score || cell == "0" && scored == ""
	hasReason := at >= 0 && all[at].Hold != nil || isAccepted || m.locked[id] || m.hasEmptyAttempt(id) || scored == "?"
	if !isRight && at < 0 || isRight && at >= 0 && !hasReason {
		r.Fatalf("%s has %q in the file and %q in the results; the differences are %v", id, cell, score, all)
	}
}

func isHeldBack(list attention.Attention, id string) bool {
	for _, concern := range list {
		for _, entry := range concern.Entries {
			if entry.ID == id && entry.IsOfHeld {
				return true
			}
		}
	}
	return false
}
