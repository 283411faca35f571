//go:build linux

package toolchain_test

import (
	"path/filepath"
	"testing"

	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// The stand-in for a compiler writes a program that prints the wrapper's flag, and a file of the installation, as a
// real program loads the compiler's libraries. It also tries to read a file next to the installation.
const wrappedCompiler = `
flag=$1
while [ "$1" != -o ]; do shift; done
printf '#!/bin/sh\necho %s; cat ROOT/real/lib/runtime ROOT/hidden.trace; true\n' "$flag" >"$2"
chmod +x "$2"
`

func TestACompilerBehindAWrapperScriptCanReadItsInstallation(t *testing.T) {
	for _, test := range []struct{ name, source, verbose string }{
		{"gcc", "main.c", "COLLECT_GCC=ROOT/real/bin/compiler"},
		{"g++", "main.cpp", "COLLECT_GCC=ROOT/real/bin/compiler"},
		{"clang", "main.c", "InstalledDir: ROOT/real/bin"},
	} {
		t.Run(test.name, func(t *testing.T) {
			verbose := "#!/bin/sh\n[ \"$2\" = -v ] && { printf 'Target: x\\n" + test.verbose + "\\n' >&2; exit; }"
			root := installTools(t, files{
				"wrappers/" + test.name: "#!/bin/sh\nexec ROOT/real/bin/compiler --sysroot=/ \"$@\"\n",
				"real/bin/compiler":     verbose + wrappedCompiler,
				"real/lib/runtime":      "library\n",
				"hidden.trace":          "secret\n",
			})
			t.Setenv("PATH", filepath.Join(root, "wrappers"))
			program := toolchain.Submission{Path: folder(t, files{test.source: "int main() {}\n"})}
			for _, level := range []runner.Level{runner.LevelFull, runner.LevelRestricted} {
				if got, want := prepareAndRun(t, openRunner(t, level), program, false), "--sysroot=/\nlibrary\n"; got != want {
					t.Errorf("at %v printed %q, want %q", level, got, want)
				}
			}
		})
	}
}
