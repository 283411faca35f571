package tolerant

import (
	"slices"
	"strings"
	"unicode"
)

// A Kind is a kind of [Fault].
type Kind int

// The faults that [Read] overlooks.
const (
	ExtraLine      Kind = iota // a line that is no reply, such as a debug print
	Prompt                     // text before a reply on the same line, or after the last reply
	Separator                  // other blanks or punctuation, or a line end within a reply
	LetterCase                 // upper for lower case, or the reverse
	IsRewrite                  // another word, another form of a number, or another order of the fields
	MissingNewline             // a reply that the next one follows on the same line
	UnaskedReply               // the state, printed after every command
	RepeatedReply              // the last reply, printed once more
	WrongStream                // replies on standard error
	ExitStatus                 // an exit status other than 0
)

// The faults that leave a reply incomplete.
const (
	MissingField Kind = ExitStatus + 1 + iota
	UnreadableValue
)

// A Fault is one way in which the output departs from the exercise's format.
type Fault struct {
	Kind Kind
	Line int    // the index of the line of output
	Text string // the line, prompt or reply, as printed
	// Field is the malformed field of the reply, such as "ISR=5, 6". It is "" unless the field has the right label.
	Field string
	// Want is Field, or else Text, in the right format. It is set for Separator, LetterCase and IsRewrite.
	Want string
	// Labels names the fields that are missing, or the one whose value cannot be read.
	Labels []string
	// Stray is the line before a reply with an UnreadableValue, if it holds just that value.
	Stray string
}

// IsEmptyValue reports whether the fault is an empty value in another form than the exercise's, such as "PENDING=-".
func (f Fault) IsEmptyValue() bool {
	_, value, isField := strings.Cut(f.Field, "=")
	return isField && f.Want != "" && meansNothing(trim(value))
}

// formatFaults compares a reply that could be read with its right form, and returns at most one fault.
func formatFaults(printed, want string, fields []field) []Fault {
	printed = strings.TrimRight(printed, " \t\r")
	if printed == want {
		return nil
	}
	fault := Fault{Kind: IsRewrite, Text: printed, Want: want}
	switch a, b := lettersAndDigits(printed), lettersAndDigits(want); {
	case a == b:
		fault.Kind = Separator
	case strings.EqualFold(a, b):
		fault.Kind = LetterCase
	}
	words := strings.Fields(want)
	for _, f := range fields {
		text := strings.TrimSpace(f.printed)
		at := slices.IndexFunc(words, func(word string) bool { return strings.HasPrefix(word, f.label+"=") })
		if at < 0 || words[at] == text {
			continue
		}
		if f.hasExactLabel() {
			fault.Field = text
			fault.Want = words[at]
		}
		break
	}
	return []Fault{fault}
}

func (f field) hasExactLabel() bool { return strings.HasPrefix(f.printed, f.label+"=") }

func lettersAndDigits(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, text)
}

// whyIncomplete returns the fault of a reply that could not be read whole. A field counts as missing only if all the
// others were read, because it might otherwise be part of one of them, under another name.
func whyIncomplete(printed string, fields []field) Fault {
	var missing []string
	for _, f := range fields {
		if f.printed == "" {
			missing = append(missing, f.label)
		}
	}
	fault := Fault{Kind: UnreadableValue, Text: printed}
	at := slices.IndexFunc(fields, func(f field) bool { return f.printed != "" && f.text == "" })
	switch {
	case at < 0 && missing != nil:
		fault.Kind = MissingField
		fault.Labels = missing
	case at >= 0 && missing == nil && fields[at].hasExactLabel():
		fault.Field = strings.TrimSpace(fields[at].printed)
		fault.Labels = []string{fields[at].label}
	}
	return fault
}

// promptEnds are the characters with which a prompt usually ends.
const promptEnds = " :?>"

// addPrompt records the text that precedes the reply on its line.
func (r *Reply) addPrompt(text string) {
	if text == "" {
		return
	}
	r.Faults = append(r.Faults, Fault{Kind: Prompt, Text: onePrompt(text)})
	if r.IsComplete {
		r.likeness = afterPrompt
	} else {
		r.likeness = min(r.likeness, maxLabels)
	}
}

// onePrompt returns the first prompt in a text that may repeat it. The three header lines have no reply, so a program
// that prompts for each line begins with at least three prompts.
func onePrompt(text string) string {
	const maxBytes, minPrompts = 60, 3
	for size := 1; size <= min(maxBytes, len(text)/minPrompts); size++ {
		prompt := text[:size]
		if strings.ContainsAny(prompt[size-1:], promptEnds) && strings.HasPrefix(text, strings.Repeat(prompt, minPrompts)) {
			return prompt
		}
	}
	return text[:min(len(text), maxBytes)]
}

// endsLikePrompt reports whether a line ends with the punctuation of a prompt.
func endsLikePrompt(line string) bool {
	line = strings.TrimRight(line, " ")
	return line != strings.TrimRight(line, promptEnds)
}
