package yamlfile

import (
	"fmt"
	"strings"
	"testing"
)

func TestNoKeyAfterAnEmptyDocumentIsDropped(t *testing.T) {
	for text, problem := range map[string]string{
		"---\n---\npoints: 20\n":                    "",
		"---\n# a title\n\n---\n---\npoints: 20\n":  "",
		"points: 20\n---\n---\n":                    "",
		"points: 10\n---\n---\npoints: 20\n":        "f:4: a second document",
		"points: 10\n---\n# old\n---\npoints: 20\n": "f:5: a second document",
	} {
		var got struct{ Points int }
		file, err := New("f", []byte(text), "")
		if err == nil {
			err = file.Decode(&got)
		}
		if problem == "" && (err != nil || got.Points != 20) || !strings.Contains(fmt.Sprint(err), problem) {
			t.Errorf("%q gives %d points and the error %v; want 20 or %q", text, got.Points, err, problem)
		}
	}
}

func TestADecimalCommaInATableIsNamed(t *testing.T) {
	for text, isComma := range map[string]bool{
		"w: {a: 12,5}": true, "w: {a: 12,5, b: 1}": true,
		"w: {a: 12,5: 1}": false, "w: [12,5]": false, "w: {a: 12, b: 5}": false, "w: {a: b,5}": false,
	} {
		var got struct{ W any }
		if err := (File{Text: []byte(text)}).Decode(&got); strings.Contains(fmt.Sprint(err), "as 12.5") != isComma {
			t.Errorf("%s: the error is %v", text, err)
		}
	}
}
