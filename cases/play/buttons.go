package play

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Group is a set of buttons in the playground: either those for one broker or those for the
// partition as a whole.
type Group struct {
	Name    string  `json:"name"`
	Buttons []Press `json:"buttons"`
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
}

// noBroker takes the place of a broker's index in the group for the whole partition.
const noBroker = -1

// Buttons returns buttons for the commands that could validly follow the trace at time t, in ms.
// The first group is for the partition as a whole, and one group for each broker follows. Buttons
// returns no groups if the trace is invalid. The user's number takes the place of {number}; see [cases.Button].
func Buttons(track *cases.Track, text string, t int64, number string) []Group {
	builder, ok := newButtonBuilder(track, text, t)
	if !ok {
		return []Group{}
	}
	builder.number = number
	groups := []Group{builder.group("partition", noBroker)}
	groups[0].Routine = builder.routine()
	for i, id := range builder.config.Brokers {
		groups = append(groups, builder.group("broker "+strconv.FormatInt(id, 10), i))
	}
	return groups
}

// buttonBuilder finds the valid buttons by appending each button's command to the trace and parsing
// the result.
type buttonBuilder struct {
	track  *cases.Track
	text   string
	time   string // the prefix of the new command, such as "t=130 "
	config *reference.Config
	view   reference.View // the state after the trace, with its named values (facts)
	unused string         // the number to substitute for the placeholder {unused}
	number string         // the same for {number}
}

func newButtonBuilder(track *cases.Track, text string, t int64) (*buttonBuilder, bool) {
	if text != "" && !strings.HasSuffix(text, "\n") {
		text += "\n"
	}
	trace, err := track.Parse("trace", []byte(text))
	if err != nil {
		return nil, false
	}
	simulator := track.NewSimulator()
	reference.Play(simulator, &trace.Config, trace.Commands(), func(int, *reference.Reply) bool { return true }) // run all commands
	return &buttonBuilder{
		track: track, text: text, time: "t=" + strconv.FormatInt(t, 10) + " ",
		config: &trace.Config, view: simulator.View(),
	}, true
}

func (b *buttonBuilder) group(name string, broker int) Group {
	group := Group{Name: name, Buttons: []Press{}}
	for _, button := range b.track.Buttons {
		if strings.Contains(button.Line, "{broker}") != (broker != noBroker) {
			continue
		}
		line, ok := b.validLine(button.Line, broker)
		if !ok {
			continue
		}
		label := strings.ReplaceAll(button.Label, "{number}", b.number)
		// Two buttons may have the same command for a while. Both stay, so that no button moves while the cluster runs.
		if !slices.ContainsFunc(group.Buttons, func(p Press) bool { return p.Label == label }) {
			group.Buttons = append(group.Buttons, Press{label, line})
		}
		if button.ByItself && broker != noBroker {
			group.Runs = line
		}
	}
	return group
}

// routine returns the value of [Group.Routine]. One command can make the next valid, as a request does its answer.
func (b *buttonBuilder) routine() (lines []string) {
	after := *b
	for _, button := range b.track.Buttons {
		if button.ByItself && !strings.Contains(button.Line, "{broker}") && after.isValid(button.Line) {
			lines = append(lines, button.Line)
			after.text += b.time + button.Line + "\n"
		}
	}
	return lines
}

// maxTries is the largest number that validLine tries for the placeholder {unused}, which stands for a number that the trace
// has not used.
const maxTries = 200

// validLine fills in the placeholders in a button's command (see cases.Button), and reports whether
// the resulting command may come next in the trace. For {unused} it tries 1, 2, 3 and so on.
func (b *buttonBuilder) validLine(line string, broker int) (string, bool) {
	for n := 1; n <= maxTries; n++ {
		b.unused = strconv.Itoa(n)
		if filled, ok := b.expand(line, broker); ok && b.isValid(filled) {
			return filled, true
		}
		if !strings.Contains(line, "{unused}") {
			break
		}
	}
	return "", false
}

// expand replaces the placeholders in a button's line. It returns false if one has no
// value, such as {end} without a leader.
func (b *buttonBuilder) expand(line string, broker int) (string, bool) {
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
	case "unused":
		return b.unused, true
	case "number":
		return b.number, true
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

func (b *buttonBuilder) isValid(line string) bool {
	_, err := b.track.Parse("trace", []byte(b.text+b.time+line+"\n"))
	return err == nil
}
