package wording

import (
	"testing"

	"isrgrade/internal/suggest"
)

// The expected values follow PowerShell's about_Quoting_Rules.
func TestPowerShellWord(t *testing.T) {
	for word, want := range map[string]string{
		`.\src\leader.py`: `.\src\leader.py`,
		"-O2":             "-O2",
		"":                "''",
		"my file.py":      "'my file.py'",
		"a,b":             "'a,b'",
		"@args":           "'@args'",
		"$(calc).py":      "'$(calc).py'",
		"-x.c":            "'-x.c'",
		"it's":            "'it''s'",
		"it’s;calc":       "'it’’s;calc'",
	} {
		if got := suggest.PowerShellWord(word); got != want {
			t.Errorf("suggest.PowerShellWord(%q) = %s; want %s", word, got, want)
		}
	}
}

func TestPowerShellPasteBuildsAndThenPipes(t *testing.T) {
	got := powerShellPaste([]string{"gcc", "-o", "a b", "a b.c"}, []string{"./a b"}, []string{"LEADER b1", "STATUS"})
	if want := `gcc -o 'a b' 'a b.c'; if ($?) { 'LEADER b1','STATUS' | & './a b' }`; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
