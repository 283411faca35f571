package lang

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestWhichTextOfASourceIsSearchedForItsImports(t *testing.T) {
	for _, test := range []struct {
		situation, file, source string
		want                    bool
	}{
		{"a string that names a file", "a.py", `open("log.txt")`, true},
		{"a comment of one word", "a.py", "#log.txt", false},
		{"a shell script counts its arguments", "a.sh", "test $# = 0 && sh log.sh", true},
		{"a file in an unknown language", "a.xyz", `run "my log"`, true},
	} {
		if got := OfSource(test.file).Code(test.source); strings.Contains(got, "log") != test.want {
			t.Errorf("%s: got %q", test.situation, got)
		}
	}
}

func TestTheCodeOfAProgramIncludesItsHeaders(t *testing.T) {
	root := treeOf(t, map[string]string{"main.cpp": "int a;", "log.h": "int leo;", "notes.txt": "prose"}, "")
	if got := Named("C++").CodeBelow(root); !strings.Contains(got, "leo") || strings.Contains(got, "prose") {
		t.Errorf("got %q", got)
	}
}

func TestOneOfSeveralNamesIsTheMainOneOnlyIfItIsUsual(t *testing.T) {
	for names, want := range map[string]bool{"a": true, "a main": true, "a b": false} {
		if MoveMainFirst(strings.Fields(names), filepath.Base) != want {
			t.Errorf("%q has a main program: %t", names, !want)
		}
	}
}

func TestOnlyAnInlineModuleOfRustHasAFolderOfSubmodules(t *testing.T) {
	root := treeOf(t, nil, "log/mark.rs log/inner/mark.rs")
	for source, want := range map[string]bool{
		"mod log { mod mark; }": true, "use log;": false, "use log::inner::{Mark};": false,
	} {
		var got []string
		moduleImports(filepath.Join(root, "main.rs"), source, func(dir string, names ...string) {
			if strings.HasPrefix(dir, filepath.Join(root, "log")) {
				got = append(got, names...)
			}
		})
		if (got != nil) != want {
			t.Errorf("%q loads %q", source, got)
		}
	}
}

func TestASourceOfCSharpInUTF16HasNoStatementsThatCanBeSeen(t *testing.T) {
	if hasTopLevelStatements("\xff\xfec\x00l\x00a\x00s\x00s\x00") {
		t.Error("a class is taken for a main program")
	}
}
