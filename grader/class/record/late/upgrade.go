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
