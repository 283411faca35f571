package play

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Group is a set of buttons in the playground: either those for one broker or those for the
// partition as a whole.
type Group struct {
	Name     string  `json:"name"`
	Buttons  []Press `json:"buttons"` // all of the track's, so that no press moves one; none if all would be off
	IsBroker bool    `json:"isBroker"`
	// Runs is the command that the broker sends automatically as time passes, or "".
	Runs string `json:"runs"`
	// Routine has the partition's automatic commands, which may follow each other in this order.
	Routine []string `json:"routine,omitempty"`
}

// Press describes one button: its label, and the command (without a time) that it adds to the
// trace. The label is unique in its group.
type Press struct {
	Label string `json:"label"`
	Line  string `json:"line"`
	// Problem says why the command is not valid, or is "". Line is then empty.
	Problem string `json:"problem,omitempty"`
	IsOff   bool   `json:"isOff,omitempty"` // another number would not make it valid either
}

// noBroker takes the place of a broker's index in the group for the whole partition.
const noBroker = -1

// Buttons returns buttons for the commands that may follow the trace at time t, in ms.
// The first group is for the partition as a whole, and one group for each broker follows. Buttons
// returns no groups if the trace is invalid. The user's number takes the place of {number}; see [cases.Button].
func Buttons(track *cases.Track, text string, t int64, number string) []Group {
	builder, ok := newButtonBuilder(track, text, t, number)
	if !ok {
		return []Group{}
	}
	groups := []Group{builder.group("partition", noBroker)}
	groups[0].Routine = builder.routine()
	for i, id := range builder.config.Brokers {
		groups = append(groups, builder.group("broker "+strconv.FormatInt(id, 10), i))
	}
	return groups
}

// buttonBuilder finds the valid buttons. It reads the trace once, and tries each button's command at its end.
type buttonBuilder struct {
	track  *cases.Track
	text   string
	time   int64 // of the new command, in ms
	number string
	reader *cases.Reader // at the end of the trace
	config *reference.Config
	view   reference.View // the state after the trace, with its named values (facts)
	// The smallest number that the trace has not used is between these two, for the placeholder {unused}.
	minUnused, maxUnused int
}

func newButtonBuilder(track *cases.Track, text string, t int64, number string) (*buttonBuilder, bool) {
	b := &buttonBuilder{track: track, text: text, time: t, number: number, minUnused: 1, maxUnused: 1}
	b.reader = cases.NewReader(track.Model, "trace", strings.NewReader(text))
	var err error
	if b.config, err = b.reader.Header(); err != nil {
		return nil, false
	}
	correct := newSimulation(track.Model, b.config, nil)
	for b.reader.Next() {
		correct.Step(&b.reader.Step().Command, &correct.reply)
		b.maxUnused++
	}
	b.view = correct.View()
	return b, b.reader.Err() == nil
}

func (b *buttonBuilder) group(name string, broker int) Group {
	group := Group{Name: name, Buttons: []Press{}, IsBroker: broker != noBroker}
	for _, button := range b.track.Buttons {
		if strings.Contains(button.Line, "{broker}") != (broker != noBroker) {
			continue
		}
		press := b.press(button, broker)
		// Two buttons may have the same command for a while. Both stay, so that no button moves while the cluster runs.
		if !slices.ContainsFunc(group.Buttons, func(p Press) bool { return p.Label == press.Label }) {
			group.Buttons = append(group.Buttons, press)
		}
		if button.ByItself && broker != noBroker {
			group.Runs = press.Line
		}
	}
	if !slices.ContainsFunc(group.Buttons, func(p Press) bool { return !p.IsOff }) {
		group.Buttons = []Press{}
	}
	return group
}

// press returns a button, with the reason if its command is not valid.
func (b *buttonBuilder) press(button cases.Button, broker int) Press {
	label := strings.ReplaceAll(button.Label, "{number}", b.number)
	withNumber := func(number string) string { return strings.ReplaceAll(button.Line, "{number}", number) }
	if line, ok := b.validLine(withNumber(b.number), broker); ok {
		return Press{Label: label, Line: line}
	}
	helps := func(number string) bool {
		_, ok := b.validLine(withNumber(number), broker)
		return ok
	}
	press := Press{Label: label, Problem: "the leader lacks a value that it needs", IsOff: !helps("1") && !helps("0")}
	if line, ok := b.expand(withNumber(b.number), broker, b.minUnused); ok {
		press.Problem = problemText(b.reader.Try(b.timed(line)))
	}
	return press
}

// routine returns the value of [Group.Routine]. One command can make the next valid, as a request does its answer.
func (b *buttonBuilder) routine() (lines []string) {
	after, text := b, b.text
	for _, button := range b.track.Buttons {
		if !button.ByItself || strings.Contains(button.Line, "{broker}") {
			continue
		}
		if after.text != text {
			after, _ = newButtonBuilder(b.track, text, b.time, b.number) // each added command was valid
		}
		if after.isValid(button.Line) {
			lines = append(lines, button.Line)
			text += "\n" + b.timed(button.Line)
		}
	}
	return lines
}

// validLine fills in the placeholders in a button's command (see cases.Button), and reports whether
// the resulting command may come next in the trace. For {unused} it takes the smallest number that is valid.
func (b *buttonBuilder) validLine(line string, broker int) (string, bool) {
	if !strings.Contains(line, "{unused}") {
		filled, ok := b.expand(line, broker, 0)
		return filled, ok && b.isValid(filled)
	}
	for unused := b.minUnused; unused <= b.maxUnused; unused++ {
		if filled, ok := b.expand(line, broker, unused); ok && b.isValid(filled) {
			b.minUnused, b.maxUnused = unused, unused
			return filled, true
		}
	}
	return "", false
}

// expand replaces the placeholders in a button's line. It returns false if one has no
// value, such as {end} without a leader.
func (b *buttonBuilder) expand(line string, broker, unused int) (string, bool) {
	line = strings.ReplaceAll(line, "{unused}", strconv.Itoa(unused))
	for {
		before, rest, found := strings.Cut(line, "{")
		if !found {
			return line, true
		}
		name, after, _ := strings.Cut(rest, "}")
		value, known := b.placeholderValue(name, broker)
		if !known {
			return "", false
		}
		line = before + value + after
	}
}

func (b *buttonBuilder) placeholderValue(name string, broker int) (string, bool) {
	switch name {
	case "broker":
		return strconv.FormatInt(b.config.Brokers[broker], 10), true
	case "end":
		for i := range b.view.Brokers {
			if b.view.Brokers[i].Leads {
				return strconv.FormatInt(b.view.Brokers[i].LEO, 10), true
			}
		}
		return "", false
	}
	if broker != noBroker {
		if value, known := lookUpFact(factsOf(&b.view, broker), name); known {
			return value, true
		}
	}
	return lookUpFact(b.view.Facts, name)
}

func lookUpFact(facts []reference.Fact, name string) (string, bool) {
	for _, fact := range facts {
		if fact.Name == name {
			return fact.Value, true
		}
	}
	return "", false
}

func (b *buttonBuilder) isValid(line string) bool { return b.reader.Try(b.timed(line)) == nil }

func (b *buttonBuilder) timed(line string) string { return fmt.Sprintf("t=%d %s", b.time, line) }
