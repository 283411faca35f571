package picture

import (
	"math/bits"
	"slices"
	"strconv"

	"isrgrade/cases"
	"isrgrade/reference"
)

// The dimensions of a picture in pixels, and the maximum number of columns (one per command) that it shows.
const (
	leftMargin        = 104
	topMargin         = 44
	laneHeight        = 76
	lanePadding       = 14
	laneGap           = 10
	minColumnWidth    = 46
	sharedColumnSpace = 660 // total width that the columns share if there are few
	maxColumnWidth    = 110
	gapPerBit         = 3 // space between columns for each doubling of the time between their commands
	digitWidth        = 8
	rightMargin       = 132
	statusHeight      = 40
	lineHeight        = 20
	panelWidth        = 600
	maxColumns        = 80
)

// Scene is the input of [Draw]: a trace, and the first line in which a program's output on it differs from the expected
// output.
type Scene struct {
	Trace            *cases.Trace
	Line             int // 1-based number of the first output line that differs; 0 for none
	Expected, Actual string
	// Unconfirmed is the 1-based number of the first output line that the program is not known to have printed
	// correctly, or 0. No reply from there on is marked as right.
	Unconfirmed int
	CrashStep   int // 1-based position of the command at which the program crashes; 0 if there is none or it is unknown
}

// Draw lays out a scene as a timeline, with a column for each command and a horizontal lane for each
// broker. If the trace is long, Draw shows only its last commands.
func Draw(scene Scene) Picture {
	brokers := scene.Trace.Config.Brokers
	start, steps := replay(scene.Trace)
	var p Picture
	p.Skipped = max(0, len(steps)-maxColumns)
	p.placeColumns(scene, start, steps)
	views := viewsOf(start, steps, p.Skipped)
	wrong := newWrongLine(scene, steps)
	scale := newOffsetScale(views, wrong.offsets())
	p.placeLanes(brokers, views, steps[p.Skipped:], scale)
	p.StatusY = topMargin + len(brokers)*(laneHeight+laneGap) + statusHeight/2
	p.placeDivergence(scene, wrong, scale)
	p.placeText(brokers, views[len(views)-1])
	return p
}

// viewsOf returns the state before the first drawn command and after each one.
func viewsOf(start reference.View, steps []step, skipped int) []reference.View {
	views := []reference.View{start}
	for i := range steps {
		views = append(views, steps[i].After)
	}
	return views[skipped:]
}

// placeColumns adds one column per command.
func (p *Picture) placeColumns(scene Scene, start reference.View, steps []step) {
	brokers := scene.Trace.Config.Brokers
	x, linesPrinted := leftMargin, 0
	minWidth := max(minColumnWidth, min(maxColumnWidth, sharedColumnSpace/(len(steps)-p.Skipped)))
	before := &start
	for i := range steps {
		current := &steps[i]
		linesPrinted += len(current.Reply.Lines)
		widest := widestPointLabel(current, before)
		before = &current.After
		if i < p.Skipped {
			continue
		}
		if i > p.Skipped {
			x += gapWidth(current.Time - steps[i-1].Time)
		}
		width := max(minWidth, digitWidth*widest+digitWidth)
		col := column{From: x, To: x + width, X: x + width/2, Command: current.Text, State: current.describe(brokers)}
		if len(current.Reply.Lines) > 0 {
			col.Status = scene.replyStatus(linesPrinted-len(current.Reply.Lines)+1, linesPrinted)
		}
		if i+1 == scene.CrashStep {
			col.Status, col.Crashes = statusDiffers, true
		}
		p.Columns = append(p.Columns, col)
		p.addTime(col, current.Time, i > p.Skipped && current.Time == steps[i-1].Time)
		x += width
	}
	p.Right = x + digitWidth
	p.Width = max(p.Right+rightMargin, leftMargin+panelWidth)
}

// widestPointLabel returns the number of digits in the longest LEO that labels a point in the column of a command.
func widestPointLabel(s *step, before *reference.View) int {
	widest := 0
	for i := range s.After.Brokers {
		widest = max(widest, len(pointLabel(s, i, before)))
	}
	return widest
}

// gapWidth returns the space between two commands that are ms milliseconds apart. It is logarithmic in
// the time, because a linear axis could not show both short and long steps.
func gapWidth(ms int64) int { return gapPerBit * bits.Len64(uint64(ms)) }

// replyStatus returns one of the status constants for the reply whose first and last output line have the given
// numbers.
func (s Scene) replyStatus(first, last int) string {
	endsBefore := func(line int) bool { return line == 0 || last < line }
	switch {
	case first <= s.Line && s.Line <= last:
		return statusDiffers
	case endsBefore(s.Line) && endsBefore(s.Unconfirmed):
		return statusEqual
	default:
		return statusLater
	}
}

// addTime labels a column with its time. If that is the same as in the previous column, the two share a label.
func (p *Picture) addTime(col column, ms int64, same bool) {
	if same {
		last := &p.Times[len(p.Times)-1]
		last.To = col.To
		last.X = (last.From + last.To) / 2
		return
	}
	p.Times = append(p.Times, tick{From: col.From, To: col.To, X: col.X, Text: strconv.FormatInt(ms, 10)})
}

// placeText lays out the parts of the picture below the brokers' lanes: each broker's log at the end of the trace, and the
// panel that describes the state in words.
func (p *Picture) placeText(brokers []int64, last reference.View) {
	y := p.StatusY + statusHeight/2 + lineHeight
	y = p.placeLogs(brokers, last, y)
	p.PanelY = y
	for i := range p.Columns {
		p.PanelLines = max(p.PanelLines, len(p.Columns[i].State))
		p.Columns[i].PanelX = max(leftMargin, min(p.Columns[i].X-panelWidth/2, p.Width-panelWidth))
	}
	p.Height = y + (p.PanelLines+1)*lineHeight
	shown := p.wrongColumn()
	if shown < 0 {
		shown = len(p.Columns) - 1
	}
	p.Columns[shown].Shown = true
}

// wrongColumn returns the index of the column with the first wrong reply or the crash, or -1.
func (p *Picture) wrongColumn() int {
	return slices.IndexFunc(p.Columns, func(col column) bool { return col.Status == statusDiffers })
}
