package locate

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/typicaledits"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner/source/sourceedit"
)

// savedForms returns a source that is indented with spaces in the forms that other editors may give it. Listing the edits
// of a whole program is slow, so each form combines several changes.
func savedForms(source string) map[string]string {
	random := rand.New(rand.NewPCG(1, 0))
	withEndings := func(text string, endings ...string) string {
		return regexp.MustCompile(`\n`).ReplaceAllStringFunc(text, func(string) string { return endings[random.IntN(len(endings))] })
	}
	step := regexp.MustCompile(`[{:]\n(  +)`).FindStringSubmatch(source)[1]
	tabs := strings.ReplaceAll(source, step, "\t")
	return map[string]string{
		"CRLF, a byte order mark and no final newline": "\ufeff" + withEndings(strings.TrimSpace(source), "\r\n"),
		"trailing blanks and mixed line endings":       withEndings(source, " \n", "\t\n", "   \r\n"),
		"tabs":                                         strings.NewReplacer(" = ", "\t=\t", ", ", ",\t", "if ", "if\t").Replace(tabs),
	}
}

// checkSavedForms requires that list returns the same for each saved form of a source.
func checkSavedForms(t *testing.T, source string, list func(source string) []string) {
	want := list(source)
	if len(want) < 100 {
		t.Fatalf("only %d edits", len(want))
	}
	for name, saved := range savedForms(source) {
		got, at := list(saved), 0
		if slices.Equal(got, want) {
			continue
		}
		for at < min(len(got), len(want))-1 && got[at] == want[at] {
			at++
		}
		t.Errorf("with %s, edit %d of %d is %.300q; want %.300q of %d", name, at, len(got), got[at], want[at], len(want))
	}
}

// readWithSpaces returns a right program, indented with spaces.
func readWithSpaces(t *testing.T, name string) string {
	data, err := os.ReadFile("../../../../submissions/isr/accepted/bases/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(data), "\t", "    ")
}

func TestIntegrationTheWayAFileWasSavedChangesNoEdit(t *testing.T) {
	tier.Integration(t)
	for name, syntax := range map[string]*sourceedit.Syntax{
		"structs.c": sourceedit.C(), "classes.cpp": sourceedit.CXX(), "structs.go": sourceedit.Go(),
		"classes.java": sourceedit.Java(), "classes.js": sourceedit.JavaScript(), "structs.rs": sourceedit.Rust(),
	} {
		t.Run(name, func(t *testing.T) {
			syntax, source := typicaledits.AddTo(*syntax), readWithSpaces(t, name)
			if syntax.EndsAtNewline {
				source = strings.ReplaceAll(source, ";\n", "\n")
			}
			checkSavedForms(t, source, func(saved string) (edits []string) {
				text := syntax.Normalize(saved)
				s := textSource{syntax: syntax, files: sources{name: text}, parsed: []textFile{{name, syntax.Parse(text)}}}
				s.listEdits(t.Context())
				for _, e := range s.edits {
					start, end := s.files.wholeLines(e.edit)
					edited := strings.Join(strings.Fields(text[start:e.From]+e.Text+text[e.To:end]), "")
					edits = append(edits, fmt.Sprintln(e.Line, e.rank, e.Note, edited))
				}
				return edits
			})
		})
	}
}

// listPythonEdits prints the text that the driver edits, and then its edits. A change of indentation is described by
// its effect on the syntax tree, and left out if it has none.
const listPythonEdits = `
import ast, sys, zlib
from locate_edits import Editor, apply, unix_text
source = unix_text(sys.stdin.buffer.read())
print(source.hex())
def nesting(text):
    nodes = ast.walk(ast.parse(text))
    return b",".join(b"%d-%d" % (n.lineno, n.end_lineno) for n in nodes if isinstance(n, ast.stmt))
unchanged = nesting(source)
for edits in Editor("a", {"a": source}, set(range(1000))).rounds():
    for e in edits:
        try:
            edited = nesting(apply(source, [e])) if e.change == "indent" else apply(source, [e])
        except SyntaxError:
            continue
        if edited != unchanged:
            print(e.line, e.change, e.note, zlib.crc32(b"".join(edited.split())))
`

func TestIntegrationTheWayAFileWasSavedChangesNoEditInPython(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed")
	}
	// The first line has code, which a byte order mark would shift. The last is far from the start of its blocks.
	extra := "first = a['k'] < 2\nif first == 'x':\n    if a:\n" + strings.Repeat("\n", 30) + "        a = 1\n        a = 2\n"
	checkSavedForms(t, extra+readWithSpaces(t, "classes.py"), func(saved string) []string {
		python := exec.Command("python3", "-B", "-c", listPythonEdits)
		python.Dir, python.Stdin = "python", strings.NewReader(saved)
		output, err := python.CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %s", err, output)
		}
		lines := strings.Split(string(output), "\n")
		if strings.TrimSpace(lines[0]) != fmt.Sprintf("%x", sourceedit.UnixText(saved)) {
			t.Errorf("the driver and the grader read different texts from %q", saved)
		}
		return lines[1:]
	})
}
