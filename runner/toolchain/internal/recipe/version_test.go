package recipe

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/workspace"
)

func TestOneVersionIsKeptAndTheOthersAreListed(t *testing.T) {
	const (
		c      = "#include <stdio.h>\nint main(void) { return 0; }\n"
		oldC   = "int\nmain(argc, argv)\nint argc; char **argv;\n{ return 0; }\n"
		partC  = "/*\nint main(void) {}\n*/\nint main(void);\nint twice(int n) { return 2 * n; }\n#ifdef TEST\nint main(void) { return twice(1); }\n#endif\n"
		goMain = "package main\n\nfunc main() {}\n"
	)
	for _, test := range []struct {
		why            string
		files          map[string]string
		sources, extra []string // the expected Sources and Unused
	}{
		{"a browser's copy", map[string]string{"leader.py": "", "leader (1).py": ""}, []string{"leader.py"}, []string{"leader (1).py"}},
		{"a copy of a file with any name", map[string]string{"ada.py": "", "ada(2).py": ""}, []string{"ada.py"}, []string{"ada(2).py"}},
		{"a later version", map[string]string{"leader.py": "x = 1", "leader_final.py": ""}, []string{"leader.py"}, []string{"leader_final.py"}},
		{"two main files", map[string]string{"main.py": "leader = 1  # from leader to follower\n", "leader.py": ""}, []string{"main.py"}, []string{"leader.py"}},
		{"an imported module is not a version", map[string]string{"main.py": "import sys\nfrom leader import Log\n", "leader.py": "import log", "log.py": ""}, []string{"main.py"}, nil},
		{"a module of JavaScript", map[string]string{"main.js": "const { Log } = require('./log.js')\n", "log.js": ""}, []string{"main.js"}, nil},
		{"nor is the mark of a package", map[string]string{"main.py": "", "__init__.py": ""}, []string{"main.py"}, nil},
		{"a test is not a version", map[string]string{"leader.py": "", "test_leader.py": ""}, []string{"leader.py"}, nil},
		{"two programs in C", map[string]string{"leader.c": c, "leader_old.c": oldC}, []string{"leader.c"}, []string{"leader_old.c"}},
		{"copies of a project in C", map[string]string{"a.c": partC, "a (1).c": partC, "main.c": c, "main (1).c": c}, []string{"main.c", "a.c"}, []string{"a (1).c", "main (1).c"}},
		{"a project in C", map[string]string{"a.c": partC, "main.c": c}, []string{"a.c", "main.c"}, nil},
		{"two programs in C++", map[string]string{"leader.cpp": c, "try.cpp": "auto main() -> int\n{\n}\n"}, []string{"leader.cpp"}, []string{"try.cpp"}},
		{"two programs in Go", map[string]string{"leader.go": goMain, "leader2.go": goMain, "log.go": "package main\n"}, []string{"leader.go", "log.go"}, []string{"leader2.go"}},
		{"main in an included file", map[string]string{"leader.c": `#include "body.h"`, "body.h": c, "try.c": c}, []string{"leader.c"}, []string{"try.c"}},
		{"ambiguous", map[string]string{"try1.c": c, "try2.c": c}, nil, nil},
	} {
		folder := t.TempDir()
		for name, text := range test.files {
			if err := os.WriteFile(filepath.Join(folder, name), []byte(text+"\n"), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		r, err := Recognize(&workspace.Dir{Src: folder, ProgramDir: folder}, "it")
		var usage *failure.UsageError
		if test.sources == nil && (!errors.As(err, &usage) || !strings.Contains(usage.What, "main function")) {
			t.Errorf("%s: the error is %v; want a *UsageError about the main function", test.why, err)
		}
		if !slices.Equal(r.Sources, test.sources) || !slices.Equal(r.UnusedSources, test.extra) {
			t.Errorf("%s: got sources %q and unused %q (%v); want %q and %q", test.why, r.Sources, r.UnusedSources, err, test.sources, test.extra)
		}
	}
}
