package toolchain_test

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

func riskLines(p toolchain.Prepared) (lines string) {
	for _, risk := range p.Risks {
		lines += risk.ID + " " + risk.Text + "\n"
	}
	return lines
}

type riskTest struct {
	name, slug, tool, entry string
	files                   files
	id, names               string // the only risk, and a substring of its text
}

// check prepares the folder both as a local check and as part of a class.
func (test riskTest) check(t *testing.T, r runner.Runner) {
	needs(t, test.tool)
	test.files[manifestName] = manifest(test.slug, test.entry)
	root := folder(t, test.files)
	for _, local := range []bool{true, false} {
		p, err := toolchain.Prepare(t.Context(), r, toolchain.Submission{Path: root}, toolchain.Options{Tools: tools, Local: local, CacheRoot: cacheRoot})
		if err != nil && !errors.As(err, new(*toolchain.CompileError)) {
			t.Fatal(err)
		}
		defer p.Close()
		var ids []string
		for _, risk := range p.Risks {
			ids = append(ids, risk.ID)
		}
		if !p.InCourse || !slices.Equal(ids, strings.Fields(test.id)) || !strings.Contains(riskLines(p), test.names) {
			t.Errorf("local %v: in course %v, risks %q; want %q with %q", local, p.InCourse, riskLines(p), test.id, test.names)
		}
	}
}

func TestOnlyWhatAProgramLoadsIsARisk(t *testing.T) {
	r := openRunner(t, runner.LevelAuto)
	python := func(name, main, id, names string) riskTest {
		return riskTest{name, "python", "python3", "main.py", files{"main.py": main, "old.py": "", "debug.log": ""}, id, names}
	}
	node := func(name, main, id, names string) riskTest {
		return riskTest{name, "javascript", "node", "main.js", files{"main.js": main, "old.js": "", "node_modules/least/index.js": ""}, id, names}
	}
	for _, test := range []riskTest{
		python("standard modules", "from __future__ import annotations\nimport os.path as p, sys\nfrom collections import (\n deque, abc)\n", "", ""),
		python("comments and strings", "'''\nimport old\n'''\n# see: import old\nprint('error: import failed', open('debug.log'))\n", "", ""),
		python("optional import", "try:\n    import ujson as json\nexcept ImportError:\n    import json\n", "", ""),
		python("module", "from old import x\n", "second-file", `"old.py"`),
		python("library", "import sys, numpy as np\n", "library", `"numpy"`),
		python("library and syntax error", "from sortedcontainers import SortedSet\n(\n", "library", `"sortedcontainers"`),
		node("built-in modules", "require('fs'); require('node:test') // require('least')\nArray.from([1]).join('/')\n", "", ""),
		node("package", "const least = require('least')\n", "library", `"least"`),
		node("scoped import", "import {\n a } from \"@some/thing/part\"\n", "library", `"@some/thing"`),
		node("file", "require('./old')\n", "second-file", `"old.js"`),
	} {
		t.Run(test.slug+" "+test.name, func(t *testing.T) { test.check(t, r) })
	}
}

func TestIntegrationTheCompilerDecidesWhetherAFileIsUsed(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	r := openRunner(t, runner.LevelAuto)
	const c, java = "int main(void) { return 0; }\n", "class Main { public static void main(String[] a) { %s } }"
	for _, test := range []riskTest{
		{"header", "c", "gcc", "main.c", files{"main.c": "#include \"isr.h\"\n" + c, "isr.h": ""}, "second-file", "isr.h"},
		{"disabled header", "c", "gcc", "main.c", files{"main.c": "#include <sys/types.h>\n#ifdef LOCAL\n#include \"isr.h\"\n#endif\n" + c, "isr.h": ""}, "", ""},
		{"class", "java", "javac", "Main.java", files{"Main.java": strings.Replace(java, "%s", "new Log();", 1), "Log.java": "class Log {}"}, "second-file", "Log.java"},
		{"unused class", "java", "javac", "Main.java", files{"Main.java": strings.Replace(java, "%s", `"Log".length();`, 1), "Log.java": "class Log {}"}, "", ""},
		{"inline module", "rust", "rustc", "main.rs", files{"main.rs": "mod log { pub fn f() {} }\nuse log::f;\nuse std::io;\nfn main() { f() }", "log.rs": ""}, "", ""},
		{"crate", "rust", "rustc", "main.rs", files{"main.rs": "use itertools::Itertools;\nfn main() {}"}, "library", "itertools"},
		{"module", "go", "go", "main.go", files{"main.go": "package main\nimport (\n\t_ \"os\"\n\t_ \"example.com/set\"\n)\nfunc main() {}\n"}, "library", "example.com/set"},
		{"types", "typescript", "tsx", "main.ts", files{"main.ts": "import { T } from './types'\nlet x: T = 1\n", "types.ts": "export type T = number\n"}, "", ""},
	} {
		t.Run(test.slug+" "+test.name, func(t *testing.T) { test.check(t, r) })
	}
}

func TestCheckingAFileOtherThanTheEntryPointIsARisk(t *testing.T) {
	needs(t, "python3")
	r := openRunner(t, runner.LevelAuto)
	root := folder(t, files{manifestName: manifest("python", "main.py"), "main.py": "", "solutions/10.py": "(\n"})
	for file, want := range map[string]string{"main.py": "", "solutions/10.py": "entry-point The course grades main.py, not 10.py.\n"} {
		p, _ := toolchain.Prepare(t.Context(), r, toolchain.Submission{Path: filepath.Join(root, file)}, toolchain.Options{Tools: tools, Local: true})
		defer p.Close()
		if got := riskLines(p); got != want || !p.InCourse {
			t.Errorf("%s: risks %q, want %q", file, got, want)
		}
	}
}
