package reference

import "strconv"

// AppendHeader appends the header's lines, each with its line end. If the Arg that follows a list of brokers has a
// Joint (a separator), each broker's id is followed by that separator and the broker's epoch, as in "5@50 6@60".
func (g *Grammar) AppendHeader(text []byte, c *Config) []byte {
	nextNumber := 0
	for i := range g.Header {
		text = append(text, g.Header[i].Name...)
		for k := range g.Header[i].Args {
			arg := &g.Header[i].Args[k]
			switch {
			case arg.Kind == Brokers:
				text = appendHeaderBrokers(text, c, SeparatorAfter(g.Header[i].Args[k:]))
			case k > 0 && arg.Joint != "" && g.Header[i].Args[k-1].Kind == Brokers:
				// This Arg is the epoch that is attached to each broker id, as in 6@60. The case above has already
				// written it together with the list of brokers.
			default:
				text = appendLabel(text, arg, ' ')
				text = appendScalar(text, c, arg, c.Numbers[nextNumber])
				nextNumber++
			}
		}
		text = append(text, '\n')
	}
	return text
}

// SeparatorAfter returns the separator between args[0] and args[1] if the two are written as one word, like the "@"
// between a broker's id and its epoch in 6@60. Otherwise it returns "".
func SeparatorAfter(args []Arg) string {
	if len(args) > 1 {
		return args[1].Joint
	}
	return ""
}

func appendHeaderBrokers(text []byte, c *Config, joint string) []byte {
	for i, id := range c.Brokers {
		text = strconv.AppendInt(append(text, ' '), id, 10)
		if joint != "" {
			text = strconv.AppendInt(append(text, joint...), c.Lives[i], 10) // the broker's epoch
		}
	}
	return text
}

// AppendCommand appends the command as a trace writes it, without a line end.
func (g *Grammar) AppendCommand(line []byte, c *Config, command *Command) []byte {
	verb := &g.Verbs[command.Verb]
	line = strconv.AppendInt(append(line, "t="...), command.Time, 10)
	line = append(append(line, ' '), verb.Name...)
	for i := range verb.Args {
		arg, value := &verb.Args[i], command.Args[i]
		if arg.Optional && value == Missing {
			continue
		}
		line = appendLabel(line, arg, ' ')
		line = appendScalar(line, c, arg, value)
	}
	return line
}

// appendLabel appends what precedes a value: its Joint, or else a space and its label, if it has
// one. labelEnd follows the label: ' ' in a trace ("offset 4") and '=' in a reply ("HW=4").
func appendLabel(text []byte, arg *Arg, labelEnd byte) []byte {
	if arg.Joint != "" {
		return append(text, arg.Joint...)
	}
	text = append(text, ' ')
	if arg.Label == "" || arg.Kind == Keyword {
		return text
	}
	return append(append(text, arg.Label...), labelEnd)
}

// AppendLine appends a line of a reply as a program must print it, without a line
// end.
func (g *Grammar) AppendLine(text []byte, c *Config, line *Line) []byte {
	text = strconv.AppendInt(append(text, "t="...), line.Time, 10)
	values, fields := line.Values, g.Replies[line.Shape].Fields
	for i := range fields {
		text = appendLabel(text, &fields[i], '=')
		text, values = appendValue(text, c, &fields[i], values)
	}
	return text
}

// typicalLineSize is an initial buffer size, in bytes, that is enough for most lines of a reply.
const typicalLineSize = 96

// Lines returns a reply as text, line by line.
func (g *Grammar) Lines(c *Config, reply *Reply) []string {
	lines := make([]string, len(reply.Lines))
	text := make([]byte, 0, typicalLineSize)
	for i := range reply.Lines {
		lines[i] = string(g.AppendLine(text, c, &reply.Lines[i]))
	}
	return lines
}

// appendValue appends the text of one field of a reply line. It takes the field's value from the start of values, and
// also returns the values that are left for the following fields.
func appendValue(text []byte, c *Config, field *Arg, values []int64) ([]byte, []int64) {
	if field.Kind == Keyword {
		return append(text, field.Label...), values
	}
	if !field.Kind.IsList() {
		return appendScalar(text, c, field, values[0]), values[1:]
	}
	length, values := values[0], values[1:]
	list, rest := values[:length], values[length:]
	switch {
	case field.Kind == Custom:
		return field.Form.Append(text, c, list), rest
	case len(list) == 0:
		return append(text, field.Empty...), rest // the text for an empty list, such as "-" or "none"
	}
	for i, value := range list {
		if i > 0 {
			text = append(text, ',')
		}
		text = appendElement(text, c, field.Kind, value)
	}
	return text, rest
}

func appendElement(text []byte, c *Config, kind Kind, value int64) []byte {
	if kind == Names {
		return append(text, c.Names.Word(value)...)
	}
	return strconv.AppendInt(text, c.Brokers[value], 10)
}

// appendScalar appends the text of a value that is stored in a single int64. That includes a list of brokers that
// [PackBrokers] has packed into one number.
func appendScalar(text []byte, c *Config, arg *Arg, value int64) []byte {
	switch {
	case arg.Kind == Keyword:
		return append(text, arg.Label...)
	case value == Missing:
		return append(text, arg.Empty...)
	case arg.Kind == Choice:
		return append(text, arg.Words[value]...)
	case arg.Kind == Broker:
		return strconv.AppendInt(text, c.Brokers[value], 10)
	case arg.Kind == Name:
		return append(text, c.Names.Word(value)...)
	case arg.Kind == Brokers:
		return appendPacked(text, c, value)
	default:
		return strconv.AppendInt(text, value, 10)
	}
}

// appendPacked appends the ids of a list from [PackBrokers], separated by commas. Each group of
// bitsPerBroker bits holds an index in c.Brokers, plus one. MaxPacked masks the lowest group.
func appendPacked(text []byte, c *Config, packed int64) []byte {
	for rest := uint64(packed); rest != 0; rest >>= bitsPerBroker {
		text = strconv.AppendInt(text, c.Brokers[rest&MaxPacked-1], 10)
		if rest>>bitsPerBroker != 0 {
			text = append(text, ',')
		}
	}
	return text
}
