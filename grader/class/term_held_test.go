package class

import (
	"errors"
	"slices"
	"strings"

	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
)

// namedIn returns the students whose rows a fill or a verify has named.
func namedIn(filling sheetroute.Result) (ids []string) {
	for _, d := range filling.Differences {
		if !d.IsUnmatched {
			ids = append(ids, d.Key)
		}
	}
	return ids
}

// checkFilled is called after the upload of a fresh sheet. It checks that fill has left the held students alone, and
// that verify now fails for exactly those whom fill has named.
func (m *termModel) checkFilled(filled sheetroute.Result) {
	for _, d := range filled.Differences {
		isOwn := func(c sheetroute.Change) bool { return strings.HasSuffix(c.Student, d.Key) }
		if d.Hold != nil && slices.ContainsFunc(filled.Changes, isOwn) {
			m.Fatalf("the cell of a held student is written: %+v", d)
		}
	}
	term := m.open()
	verified, err := term.plan(m.fresh().sheet, sheetroute.Options{Verify: true})
	m.must(err)
	if !slices.Equal(namedIn(filled), namedIn(verified)) {
		m.Fatalf("fill has named %+v\nand verify names %+v", filled.Differences, verified.Differences)
	}
}

// acceptHolds accepts each held student who has a score, and checks that this ends the hold.
func (m *termModel) acceptHolds() {
	heldWithScore := func() (ids []string) {
		term := m.open()
		preview, err := term.plan(m.fresh().sheet, sheetroute.Options{})
		m.must(errors.Join(err, term.book.RememberPreview(preview, findTrack)))
		for _, d := range preview.Differences {
			if d.Hold != nil && d.Score != "" {
				m.Log(d.Student, "is", d.Why)
				ids = append(ids, d.ID)
			}
		}
		return ids
	}
	for _, id := range heldWithScore() {
		m.decide(id, decision.Adjustment{Reviewed: true})
	}
	if ids := heldWithScore(); ids != nil {
		m.Fatalf("%q are still held after their scores were accepted", ids)
	}
}
