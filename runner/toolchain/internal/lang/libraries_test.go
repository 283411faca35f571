package lang

import (
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

func TestAcceptedProgramsUseNoLibrary(t *testing.T) {
	files, _ := filepath.Glob("../../../../submissions/*/accepted/*.*")
	if len(files) == 0 {
		t.Fatal("found no programs")
	}
	for _, file := range files {
		l := OfSource(file)
		if names := l.Libraries(l.WithoutComments(fileinfo.TextOf(file))); len(names) > 0 {
			t.Errorf("%s uses %q", file, names)
		}
	}
}

func TestSystemHeadersAndQuotedImportsAreNoLibraries(t *testing.T) {
	for _, test := range []struct{ language, source, want string }{
		{"C", "#include <asm/unistd.h>\n#include <gnu/libc-version.h>\n", ""},
		{"C++", "#include <parallel/algorithm>\n#include <boost/any.hpp>\n", "boost"},
		{"JavaScript", "const help = `see http://a.example\nimport a from 'quoted'\n`\nrequire('real')\n", "real"},
		{"JavaScript", "const url = `http://a.example`\nrequire('real')\nconst text = `it's`\n", "real"},
		{"JavaScript", "log(\"try require('quoted')\", '`')\nimport a from 'real'\nlog('`')\n", "real"},
		{"TypeScript", "const help = `\\`\nimport \"quoted\"`\n", ""},
		{"Go", "import \"a.example/real\"\nconst help = `\nimport \"a.example/quoted\"\n`\n", "a.example/real"},
		{"Rust", "const Q: char = '\"';\nuse real::A;\nconst HELP: &str = \"then\nuse quoted::B;\";\n", "real"},
	} {
		l := Named(test.language)
		if got := strings.Join(l.Libraries(l.WithoutComments(test.source)), " "); got != test.want {
			t.Errorf("%s: %q uses %q, want %q", test.language, test.source, got, test.want)
		}
	}
}
