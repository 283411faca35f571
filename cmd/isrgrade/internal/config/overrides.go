package config

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
	"isrgrade/grader/class/decision"
	"isrgrade/grader/result"
	"isrgrade/internal/yamlfile"
)

// Overrides are the instructor's manual changes to grades, in the order of the file.
type Overrides []class.NamedOverride

// UnmarshalYAML does nothing. Config.readClassKeys reads the overrides instead, because it can see each
// number exactly as it is written in the file.
func (*Overrides) UnmarshalYAML(func(any) error) error { return nil }

// MarshalYAML writes one override per line.
func (o Overrides) MarshalYAML() ([]byte, error) {
	var text []byte
	for _, override := range o {
		text = append(text, override.Line(override.Name, override.Total)+"\n"...)
	}
	return text, nil
}

// in returns the overrides for a file whose assignment has the given total.
func (o Overrides) in(total result.Total) Overrides {
	o = slices.Clone(o)
	for i := range o {
		o[i].Total = total
	}
	return o
}

// Where returns the file and the line of the override with the given key.
func (o Overrides) Where(key string) string {
	if at := slices.IndexFunc(o, func(override class.NamedOverride) bool { return override.Name == key }); at >= 0 {
		return cmp.Or(o[at].Where, "overrides") // those of the last run have no line
	}
	return "overrides"
}

func byName(a, b class.NamedOverride) int { return cmp.Compare(a.Name, b.Name) }

const maxRevision = 1_000_000

const overrideExample = "{points: 85, note: agreed in office hours}"

// readClassKeys reads the keys title, roster and overrides from their text in the file, without YAML's
// conversion of values to numbers.
func (c *Config) readClassKeys() error {
	root := c.file.Root()
	c.Title, c.Roster = oneLine(root.Get("title").Text), c.resolve(root.Get("roster").Text)
	section := root.Get("overrides")
	if section.Kind != yamlfile.Table && section.Kind != yamlfile.Empty {
		return usage.Errorf("%s:%d: overrides is not a table; write one student a line, indented and without a dash, as in ada: %s", c.file.Name, section.Line, overrideExample)
	}
	c.Overrides = nil
	for _, entry := range section.Entries() {
		override, line, err := readOverride(entry, c.Total())
		if err != nil {
			return usage.Errorf("%s:%d: the override of %q %w", c.file.Name, line, entry.Key, err)
		}
		where := fmt.Sprintf("%s:%d", c.file.Name, entry.Line)
		named := class.NamedOverride{Name: entry.Key, Where: where, Adjustment: override, Total: c.Total()}
		c.Overrides = append(c.Overrides, named)
	}
	return nil
}

// readOverride reads the override of one student. If it fails, line is the number of the line that is
// wrong.
func readOverride(entry yamlfile.Value, total result.Total) (override decision.Adjustment, line int, err error) {
	var isPercent bool
	for _, field := range entry.Entries() {
		switch field.Key {
		case "points":
			override.Points, isPercent, err = parseAmount(field)
		case "deduct":
			override.Deduct, isPercent, err = parseAmount(field)
		case "program":
			override.Program, err = parseText(field)
		case "reviewed":
			override.Reviewed = true
			if !slices.Contains([]string{"true", "yes"}, strings.ToLower(field.Text)) {
				err = fmt.Errorf("has reviewed %q; write reviewed: true, or remove it", field.Text)
			}
		case "revision":
			if override.Revision, err = strconv.Atoi(field.Text); err != nil || override.Revision < 1 || override.Revision > maxRevision {
				err = fmt.Errorf("has revision %q; give a whole number from 1 to %d", field.Text, maxRevision)
			}
		case "note":
			override.Note, err = parseText(field)
			override.Note = oneLine(override.Note)
		default:
			err = fmt.Errorf("has the unknown key %q; there are points, deduct, program, reviewed, revision and note. Write decimals with a point, and put a note that has a comma in double quotes", field.Key)
		}
		if err != nil {
			return override, field.Line, err
		}
	}
	switch {
	case override == decision.Adjustment{}:
		err = fmt.Errorf("has no points, deduct, program, reviewed or note; write it as in %s, or remove the line", overrideExample)
	case override.Points != nil && override.Deduct != nil:
		err = fmt.Errorf("has both points and deduct; give points to set the score, or deduct to subtract from it")
	}
	if !isPercent {
		override = override.Of(total)
	}
	return override, entry.Line, err
}

var pointsPattern = regexp.MustCompile(`^\d{1,6}(\.\d{1,2})?$`)

// ParsePoints parses a number of points that the instructor gives in a decision or an override. The text of its error begins
// with the quoted value, so the caller must put the start of the sentence before it, as in "--points is ".
func ParsePoints(text string) (*result.Points, error) {
	if !pointsPattern.MatchString(text) {
		return nil, fmt.Errorf("%q; give a number from 0 with at most two decimals, as in 12.5", text)
	}
	points := new(result.Points)
	return points, points.UnmarshalJSON([]byte(text))
}

func parseAmount(field yamlfile.Value) (points *result.Points, isPercent bool, err error) {
	if points, isPercent, err = ParseAmount(field.Text); err != nil {
		return nil, false, fmt.Errorf("has %s %w", field.Key, err)
	}
	return points, isPercent, nil
}

// parseText returns the text of the field "program" or "note" of an override. Neither may be a list or a table, and only the
// note may be empty.
func parseText(field yamlfile.Value) (string, error) {
	if strings.TrimSpace(field.Text) == "" && (field.Key == "program" || field.Kind == yamlfile.Table || field.Kind == yamlfile.List) {
		return "", fmt.Errorf("has no text after %s; give text, in double quotes", field.Key)
	}
	return field.Text, nil
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
