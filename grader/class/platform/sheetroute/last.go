package sheetroute

import (
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/result"
)

// This file applies the --column and --scale of an earlier command to a sheet. They apply only where they fit, since
// the sheet may be of another section or platform.

// rememberedColumn returns the heading that takes the place of an omitted --column, or "".
func (s *Sheet) rememberedColumn(last decision.SheetFlags) string {
	if s.isPlain() {
		if last.PlainColumn == scoreTitle {
			return ""
		}
		return last.PlainColumn
	}
	if last.Column == "" {
		return ""
	}
	headers, id := s.list.Header.Texts(), headerID.FindString(last.Column)
	// The id survives a new name, and the name survives an assignment that was made anew.
	hasID := func(header string) bool { return id != "" && headerID.FindString(header) == id }
	if at := slices.IndexFunc(headers, hasID); at >= 0 {
		return headers[at]
	}
	if named := bestMatches(headers, assignmentName(last.Column)); len(named) == 1 {
		return named[0]
	}
	return ""
}

// nextFlags returns the value of [Result.Flags].
func (c *column) nextFlags(options Options) decision.SheetFlags {
	flags := options.Last
	if c.max.points > 0 {
		flags.Scale = flags.Scale || options.Scale
	}
	if c.isRoster || c.isPlain() {
		flags.PlainColumn = c.list.Header.Text(c.at)
	} else {
		flags.Column = c.list.Header.Text(c.at)
	}
	return flags
}

// MissingFlags reports whether filling the sheet with scores out of total needs --column, and whether it needs --scale.
func (s *Sheet) MissingFlags(last decision.SheetFlags, total result.Points) (column, scale bool) {
	_, err := s.findColumn(s.rememberedColumn(last))
	return err != nil, s.OtherMaxima(last, total) != nil && !last.Scale
}

// OtherMaxima returns the distinct maxima of the columns that may be the assignment's, in ascending order. It returns
// nil if one of them is total, since the scores then probably belong in that column.
func (s *Sheet) OtherMaxima(last decision.SheetFlags, total result.Points) (maxima []result.Points) {
	chosen, err := s.findColumn(s.rememberedColumn(last))
	for at := range s.list.Header.Cells {
		if err == nil && at != chosen || err != nil && !s.takesPoints(at) {
			continue
		}
		sheetMax, _ := s.findMaximum(at) // A maximum that cannot be read is for "grades fill" to report.
		if sheetMax.points == total {
			return nil
		}
		if sheetMax.points > 0 {
			maxima = append(maxima, sheetMax.points)
		}
	}
	slices.Sort(maxima)
	return slices.Compact(maxima)
}
