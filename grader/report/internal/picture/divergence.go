package picture

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"isrgrade/cases/tolerant"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/internal/wording"
	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// divergence is the part of the picture that shows the first line where the program's output differs
// from the expected output. It marks the wrong values in the lanes, the horizontal bands that show one
// broker each.
type divergence struct {
	X                int
	Expected, Actual []wording.MarkedLine
	Offsets          []wrongOffset // wrong offsets, drawn in the lane of the broker concerned
	Members          []wrongMember
	Badge            string // the label NAME=VALUE of the first wrong field that is neither an offset nor the ISR
	BadgeX           int
	// Right is the x coordinate that must be in view when the page opens. A picture that is wider than the screen is scrolled
	// that far.
	Right int
}

// wrongOffset is a wrong offset that the program printed. Its label is drawn on a badge, an opaque box
// that keeps the plotted lines from crossing the text.
type wrongOffset struct {
	X, Y  int
	Text  string
	Badge box
}

// box is a rectangle, in pixels.
type box struct{ X, Y, Width, Height int }

// TextX is the left edge of the box's text.
func (b box) TextX() int { return b.X + badgePadding }

// TextY is the baseline of the box's text.
func (b box) TextY() int { return b.Y + b.Height - textDescent }

const (
	badgeHeight  = 20
	badgePadding = 8
	badgeGap     = 2
	textDescent  = 6 // the distance from the baseline to the bottom of a box

	memberBadgeWidth = 84
	// maxLabelsInView is how many pixels to the right of the wrong reply the picture is initially scrolled at most, to show
	// the labels of wrong values. Without a limit, a long label could push the wrong reply itself off a phone's screen.
	maxLabelsInView = 200
)

// wrongMember is a replica whose ISR membership the program printed wrongly.
type wrongMember struct {
	Top  int
	Text string
}

// wrongLine holds the fields in which the program's line differs from the expected one.
type wrongLine struct {
	lane    int // index of the broker that the line describes
	fields  []wrongField
	dialect reference.Dialect // the format of the output; nil for the handout's format
}

// wrongField is a NAME=VALUE field with a wrong value.
type wrongField struct{ name, expected, actual string }

// newWrongLine compares the fields of the scene's expected and actual output lines, as far as the lines
// can be parsed.
func newWrongLine(scene Scene, steps []step) wrongLine {
	line := wrongLine{lane: laneOf(scene, steps), dialect: scene.Trace.Model.Dialect}
	output := tolerant.Read(scene.Trace, 1 /* wanted */, tolerant.Printed{Stdout: []byte(scene.Actual)})
	if output == nil || len(output.Replies) == 0 {
		return line
	}
	expected, _ := scene.Trace.Model.ReadReply(scene.Expected)
	reported, right := trial.FieldValues(output.Replies[0].Text), trial.FieldValues(expected)
	for _, name := range trial.FieldNames(expected) {
		// The field t is the reply's timestamp, which the picture does not mark.
		if value, found := reported[name]; found && name != "t" && value != right[name] {
			line.fields = append(line.fields, wrongField{name, right[name], value})
		}
	}
	return line
}

// laneOf returns the index of the broker that the first wrong output line names. If the line names no
// broker, it describes the whole partition, and laneOf returns the index of the leader.
func laneOf(scene Scene, steps []step) int {
	line := scene.Line
	for i := range steps {
		lines := steps[i].Reply.Lines
		if line > len(lines) {
			line -= len(lines)
			continue
		}
		if line > 0 {
			return brokerOfLine(scene, &lines[line-1], steps[i].After)
		}
	}
	return 0
}

// brokerOfLine returns the index of the broker that an output line names, or else the index of the leader. To find the
// broker's field, it has to step through line.Values, a flat list of the values of all fields. A keyword takes up no element
// there, a list takes up one for its length and one for each member, and any other field takes up one.
func brokerOfLine(scene Scene, line *reference.Line, after reference.View) int {
	values := line.Values
	for _, field := range scene.Trace.Model.Grammar.Replies[line.Shape].Fields {
		switch {
		case field.Kind == reference.Broker && values[0] >= 0:
			return int(values[0])
		case field.Kind == reference.Keyword:
		case field.Kind.IsList():
			values = values[1+values[0]:]
		default:
			values = values[1:]
		}
	}
	return max(0, slices.IndexFunc(after.Brokers, func(b reference.BrokerView) bool { return b.Leads }))
}

// offsets returns the wrong LEO and HW values that the program printed. The picture marks them, so its vertical scale must
// include them.
func (l wrongLine) offsets() []int64 {
	var all []int64
	for _, field := range l.fields {
		if offset, ok := field.offset(); ok {
			all = append(all, offset)
		}
	}
	return all
}

func (f wrongField) offset() (int64, bool) {
	if f.name != reference.LabelLEO && f.name != reference.LabelHW {
		return 0, false
	}
	offset, err := strconv.ParseInt(f.actual, 10, 64)
	return offset, err == nil
}

// The lengths at which the picture cuts off text that the program printed: a whole output line, and a wrong value in a label.
const (
	maxLineBytes  = 200
	maxBadgeBytes = 24
)

func (p *Picture) placeDivergence(scene Scene, line wrongLine, scale offsetScale) {
	at := p.wrongColumn()
	if at < 0 {
		return
	}
	p.Divergence = &divergence{X: p.Columns[at].X, BadgeX: p.Columns[at].X + digitWidth}
	if p.Columns[at].Crashes {
		p.Divergence.Badge = "crashes here"
	}
	if scene.Expected != "" || scene.Actual != "" {
		expected, actual := wording.MarkLines(wording.Clip(scene.Expected, maxLineBytes), wording.Clip(scene.Actual, maxLineBytes))
		p.Divergence.Expected, p.Divergence.Actual = []wording.MarkedLine{expected}, []wording.MarkedLine{actual}
	}
	inLanes := len(p.Lanes) > 0 // a track without brokers has no lanes
	for _, field := range line.fields {
		offset, isOffset := field.offset()
		switch {
		case isOffset && inLanes:
			lane := &p.Lanes[line.lane]
			p.Divergence.Offsets = append(p.Divergence.Offsets, p.newWrongOffset(field.name, offset, lane.y(scale, offset)))
		case field.name == reference.LabelISR:
			p.placeMembers(scene.Trace.Config.Brokers, field)
		case p.Divergence.Badge == "":
			p.Divergence.Badge = field.name + "=" + textfmt.Visible(wording.Clip(field.actual, maxBadgeBytes))
			if line.dialect != nil {
				p.Divergence.Badge = line.dialect.Prose(p.Divergence.Badge) // uses the dialect's name for the field
			}
		}
	}
	if inLanes {
		p.spreadBadges(p.Lanes[line.lane].Top)
	}
	end := p.Divergence.labelsEnd() + digitWidth
	p.Width = max(p.Width, end)
	p.Divergence.Right = min(end, p.Divergence.X+maxLabelsInView)
}

// labelsEnd returns the right edge of the widest label of a wrong value.
func (d *divergence) labelsEnd() int {
	width := max(memberBadgeWidth, badgePadding+digitWidth*utf8.RuneCountInString(d.Badge))
	for _, offset := range d.Offsets {
		width = max(width, offset.Badge.Width)
	}
	return d.BadgeX + width
}

func (p *Picture) newWrongOffset(name string, offset int64, y int) wrongOffset {
	text := "says: " + name + " " + strconv.FormatInt(offset, 10)
	return wrongOffset{p.Divergence.X, y, text, box{
		p.Divergence.BadgeX, y - badgeHeight/2, digitWidth*len(text) + 2*badgePadding, badgeHeight,
	}}
}

// spreadBadges moves the badges (the boxed labels of wrong offsets) up or down so that they do not overlap and stay in their
// lane, whose top edge is at the y coordinate top. Higher offsets end up above lower ones.
func (p *Picture) spreadBadges(top int) {
	badges := p.Divergence.Offsets
	slices.SortStableFunc(badges, func(a, b wrongOffset) int { return a.Y - b.Y })
	firstFreeY := top
	for i := range badges {
		badge := &badges[i].Badge
		badge.Y = min(badge.Y, top+laneHeight-(len(badges)-i)*(badgeHeight+badgeGap))
		badge.Y = max(badge.Y, firstFreeY)
		firstFreeY = badge.Y + badgeHeight + badgeGap
	}
}

func (p *Picture) placeMembers(brokers []int64, isr wrongField) {
	right, reported := strings.Split(isr.expected, ","), strings.Split(isr.actual, ",")
	for i, id := range brokers {
		broker := strconv.FormatInt(id, 10)
		listed := slices.Contains(reported, broker)
		if listed == slices.Contains(right, broker) {
			continue
		}
		text := "says: out"
		if listed {
			text = "says: in"
		}
		p.Divergence.Members = append(p.Divergence.Members, wrongMember{p.Lanes[i].Top, text})
	}
}
