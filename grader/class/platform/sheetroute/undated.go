package sheetroute

import (
	"fmt"
	"slices"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/uploaded"
)

// Unlike Moodle's worksheet, Canvas's export has no dates. One that was read before, with a different one since, is
// either old, or the grades have returned to what they were. This file keeps it from undoing a manual grade.

// An age is what the order of the sheets says about one without dates.
type age struct {
	digest   string // identifies the sheet; "" if it has dates, or is a roster
	mayBeOld bool
}

// checkOrder finds out whether the sheet may be old, and marks the students who then lack a later grade. The export of
// another section says nothing about the age of this one, so only a later sheet with one of the same students counts.
func (c *column) checkOrder(all []gradeplan.Recipient, options Options) (a age) {
	if c.platform == moodle || c.isRoster {
		return a
	}
	a.digest = c.digest()
	recall := options.Rows.Updater()
	if at := slices.Index(options.ReadBefore, a.digest); at >= 0 && at < len(options.ReadBefore)-1 {
		a.mayBeOld = slices.ContainsFunc(all, func(student gradeplan.Recipient) bool {
			return isInLaterExport(recall(student.Ref), student.Grade, a.digest)
		})
	}
	for at, student := range all {
		all[at].MayBeOld = a.mayBeOld
		if a.mayBeOld {
			all[at].IsOutdated = lacksManualGrade(recall(student.Ref), student.Grade)
		} else {
			all[at].Ref.Export = a.digest
		}
	}
	return a
}

// isInLaterExport reports whether a student was in a sheet that was first read after the one with the digest. For the
// output folders that do not store that, a grade which this sheet lacks is the sign.
func isInLaterExport(known uploaded.Row, cell uploaded.Grade, digest string) bool {
	if known.Export != "" {
		return known.Export != digest
	}
	return known.Manual != nil || !known.Base.Has(cell)
}

func lacksManualGrade(known uploaded.Row, cell uploaded.Grade) bool {
	manual := known.Manual
	return manual != nil && (manual.Points != nil || manual.Text != "") && !(uploaded.Base{*manual}).Has(cell)
}

// warnOfLaterGrades warns of each row that lacks a later grade. A sheet that is verified is taken to be current.
func (c *column) warnOfLaterGrades(plan gradeplan.Plan) (warnings []string) {
	for _, it := range plan.Items {
		if !it.IsOutdated || it.IsReplaced {
			continue
		}
		later := it.Known.Manual.Text
		if points := it.Known.Manual.Points; points != nil {
			later = c.formatPoints(*points)
		}
		advice := ". If it is old, export again and verify that"
		if it.Outcome == gradeplan.LeftOut {
			advice = ", who is left out. Export again; if the new file is the same, fill it with --replace " + it.Key()
		}
		const text = "this export may be old: it was read before, and a later one had %s for %s%s"
		warnings = append(warnings, fmt.Sprintf(text, later, planreport.Label(it), advice))
	}
	return warnings
}
