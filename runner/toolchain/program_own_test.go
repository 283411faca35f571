package toolchain

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestOwnProgramAndItsPaths(t *testing.T) {
	const cMain, goMain = "int main(void) { return run(); }", "package main\nfunc main() {}"
	for _, test := range []struct {
		files      map[string]string
		own, paths string
	}{
		{map[string]string{"leader.py": "import log", "log.py": "x = 1", "other.py": "x = 2"}, "leader.py", "leader.py log.py"},
		{map[string]string{"hw/src/main.py": "1", "hw/tests/check.py": "1"}, "hw/src/main.py", "hw/src/main.py"},
		{map[string]string{"solution.py": "1", "v1/leader.py": "1"}, "", ""},
		{map[string]string{"old/leader.py": "1"}, "", ""},
		{map[string]string{"main.c": cMain, "a.c": "int run(void) { return 1; }", "isr.c": "int run(void) { return 0; }", "isr.h": ""}, "main.c", "isr.c main.c"},
		{map[string]string{"Makefile": "isr: isr.c\n\tcc -o isr isr.c", "isr.c": cMain}, "Makefile", "."},
		{map[string]string{"go.mod": "module x", "isr.go": goMain}, "go.mod", "."},
	} {
		folder := t.TempDir()
		for name, text := range test.files {
			file := filepath.Join(folder, name)
			if os.MkdirAll(filepath.Dir(file), 0o755) != nil || os.WriteFile(file, []byte(text), 0o644) != nil {
				t.Fatalf("cannot write %s", file)
			}
		}
		programs := Programs(folder)
		var own Program
		var paths []string
		if at := slices.IndexFunc(programs, func(p Program) bool { return p.Own }); at >= 0 {
			own = programs[at]
			for _, path := range own.Paths(folder) {
				relative, _ := filepath.Rel(folder, path)
				paths = append(paths, filepath.ToSlash(relative))
			}
		}
		if own.Name != test.own || strings.Join(paths, " ") != test.paths {
			t.Errorf("%v: the own program is %q with %q; want %q with %q", test.files, own.Name, paths, test.own, test.paths)
		}
	}
}
