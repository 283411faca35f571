package docs_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/report"
)

// fill gives a value to everything in v, so that no key is omitted. It stops at the given depth,
// because a type may contain itself.
func fill(v reflect.Value, depth int) {
	switch {
	case depth == 0:
	case v.Kind() == reflect.Struct:
		for _, field := range v.Fields() {
			fill(field, depth-1)
		}
	case !v.CanSet():
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), depth)
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0), depth)
	case v.Kind() == reflect.String:
		v.SetString("a")
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.CanInt():
		v.SetInt(1)
	}
}

// fullResult returns the JSON of a result in which everything has a value, with the keys of check and of a class.
func fullResult(t *testing.T) (top map[string]any) {
	const depth = 9
	var a assessment.Assessment
	fill(reflect.ValueOf(&a).Elem(), depth)
	var ofCheck bytes.Buffer
	err := report.WriteJSONWith(&ofCheck, a.Result, report.Options{Command: new(report.CheckCommand)})
	ofClass, classErr := json.Marshal(a)
	if err := cmp.Or(err, classErr, json.Unmarshal(ofCheck.Bytes(), &top), json.Unmarshal(ofClass, &top)); err != nil {
		t.Fatal(err)
	}
	return top
}

// keysBelow returns the keys of a JSON value, at any depth.
func keysBelow(value any) (keys []string) {
	switch value := value.(type) {
	case map[string]any:
		for key, inner := range value {
			keys = slices.Concat(keys, []string{key}, keysBelow(inner))
		}
	case []any:
		for _, element := range value {
			keys = append(keys, keysBelow(element)...)
		}
	}
	return keys
}

var (
	keyTable   = regexp.MustCompile(`(?m)^(.*)\n\n\| (key.*?) \|.*\n((?:\|.*\n)+)`)
	quotedName = regexp.MustCompile("`(\\w+)`")
)

// documentedKeys returns the keys in the first columns of formats.md, by the top-level key that holds them. The
// top-level keys themselves are under "".
func documentedKeys(t *testing.T) map[string][]string {
	parentIn := regexp.MustCompile("^(?:Each entry of )?`(\\w+)` has .*keys")
	keys := map[string][]string{}
	for _, table := range keyTable.FindAllStringSubmatch(read(t, "reference/formats.md"), -1) {
		introduction, title, rows := table[1], table[2], table[3]
		parent := ""
		if match := parentIn.FindStringSubmatch(introduction); match != nil {
			parent = match[1]
		} else if title == "key of an `edit`" {
			parent = "locations"
		}
		for row := range strings.Lines(rows) {
			cell, under := strings.Split(row, "|")[1], parent
			if strings.Contains(cell, "in a counterexample") {
				under = "counterexample"
			}
			for _, name := range quotedName.FindAllStringSubmatch(cell, -1) {
				keys[under] = append(keys[under], name[1])
			}
		}
	}
	return keys
}

func TestAResultHasEveryDocumentedKey(t *testing.T) {
	top, documented := fullResult(t), documentedKeys(t)
	for parent, keys := range documented {
		for _, key := range keys {
			_, found := top[key]
			if parent != "" {
				found = slices.Contains(keysBelow(top[parent]), key)
			}
			if !found {
				t.Errorf("formats.md has the key %q under %q, but a result does not", key, parent)
			}
		}
	}
	for key := range top {
		if !slices.Contains(documented[""], key) {
			t.Errorf("a result has the key %q, but formats.md has no row for it", key)
		}
	}
}
