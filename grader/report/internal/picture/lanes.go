package picture

import (
	"slices"
	"strconv"

	"isrgrade/reference"
)

// placeLanes adds one lane, a horizontal band of the picture, for each broker. The argument steps holds
// the commands that are drawn. The argument views holds the state before the first of these commands and
// after each one.
func (p *Picture) placeLanes(brokers []int64, views []reference.View, steps []step, scale offsetScale) {
	for i, id := range brokers {
		top := topMargin + i*(laneHeight+laneGap)
		l := lane{Label: "broker " + strconv.FormatInt(id, 10), Top: top, Bottom: top + laneHeight}
		l.draw(i, p, views, scale)
		l.addMarks(i, p, views, steps, scale)
		p.Lanes = append(p.Lanes, l)
	}
}

func (l *lane) draw(broker int, p *Picture, views []reference.View, scale offsetScale) {
	spansWhere := func(is func(*reference.BrokerView) bool) []span {
		return p.spans(views, func(view *reference.View) bool { return is(&view.Brokers[broker]) })
	}
	l.InISR = spansWhere(func(b *reference.BrokerView) bool { return b.InISR })
	l.Down = spansWhere(func(b *reference.BrokerView) bool { return b.Down })
	leads := spansWhere(func(b *reference.BrokerView) bool { return b.Leads })
	switch {
	case len(leads) == 0:
		l.Role = "follower"
	case leads[0] == span{leftMargin, p.Right}: // the broker is the leader throughout the picture
		l.Role = "leader"
	default:
		l.Leads = leads
	}
	l.LEO = l.plot(p, views, scale, func(view *reference.View) int64 { return view.Brokers[broker].LEO })
	l.HW = l.plot(p, views, scale, func(view *reference.View) int64 { return view.Brokers[broker].HW })
}

// stateX returns the horizontal position at which state i begins. State 0 is the state before the first drawn
// command.
func (p *Picture) stateX(i int) int {
	if i == 0 {
		return leftMargin
	}
	return p.Columns[i-1].X
}

// spans returns the horizontal intervals of the picture in which holds is true of the state. The argument views holds the
// state before the first drawn command and after each one.
func (p *Picture) spans(views []reference.View, holds func(*reference.View) bool) []span {
	var all []span
	since := -1 // the x at which the current interval began; -1 outside one
	for i := range views {
		switch now := holds(&views[i]); {
		case now && since < 0:
			since = p.stateX(i)
		case !now && since >= 0:
			all = append(all, span{since, p.stateX(i)})
			since = -1
		}
	}
	if since >= 0 {
		all = append(all, span{since, p.Right})
	}
	return all
}

// plot returns the line that shows how an offset changes over time in this lane. The function offset reads the value from a
// state; states in which it is reference.Missing are skipped.
func (l *lane) plot(p *Picture, views []reference.View, scale offsetScale, offset func(*reference.View) int64) stepLine {
	var line stepLine
	for i := range views {
		if now := offset(&views[i]); now != reference.Missing {
			line = append(line, corner{p.stateX(i), l.y(scale, now)})
		}
	}
	if len(line) == 0 {
		return nil
	}
	return append(line, corner{p.Right, line[len(line)-1].Y})
}

func (l *lane) y(scale offsetScale, offset int64) int {
	// The scale is digitWidth shorter than the padded lane, to leave space for a label above the highest point.
	return l.Bottom - lanePadding - scale.scaled(offset, laneHeight-2*lanePadding-digitWidth)
}

// addMarks adds a point, labeled with the broker's log end offset (LEO), for each command that names the
// broker or changes its LEO.
func (l *lane) addMarks(broker int, p *Picture, views []reference.View, steps []step, scale offsetScale) {
	for i := range steps {
		if text := pointLabel(&steps[i], broker, &views[i]); text != "" {
			l.Marks = append(l.Marks, mark{p.Columns[i].X, l.y(scale, steps[i].After.Brokers[broker].LEO), text})
		}
	}
}

// pointLabel returns the label of a command's point in a broker's lane, or "" for no point.
func pointLabel(s *step, broker int, before *reference.View) string {
	leo := s.After.Brokers[broker].LEO
	if leo == reference.Missing || s.Broker != broker && leo == before.Brokers[broker].LEO {
		return ""
	}
	return strconv.FormatInt(leo, 10)
}

// offsetScale holds the distinct offsets of a picture in ascending order. An offset is drawn at a height that
// depends on its index here (its rank), not on its value.
type offsetScale []int64

func newOffsetScale(views []reference.View, printed []int64) offsetScale {
	offsets := slices.Clone(printed)
	for _, view := range views {
		for i := range view.Brokers {
			for _, offset := range []int64{view.Brokers[i].LEO, view.Brokers[i].HW} {
				if offset != reference.Missing {
					offsets = append(offsets, offset)
				}
			}
		}
	}
	slices.Sort(offsets)
	return slices.Compact(offsets)
}

// scaled returns the rank of offset, scaled to the range 0 to height.
func (r offsetScale) scaled(offset int64, height int) int {
	rank, _ := slices.BinarySearch(r, offset)
	return rank * height / max(1, len(r)-1)
}
