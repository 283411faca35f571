package programs

import (
	"slices"
	"strings"
	"testing"
)

func TestACopyIsGeneratedOnlyWhileItsSourceIsThere(t *testing.T) {
	for files, want := range map[string]bool{ // the first file is the one in question
		"build/lib/leader/__main__.py src/leader/__main__.py": true,
		"hw/build/lib.linux-x86_64-3.11/isr.py hw/isr.py":     true,
		"build/lib/leader/__main__.py other/__main__.py":      false,
		"build/lib/isr.py":                        false,
		"out/main.py main.py":                     false,
		"dist/index.js src/index.ts":              true,
		"src/index.js src/index.ts":               false,
		"src/index.js src/index.ts tsconfig.json": true,
		"dist/index.js src/other.ts":              false,
		"js/main.js ts/main.ts":                   false,
		"lib/index.js src/index.ts":               true,
		"dist/index.js tests/index.ts":            false,
		"js/main.js ts/main.ts tsconfig.json":     false,
		"dist/index.js src/index.py":              false,
		"dist/index.py src/index.ts":              false,
		"build/lib/isr.py build/lib2/isr.py":      false,
		"tempCodeRunnerFile.py leader.py":         true,
		"tempCodeRunnerFile.py leader.c a/b.py":   false,
	} {
		if names := strings.Fields(files); isGenerated(names[0], names, slices.Contains(names, "tsconfig.json")) != want {
			t.Errorf("the first of %s is generated: %t", files, !want)
		}
	}
}
