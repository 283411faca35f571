package mistakes_test

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/reference"
	"isrgrade/reference/isr/mistakes"
)

var update = flag.Bool("update", false, "rewrite docs/exercises/mistakes.md from the catalogue")

func TestCatalogueDocumentIsUpToDate(t *testing.T) {
	path := filepath.Join("..", "..", "..", "docs", "exercises", "mistakes.md")
	want := catalogueAsMarkdown(t, examples(t))
	if *update {
		if err := os.WriteFile(path, want, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, want) {
		t.Errorf("docs/exercises/mistakes.md is out of date; run go test ./reference/isr/mistakes -update")
	}
}

const docsHead = `# The catalogue of mistakes

<!-- Written from reference/isr/mistakes by: go test ./reference/isr/mistakes -update -->

Each entry is one rule of the [first exercise](isr.md) gone wrong, under the id that the
grader uses for it.

In the traces, ` + "`>`" + ` is what a right program prints and ` + "`!`" + ` what one with this mistake
prints instead.

`

func catalogueAsMarkdown(t *testing.T, all []example) []byte {
	out, model := []byte(docsHead), mistakes.Model()
	out = append(out, "| a classic mistake | its id |\n|---|---|\n"...)
	for _, m := range model.Classic() {
		out = fmt.Appendf(out, "| %s | [%s](#%[2]s) |\n", m.CommonName, m.ID)
	}
	out = append(out, "\n| id | what is wrong | stage |\n|---|---|---|\n"...)
	for _, m := range model.Names() {
		out = fmt.Appendf(out, "| [%s](#%s) | %s | %s |\n", m.ID, m.ID, cell(m.Title), m.Stage)
	}
	topic := ""
	for _, m := range model.Names() {
		at := slices.IndexFunc(all, func(s example) bool { return s.id == m.ID })
		if at < 0 {
			t.Fatalf("%s has no example in testdata/shows", m.ID)
		}
		if m.Topic != topic {
			topic = m.Topic
			out = fmt.Appendf(out, "\n## %s\n", topic)
		}
		out = append(out, section(m, all[at])...)
	}
	return out
}

func section(m reference.Metadata, s example) []byte {
	out := fmt.Appendf(nil, "\n### %s\n\n*%s*\n", m.ID, m.Title)
	for _, part := range []struct{ name, text string }{
		{"What the program does", m.Does},
		{"Why it is tempting", m.Tempting},
		{"What is right", m.LessonSays},
		{"How it shows", m.Shows},
	} {
		out = fmt.Appendf(out, "\n**%s.** %s\n", part.name, part.text)
	}
	out = fmt.Appendf(out, "\n```\n%s```\n", s.text)
	return fmt.Appendf(out, "\n**Hint.** %s\n", m.Hint)
}

func cell(text string) string { return strings.ReplaceAll(text, "|", `\|`) }
