// Package picture lays out a trace as a timeline with one horizontal band, called a lane, for each
// broker. It computes only coordinates; a template of package html turns them into SVG.
package picture

import (
	"fmt"
	"strings"
)

// Picture is the layout of a trace, in pixels from the top left. Each command is a column and each broker
// a lane. The height of an offset in a lane shows its rank among all offsets, not its value. Only the
// order of offsets matters to the rules, and a linear scale would hide the difference between 3 and 4 in a
// trace that also contains 2^40.
type Picture struct {
	Width, Height int
	Skipped       int // number of commands omitted before the first column
	Right         int // x coordinate at which the lanes end
	Times         []tick
	Lanes         []lane
	Columns       []column
	StatusY       int // y coordinate of the row that marks each reply as right or wrong
	Logs          []logRow
	PanelY        int         // first baseline of the panel that describes the state in words
	PanelLines    int         // lines of the longest state description
	Divergence    *divergence // the first wrong output line; nil if there is none
}

// tick is the label of one time on the time axis. Consecutive commands with the same time share a label, which spans their
// columns, from the x coordinate From to To.
type tick struct {
	From, To, X int
	Text        string
}

// lane is the horizontal band that shows the offsets and the role of one broker over time.
type lane struct {
	Label       string
	Role        string // "leader" or "follower"; "" if the role changes
	Top, Bottom int
	InISR, Down []span
	Leads       []span // the intervals in which the broker is the leader; set only if Role is ""
	LEO, HW     stepLine
	Marks       []mark
}

// span is a horizontal interval.
type span struct{ From, To int }

func (s span) Width() int { return s.To - s.From }

// stepLine holds the corners of a step plot: a line that shows an offset over time, and runs horizontally between its
// changes.
type stepLine []corner

type corner struct{ X, Y int }

// Path returns the line as the d attribute of an SVG path.
func (line stepLine) Path() string {
	var path strings.Builder
	for i, at := range line {
		if i == 0 {
			fmt.Fprintf(&path, "M%d %d", at.X, at.Y)
			continue
		}
		fmt.Fprintf(&path, "H%dV%d", at.X, at.Y)
	}
	return path.String()
}

// mark is a point in a lane for a command that concerns the lane's broker. Its Text is the broker's log
// end offset (LEO) after the command.
type mark struct {
	X, Y int
	Text string
}

// column is the vertical strip of the picture that belongs to one command.
type column struct {
	X        int // the column's middle, where the command's change of state is drawn
	From, To int // the column's left and right edges
	Command  string
	State    []string // the state after the command, in words
	Status   string   // a status constant (see below), or "" if the command has no reply
	Crashes  bool     // whether the program crashes at this command, whose Status is then statusDiffers
	PanelX   int      // left edge of the text that shows State
	Shown    bool     // whether State is shown while no column is hovered or focused
}

// How the program's reply to a command compares with the expected one.
const (
	statusEqual   = "equal"
	statusDiffers = "differs"
	statusLater   = "later" // the reply is not compared: it follows a wrong one, or was not printed
)

func (l lane) Height() int { return l.Bottom - l.Top }

func (c column) Width() int { return c.To - c.From }

// Text returns the command and the state after it, for screen readers.
func (c column) Text() string { return c.Command + "\n" + strings.Join(c.State, "\n") }

// LaneWidth is the length of every lane.
func (p Picture) LaneWidth() int { return p.Right - leftMargin }

// TargetHeight is the height of a column's hover area.
func (p Picture) TargetHeight() int { return p.StatusY - topMargin + statusHeight - lineHeight/2 }

// PanelHeight is the height of the state panel.
func (p Picture) PanelHeight() int { return (p.PanelLines + 1) * lineHeight }

// StateY returns the baseline of a 0-based line of the state panel.
func (p Picture) StateY(line int) int { return p.PanelY + (line+1)*lineHeight }
