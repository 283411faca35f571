package picture

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/report/internal/wording"
	"isrgrade/reference"
)

// divergence is the part of the picture that shows the first line where the program's output differs
// from the expected output. It marks the wrong values in the lanes, the horizontal bands that show one
// broker each.
type divergence struct {
	X                int
	Expected, Actual wording.MarkedLine
	Offsets          []claimedOffset // wrong offsets, drawn in the lane of the broker concerned
	Members          []claimedMember
	Badge            string // label for the first wrong field that is neither an offset nor the ISR
	BadgeX           int
}

// claimedOffset is a wrong offset that the program printed. Its label is drawn on a badge, an opaque box
// that keeps the plotted lines from crossing the text.
type claimedOffset struct {
	X, Y  int
	Text  string
	Badge box
}

// box is a rectangle, in pixels.
type box struct{ X, Y, Width, Height int }

// TextX is the left edge of the box's text.
func (b box) TextX() int { return b.X + badgePadding }

// TextY is the baseline of the box's text.
func (b box) TextY() int { return b.Y + b.Height - 6 }

const (
	badgeHeight  = 20
	badgePadding = 8
)

// claimedMember is a replica whose ISR membership the program printed wrongly.
type claimedMember struct {
	Top  int
	Text string
}

// wrongLine holds the fields in which the program's line differs from the expected one.
type wrongLine struct {
	lane    int // index of the broker that the line describes
	wrong   []claim
	dialect reference.Dialect // the format of the output; nil for the handout's format
}

// claim is a NAME=VALUE field with a wrong value.
type claim struct{ name, expected, actual string }

// newWrongLine compares the fields of the scene's expected and actual output lines, as far as the lines
// can be parsed.
func newWrongLine(in Scene, moments []moment) wrongLine {
	claims := wrongLine{lane: laneOf(in, moments), dialect: in.Trace.Model.Dialect}
	actual, _ := in.Trace.Model.ReadReply(in.Actual)
	expected, _ := in.Trace.Model.ReadReply(in.Expected)
	reported, right := trial.FieldValues(actual), trial.FieldValues(expected)
	for _, name := range trial.FieldNames(expected) {
		if value, found := reported[name]; found && name != "t" && value != right[name] {
			claims.wrong = append(claims.wrong, claim{name, right[name], value})
		}
	}
	return claims
}

// laneOf returns the index of the broker that the first wrong output line names. If the line names no
// broker, it describes the whole partition, and laneOf returns the index of the leader.
func laneOf(in Scene, moments []moment) int {
	line := in.Line
	for i := range moments {
		lines := moments[i].Reply.Lines
		if line > len(lines) {
			line -= len(lines)
			continue
		}
		if line > 0 {
			return brokerOfLine(in, &lines[line-1], moments[i].After)
		}
	}
	return 0
}

func brokerOfLine(in Scene, line *reference.Line, after reference.View) int {
	values := line.Values
	for _, field := range in.Trace.Model.Grammar.Replies[line.Shape].Fields {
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

// offsets returns the wrong offsets, which the vertical scale must include.
func (c wrongLine) offsets() []int64 {
	var all []int64
	for _, one := range c.wrong {
		if offset, ok := one.offset(); ok {
			all = append(all, offset)
		}
	}
	return all
}

func (c claim) offset() (int64, bool) {
	if c.name != reference.LabelLEO && c.name != reference.LabelHW {
		return 0, false
	}
	offset, err := strconv.ParseInt(c.actual, 10, 64)
	return offset, err == nil
}

// Limits on the program's text in the picture.
const (
	maxLineBytes  = 200
	maxBadgeBytes = 24
)

func (p *Picture) placeDivergence(in Scene, line wrongLine, heights ranks) {
	at := slices.IndexFunc(p.Columns, func(one column) bool { return one.Status == statusDiffers })
	if at < 0 {
		return
	}
	p.Divergence = &divergence{X: p.Columns[at].X, BadgeX: p.Columns[at].X + digitWidth}
	p.Divergence.Expected, p.Divergence.Actual = wording.MarkLines(wording.Clip(in.Expected, maxLineBytes), wording.Clip(in.Actual, maxLineBytes))
	inLanes := len(p.Lanes) > 0 // a track without brokers has no lanes
	for _, one := range line.wrong {
		offset, isOffset := one.offset()
		switch {
		case isOffset && inLanes:
			lane := &p.Lanes[line.lane]
			p.Divergence.Offsets = append(p.Divergence.Offsets, p.claimed(one.name, offset, lane.height(heights, offset)))
		case one.name == reference.LabelISR:
			p.placeMembers(in.Trace.Config.Brokers, one)
		case p.Divergence.Badge == "":
			p.Divergence.Badge = one.name + "=" + wording.Visible(wording.Clip(one.actual, maxBadgeBytes))
			if line.dialect != nil {
				p.Divergence.Badge = line.dialect.Prose(p.Divergence.Badge)
			}
		}
	}
	if inLanes {
		p.spreadBadges(p.Lanes[line.lane].Top)
	}
}

func (p *Picture) claimed(name string, offset int64, y int) claimedOffset {
	text := "says: " + name + " " + strconv.FormatInt(offset, 10)
	return claimedOffset{p.Divergence.X, y, text, box{
		p.Divergence.BadgeX, y - badgeHeight/2, digitWidth*len(text) + 2*badgePadding, badgeHeight,
	}}
}

// spreadBadges stacks a lane's badges without overlap, higher offsets on top, and widens the
// picture to fit them.
func (p *Picture) spreadBadges(top int) {
	badges := p.Divergence.Offsets
	slices.SortStableFunc(badges, func(a, b claimedOffset) int { return a.Y - b.Y })
	free := top
	for i := range badges {
		badge := &badges[i].Badge
		badge.Y = min(badge.Y, top+laneHeight-(len(badges)-i)*(badgeHeight+2))
		badge.Y = max(badge.Y, free)
		free = badge.Y + badgeHeight + 2
		p.Width = max(p.Width, badge.X+badge.Width+digitWidth)
	}
}

func (p *Picture) placeMembers(brokers []int64, isr claim) {
	right, reported := strings.Split(isr.expected, ","), strings.Split(isr.actual, ",")
	for i, id := range brokers {
		broker := strconv.FormatInt(id, 10)
		in := slices.Contains(reported, broker)
		if in == slices.Contains(right, broker) {
			continue
		}
		text := "says: out"
		if in {
			text = "says: in"
		}
		p.Divergence.Members = append(p.Divergence.Members, claimedMember{p.Lanes[i].Top, text})
	}
}
