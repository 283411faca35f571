package sourceedit

import (
	"context"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// selectEdit does what the switches of a schema do at run time, and returns the code without white space.
func selectEdit(schema string, number int) string {
	begin := regexp.MustCompile(`if \(N < (\d+) \|\| N > (\d+)\) \{\n`)
	for {
		all := begin.FindAllStringSubmatchIndex(schema, -1)
		if all == nil {
			return strings.Join(strings.Fields(schema), "")
		}
		at := all[len(all)-1] // the last switch contains no other
		first, _ := strconv.Atoi(schema[at[2]:at[3]])
		last, _ := strconv.Atoi(schema[at[4]:at[5]])
		branches := strings.SplitN(schema[at[1]:], "\n}", last-first+3)
		chosen := branches[0]
		if first <= number && number <= last {
			_, chosen, _ = strings.Cut(branches[1+number-first], "{")
		}
		schema = schema[:at[0]] + chosen + branches[len(branches)-1]
	}
}

func sharableEdits(syntax *Syntax, file File) (edits []Edit) {
	for _, rule := range syntax.AllRules() {
		for e := range file.Edits(context.Background(), rule) {
			if _, ok := file.SchemaCost(e); ok {
				edits = append(edits, e)
			}
		}
	}
	return edits
}

func TestEachNumberOfASchemaSelectsExactlyItsEdit(t *testing.T) {
	for language, name := range map[string]string{"C": "leader.c", "C++": "leader.cpp", "Go": "leader.go", "Java": "Leader.java", "Rust": "leader.rs"} {
		data, err := os.ReadFile("../../../submissions/isr/accepted/" + name)
		if err != nil {
			t.Fatal(err)
		}
		// Only the braces of a switch are then at the start of a line.
		source := strings.ReplaceAll(regexp.MustCompile(`//.*`).ReplaceAllString(string(data), ""), "\n", "\n ") + "\n"
		syntax := syntaxes()[language]
		syntax.Switch = Switch{Number: "N"}
		file := syntax.Parse(source)
		all := sharableEdits(syntax, file)
		rapid.Check(t, func(r *rapid.T) {
			edits := rapid.SliceOfN(rapid.SampledFrom(all), 1, 30).Draw(r, "edits")
			schema, e := file.Schema(edits, 1), edits[0]
			if selectEdit(schema.Text, 0) != selectEdit(source, 0) || selectEdit(schema.Text, schema.Numbers[0]) != selectEdit(source[:e.From]+e.Text+source[e.To:], 0) {
				r.Fatalf("%s: the number %d is not for %+v:\n%s", name, schema.Numbers[0], e, schema.Text)
			}
		})
	}
}

func checkEditsOfAnyText(t rapid.TB, syntax *Syntax, source string) {
	source += "\n"
	file := syntax.Parse(source)
	var shared []Edit
	for _, rule := range append(statementRules(), missingZero(RankLastResort)) {
		for e := range file.Edits(context.Background(), rule) {
			if e.From < 0 || e.From > e.To || e.To > len(source) || e.Line < 1 || e.Line > strings.Count(source, "\n") {
				t.Fatalf("%+v is outside of %q", e, source)
			}
			if _, ok := file.SchemaCost(e); ok {
				shared = append(shared, e)
			}
		}
	}
	if numbers := file.Schema(shared, 1).Numbers; slices.Contains(numbers, 0) {
		t.Fatalf("the schema of %q lacks an edit: %v", source, numbers)
	}
}

func TestEditsStayInsideAnyText(t *testing.T) {
	tokens := rapid.SampledFrom([]string{"{", "}", "(", ")", "[", ";", "\n", "\r\n", " ", "if (a) ", "else ", "for ", "case 1: ", "do ", "f() {", "hw", " = ", "leo < ", "int x", ".", `"`, "//", "é", "return", "a++;"})
	rapid.Check(t, func(r *rapid.T) {
		syntax := syntaxes()[rapid.SampledFrom([]string{"C", "Go", "JavaScript", "Rust"}).Draw(r, "language")]
		checkEditsOfAnyText(r, syntax, "f() {"+strings.Join(rapid.SliceOfN(tokens, 10, 60).Draw(r, "tokens"), ""))
	})
}

func FuzzStatementEdits(f *testing.F) {
	f.Add("f() { if (a < b) { a = b; g(); } else h(); int x = a; }")
	f.Fuzz(func(t *testing.T, source string) {
		checkEditsOfAnyText(t, C(), source)
		checkEditsOfAnyText(t, JavaScript(), source)
	})
}
