package assessment

import (
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// ClassSchema names the format of results.json.
const ClassSchema = "isrgrade-class/1"

// A document is the JSON form of an [Assessment]: one object, with the keys of the result and those of the class. Its
// score is the final one.
type document struct {
	result.Document
	Origin
	LateText      string         `json:"late,omitempty"`
	DecidedLate   late.Lateness  `json:"decided_lateness,omitzero"`
	Steps         Steps          `json:"steps,omitempty"`
	ScoreIfLatest *result.Points `json:"score_if_latest,omitempty"`
	// Score hides the result's. It is nil without [Assessment.HasScore].
	Score       *result.Points `json:"score,omitempty"`
	GradedScore *result.Points `json:"graded_score,omitempty"` // the measured score, if there is a final one
	Override    string         `json:"override,omitempty"`
	PointsSet   bool           `json:"points_set,omitempty"`
	Reviewed    bool           `json:"reviewed,omitempty"`
}

// firstKeys is the order in which a document begins. It puts each key of the class beside the result's related keys.
const firstKeys = `schema grader id name track edition dialect dialect_file program members email keys left_out late
	lateness decided_lateness chosen other_programs graded_file graded_upload folder_settings commit prebuilt sha256
	source_sha256 language seed confinement build doubts verdict score max_score graded_score steps score_if_latest
	score_if_fixed no_gain_if_fixed output_penalty sole_fault override points_set reviewed`

// MarshalJSON encodes the assessment, with the escapes of [textfmt.JSON].
func (a Assessment) MarshalJSON() ([]byte, error) {
	d := document{
		Document: result.NewDocument(a.Result), Origin: a.Origin,
		Override: a.DecisionNote, PointsSet: a.PointsSet, Reviewed: a.Reviewed,
		LateText: a.Late.String(), DecidedLate: a.DecidedLate, Steps: a.Steps, ScoreIfLatest: a.ScoreIfLatest,
	}
	d.ChoiceDoubts = a.Doubts
	if a.HasScore() {
		d.Score = new(a.Score())
	}
	if a.FinalScore != nil && a.Verdict != result.JudgeError {
		d.GradedScore = &a.Result.Score
	}
	object, err := textfmt.CompactJSON(textfmt.MapStrings(d, textfmt.VisibleBytes))
	if err != nil {
		return nil, err
	}
	return withKeysFirst(object, strings.Fields(firstKeys))
}

// withKeysFirst reorders a JSON object. The members with the given keys come first, and the others keep their order.
func withKeysFirst(object []byte, keys []string) ([]byte, error) {
	members := make([][]byte, len(keys))
	decoder := jsontext.NewDecoder(bytes.NewReader(object))
	_, _ = decoder.ReadToken() // the opening brace; an error would occur again below
	for decoder.PeekKind() != '}' {
		token, err := decoder.ReadToken()
		if err != nil {
			return nil, err
		}
		key := token.String()
		value, err := decoder.ReadValue()
		if err != nil {
			return nil, err
		}
		member := fmt.Appendf(nil, "%q:%s", key, []byte(value))
		if at := slices.Index(keys, key); at >= 0 {
			members[at] = member
		} else {
			members = append(members, member)
		}
	}
	members = slices.DeleteFunc(members, func(member []byte) bool { return member == nil })
	return fmt.Appendf(nil, "{%s}", bytes.Join(members, []byte(","))), nil
}

// UnmarshalJSONFrom decodes an assessment that any release has written.
func (a *Assessment) UnmarshalJSONFrom(decoder *jsontext.Decoder) error {
	var d document
	if err := json.UnmarshalDecode(decoder, &d); err != nil {
		return err
	}
	d.Result.Score = *cmp.Or(d.Score, new(result.Points))
	r, err := d.Upgrade()
	*a = Assessment{
		Result: r, Origin: d.Origin, Doubts: slices.Clone(r.ChoiceDoubts),
		DecisionNote: d.Override, PointsSet: d.PointsSet, Reviewed: d.Reviewed,
		DecidedLate: d.DecidedLate, Steps: d.Steps, ScoreIfLatest: d.ScoreIfLatest,
	}
	if d.GradedScore != nil || d.PointsSet {
		a.Result.Score, a.FinalScore = *cmp.Or(d.GradedScore, new(result.Points)), new(r.Score)
	}
	a.upgrade(d.LateText)
	return err
}

// WriteClass streams the assessments of a class as JSON. The roster may be nil. If the iterator yields an error,
// WriteClass returns it and leaves the document unfinished.
func WriteClass(w io.Writer, roster *students.RosterGaps, all iter.Seq2[Assessment, error]) error {
	if _, err := fmt.Fprintf(w, "{\n  \"schema\": %q,\n  \"results\": [", ClassSchema); err != nil {
		return err
	}
	separator := "\n    "
	for a, err := range all {
		if err != nil {
			return fmt.Errorf("read the results: %w", err)
		}
		if err := writeValue(w, separator, a, "    "); err != nil {
			return err
		}
		separator = ",\n    "
	}
	end := "\n  ]\n}\n"
	if roster != nil {
		visible := textfmt.MapStrings(roster, textfmt.VisibleBytes)
		if err := writeValue(w, "\n  ],\n  \"roster\": ", visible, "  "); err != nil {
			return err
		}
		end = "\n}\n"
	}
	_, err := io.WriteString(w, end)
	return err
}

func writeValue(w io.Writer, before string, value any, indent string) error {
	text, err := textfmt.JSON(value, indent)
	if err == nil {
		_, err = fmt.Fprintf(w, "%s%s", before, text)
	}
	return err
}

// ReadClass reads the output of [WriteClass]. The roster is nil if the class has none.
func ReadClass(r io.Reader) ([]Assessment, *students.RosterGaps, error) {
	var class struct {
		Schema  string               `json:"schema"`
		Results []Assessment         `json:"results"`
		Roster  *students.RosterGaps `json:"roster"`
	}
	err := json.UnmarshalRead(r, &class)
	// Another schema explains why the rest is unreadable.
	if class.Schema != ClassSchema && (err == nil || class.Schema != "") {
		err = &result.SchemaError{Found: class.Schema, Want: ClassSchema}
	}
	if err != nil {
		return nil, nil, fmt.Errorf("read a class: %w", err)
	}
	return class.Results, class.Roster, nil
}
