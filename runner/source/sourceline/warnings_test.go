package sourceline

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// warningSamples have a style warning on line 1, a weak one on line 2 and a strong one on line 3.
var warningSamples = []struct {
	read   func(string) []Warning
	output string
}{
	{CWarnings, "a:1:1: warning: m [-Wstyle]\na:2:9: warning: m [-Wweak=]\r\n    2 | x\na:3:1: warning: m [-Wstrong]\na:4:1: warning: harmless [-Wstrong]\n"},
	{JavacWarnings, "a:1: warning: [style] m\na:2: warning: [weak] m\n  x;\n  ^\na:3: warning: [strong] m\n3 warnings\n"},
	{RustcWarnings, `{"message":"m","code":{"code":"style"},"spans":[{"file_name":"a","line_start":1,"is_primary":true}]}
{"message":"m","code":{"code":"weak"},"spans":[{"file_name":"a","line_start":9},{"file_name":"a","line_start":2,"is_primary":true}]}
{"message":"m","code":{"code":"strong"},"spans":[{"file_name":"a","line_start":3,"is_primary":true}]}
{"message":"3 warnings emitted","code":null,"spans":[]}`},
	{VetWarnings, "# p\n# [p]\n" + `{"p":{"style":[{"posn":"a:1:1","message":"m"}],"broken":{"error":"e"},
"weak":[{"posn":"a:2:1","message":"m"}],"strong":[{"posn":"a:3:1","message":"m"}]}}`},
}

func TestWarningsAreChosenAndRankedByCode(t *testing.T) {
	want := []Warning{{Frame{"a", 3}, "strong", "m"}, {Frame{"a", 2}, "weak", "m"}}
	for _, sample := range warningSamples {
		if got := (Warnings{sample.read, "strong weak", "harmless"}).Find(sample.output); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", sample.output, got, want)
		}
	}
}

func TestAPrintedWarningIsReadBack(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		frame := Frame{rapid.StringMatching(`[\w ./-]+`).Draw(t, "file"), rapid.IntRange(1, 1e6).Draw(t, "line")}
		want := Warning{frame, "empty-body", rapid.StringMatching(`[ -~]+`).Draw(t, "message")}
		got := CWarnings(fmt.Sprintf("%s:%d:7: warning: %s [-W%s]\n", want.File, want.Line, want.Message, want.Code))
		if !slices.Equal(got, []Warning{want}) {
			t.Errorf("got %v, want %v", got, want)
		}
	})
}

func FuzzWarnings(f *testing.F) {
	for _, sample := range warningSamples {
		f.Add(sample.output)
	}
	f.Fuzz(func(t *testing.T, output string) {
		for _, sample := range warningSamples {
			for _, got := range (Warnings{Read: sample.read, Codes: "strong weak"}).Find(output) {
				if !slices.Contains(strings.Fields("strong weak"), got.Code) {
					t.Errorf("%+v does not have a selected code", got)
				}
			}
		}
	})
}
