package lang

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// placeholderPattern matches a {placeholder} in a command.
var placeholderPattern = regexp.MustCompile(`\{[^}]*\}`)

func TestEveryRowOfTheTableIsComplete(t *testing.T) {
	general := []string{"{main}", "{sources}", "{folder}", "{out}", "{program}", "{product}", "{cache}", "{standard}"}
	seen := map[string]string{}
	for _, l := range All() {
		if l.Run == "" || l.Sample == "" || len(l.Extensions) == 0 || len(l.Needs) == 0 {
			t.Errorf("%s lacks a required field", l.Name)
		}
		known := slices.Clone(general)
		if l.Configure != nil {
			known = append(known, "{csc}")
		}
		for _, n := range l.Needs {
			known = append(known, "{"+n.Role+"}")
			if len(n.Candidates) == 0 || n.Install == "" || len(n.Version) == 0 {
				t.Errorf("%s: the tool %q lacks a candidate, what to install, or how to ask its version", l.Name, n.Role)
			}
		}
		for _, used := range placeholderPattern.FindAllString(l.Build+" "+l.Run+" "+strings.Join(l.BuildEnv, " "), -1) {
			if !slices.Contains(known, used) {
				t.Errorf("%s uses %s, which nothing replaces", l.Name, used)
			}
		}
		for _, extension := range l.Extensions {
			if other, taken := seen[extension]; taken {
				t.Errorf("%s and %s both claim %s", l.Name, other, extension)
			}
			seen[extension] = l.Name
		}
	}
	const documented = ".py .js .mjs .cjs .rb .go .java .c .cpp .cc .cxx .rs .kt .ts .mts .cts .cs .php .pl .lua .sh"
	for extension := range strings.FieldsSeq(documented) {
		if seen[extension] == "" {
			t.Errorf("no language claims %s", extension)
		}
	}
}

func TestInterpreterOfALanguageIsKnownWithAnyVersion(t *testing.T) {
	for name, want := range map[string]string{
		"python3": "Python", "python": "Python", "python3.12": "Python", "node": "JavaScript", "nodejs": "JavaScript",
		"ruby3.1": "Ruby", "sh": "", "java": "", "": "", "3": "",
	} {
		if l, _ := InterpretedBy(name); l.Name != want {
			t.Errorf("InterpretedBy(%q) = %q, want %q", name, l.Name, want)
		}
	}
}
