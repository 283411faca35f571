package late

import (
	"encoding/json"
	"slices"
	"strings"
)

// UnmarshalJSON also converts the sentence that releases up to 3.0.0 stored.
func (l *Lateness) UnmarshalJSON(text []byte) error {
	type plain Lateness
	var sentence string
	if json.Unmarshal(text, &sentence) != nil {
		return json.Unmarshal(text, (*plain)(l))
	}
	*l = FromOldRelease(sentence)
	return nil
}

// FromOldRelease converts such a sentence. An empty one stood for punctual work as well as for unknown lateness.
func FromOldRelease(sentence string) Lateness {
	if sentence == "" {
		return Lateness{}
	}
	saysUnknown := slices.Contains([]string{"unknown", "n/a", "?"}, strings.ToLower(sentence))
	if l := FromCell(sentence); l.IsKnown || saysUnknown {
		return l
	}
	return FromWorksheet(sentence) // It may be in any language of Moodle.
}

// UnmarshalJSON also takes the true with which release 3.1.0 noted that a decision was made under some rule. That
// leaves the zero value, which the reader of the output folder must replace.
func (r *Rule) UnmarshalJSON(text []byte) error {
	type plain Rule
	if string(text) == "true" {
		return nil
	}
	return json.Unmarshal(text, (*plain)(r))
}
