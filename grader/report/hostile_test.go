package report_test

import (
	"reflect"
	"strings"

	"isrgrade/grader/result"
)

// hostile returns a result with every string field set to text.
func hostile(text string) result.Result {
	r := wrongAnswer()
	r.Build = &result.Build{}
	r.Flaky = &result.Flaky{First: []string{""}, Second: []string{""}}
	r.Exam = &result.ExamResult{}
	r.Leniencies, r.Hints = []string{""}, hintOf("", "")
	r.Locations = []result.Location{{Line: 1}, {Line: 2}}
	r.Behavior = []result.Behavior{{Causes: []result.Cause{{}}}}
	r.Error = ""
	fill(reflect.ValueOf(&r).Elem(), text)
	r.Schema = result.Schema
	r.Locations[0].Evidence, r.Locations[1].Evidence = result.EvidenceEdit, result.EvidenceWord
	return r
}

// fill sets every string in v to text, except verdicts, which a submission does not control.
func fill(v reflect.Value, text string) {
	switch v.Kind() {
	case reflect.String:
		if v.Type() != reflect.TypeFor[result.Verdict]() {
			v.SetString(text)
		}
	case reflect.Struct:
		for _, field := range v.Fields() {
			fill(field, text)
		}
	case reflect.Slice:
		for i := range v.Len() {
			fill(v.Index(i), text)
		}
	case reflect.Pointer:
		if !v.IsNil() {
			fill(v.Elem(), text)
		}
	}
}

// hostileTexts returns malicious strings that could appear in output, names or compiler messages.
func hostileTexts() []string {
	return []string{
		"<script>alert(1)</script>", "</textarea></title></style>", "a]]>b<c/>", "\x1b[31mred\x1b]0;t\a", "a\u202eb\u2066c", "a\x00b",
		"caf\xe9\xff", "=cmd|' /C calc'!A0", "::error::mine", "##[error]mine", "x\n::add-mask::y", "`a` ``b`` ```c```",
		"[a](javascript:alert(1)) | b", "{{.}} ${x} <%= y %>", `"quoted" 'single' \u003c`, "<!--", "javascript:alert(1)",
		"# TODO not yet", `a \# SKIP b`, `ends in a backslash \`,
		strings.Repeat("long ", 1_000), strings.Repeat("x", 5_000), "",
	}
}
