package report_test

import (
	"encoding/json"
	"errors"
	"io"
	"reflect"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

func jsonOf(t *testing.T, r result.Result) string {
	return render(t, func(w *strings.Builder) error { return report.WriteJSONWith(w, r, optionsOf(r)) })
}

func classJSONOf(t *testing.T, results ...result.Result) string {
	return render(t, func(w *strings.Builder) error { return assessment.WriteClass(w, nil, sequence(results...)) })
}

func TestJSONGolden(t *testing.T) {
	checkGolden(t, "result.json", jsonOf(t, wrongAnswer()))
	checkGolden(t, "class.json", classJSONOf(t, accepted(), compileError()))
}

func TestJSONReadsBackAsItWasWritten(t *testing.T) {
	for _, r := range []result.Result{accepted(), wrongAnswer(), compileError()} {
		first := jsonOf(t, r)
		read, err := result.ReadJSON(strings.NewReader(first))
		if err != nil {
			t.Fatal(err)
		}
		if again := jsonOf(t, read); again != first {
			t.Errorf("%s changes when it is read and written again", r.Program)
		}
		if read.Score != r.Score || !reflect.DeepEqual(read.Stages, r.Stages) {
			t.Errorf("%s: read score %v and stages %v", r.Program, read.Score, read.Stages)
		}
	}
}

func TestClassReadsBackInItsOrder(t *testing.T) {
	for _, results := range [][]result.Result{{}, {accepted()}, {accepted(), wrongAnswer(), compileError()}} {
		text := classJSONOf(t, results...)
		var ids []string
		read, _, err := assessment.ReadClass(strings.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		for _, result := range read {
			ids = append(ids, result.ID)
		}
		if len(ids) != len(results) {
			t.Errorf("wrote %d results, read %v", len(results), ids)
		}
		for i, id := range ids {
			if id != assessed(results[i]).ID {
				t.Errorf("result %d is %s, want %s", i, id, assessed(results[i]).ID)
			}
		}
	}
}

func TestADecisionReadsBackWithBothScores(t *testing.T) {
	a := assessed(wrongAnswer())
	a.FinalScore, a.DecisionNote = new(result.Points(5000)), "late"
	text, err := json.Marshal(a)
	wantParts(t, string(text), `"score":50,"max_score":100,"graded_score":67.5,"override":"late"`)
	var read assessment.Assessment
	if err := errors.Join(err, json.Unmarshal(text, &read)); err != nil {
		t.Fatal(err)
	}
	if read.Score() != 5000 || read.Result.Score != 6750 || read.DecisionNote != "late" {
		t.Errorf("read the score %s, measured as %s, with the note %q",
			read.Score(), read.Result.Score, read.DecisionNote)
	}
}

func TestReadJSONRejectsOtherDocuments(t *testing.T) {
	r := jsonOf(t, accepted())
	for _, row := range []struct{ why, text string }{
		{"another schema", strings.Replace(r, result.Schema, "isrgrade/2", 1)},
		{"no schema", strings.Replace(r, `"schema"`, `"scheme"`, 1)},
		{"a class is no result", classJSONOf(t, accepted())},
		{"cut off", r[:len(r)/2]},
		{"empty", ""},
		{"two documents", r + r},
		{"a third decimal of a point", strings.Replace(r, `"score": 100`, `"score": 99.995`, 1)},
	} {
		if _, err := result.ReadJSON(strings.NewReader(row.text)); err == nil {
			t.Errorf("%s is read without an error", row.why)
		}
	}
}

func TestReadClassRejectsOtherDocuments(t *testing.T) {
	class := classJSONOf(t, accepted(), compileError())
	for _, row := range []struct{ why, text string }{
		{"another schema of the class", strings.Replace(class, assessment.ClassSchema, "isrgrade-class/2", 1)},
		{"another schema of a result", strings.Replace(class, `"isrgrade/1"`, `"isrgrade/0"`, 1)},
		{"a result is no class", jsonOf(t, accepted())},
		{"cut off between results", class[:strings.LastIndex(class, `{`+"\n"+`      "schema"`)]},
		{"cut off before the end", strings.TrimSuffix(class, "}\n")},
		{"empty", ""},
		{"two documents", class + class},
	} {
		if _, _, err := assessment.ReadClass(strings.NewReader(row.text)); err == nil {
			t.Errorf("%s is read without an error", row.why)
		}
	}
}

func TestAnotherSchemaIsNamedInTheError(t *testing.T) {
	_, err := result.ReadJSON(strings.NewReader(`{"schema": "isrgrade/9"}`))
	var schema *result.SchemaError
	if !errors.As(err, &schema) || schema.Found != "isrgrade/9" || schema.Want != result.Schema {
		t.Errorf("the error is %v", err)
	}
}

func TestJSONKeepsEveryCharacterAndHidesNone(t *testing.T) {
	r := accepted()
	r.Program = "a\x00\u202eb\U000e0041\u0085é</script>"
	text := jsonOf(t, r)
	for _, hidden := range []string{"\x00", "\u202e", "\U000e0041", "\u0085", "<", ">"} {
		if strings.Contains(text, hidden) {
			t.Errorf("%q is written as it is", hidden)
		}
	}
	read, err := result.ReadJSON(strings.NewReader(text))
	if err != nil || read.Program != r.Program {
		t.Errorf("the name %q comes back as %q (%v)", r.Program, read.Program, err)
	}
}

func TestJSONShowsBytesThatAreNotUTF8(t *testing.T) {
	r := accepted()
	r.Program = "caf\xe9"
	read, err := result.ReadJSON(strings.NewReader(jsonOf(t, r)))
	if err != nil || read.Program != `caf\xe9` {
		t.Errorf("the name comes back as %q (%v)", read.Program, err)
	}
}

func TestClassWritersReturnErrors(t *testing.T) {
	for name, write := range classWriters {
		if err := write(io.Discard, brokenSequence); !errors.Is(err, errBroken) {
			t.Errorf("%s: a broken sequence gives %v", name, err)
		}
		if err := write(brokenWriter{}, sequence(accepted())); !errors.Is(err, errFull) {
			t.Errorf("%s: a full disk gives %v", name, err)
		}
	}
}
