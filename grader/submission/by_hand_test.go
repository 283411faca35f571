package submission

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/runner/toolchain"
)

func TestTheCommandsOfAHandedInProgramNameNoPathOfThisMachine(t *testing.T) {
	folder := t.TempDir()
	file, java := filepath.Join(folder, "a.c"), filepath.Join(folder, "a.java")
	if err := errors.Join(os.WriteFile(file, nil, 0o644), os.WriteFile(java, nil, 0o644)); err != nil {
		t.Fatal(err)
	}
	words := func(command string) []string {
		all := strings.Fields(command)
		paths := strings.NewReplacer("DIR", folder, "PARENT", filepath.Dir(folder))
		for i := range all {
			all[i] = filepath.ToSlash(paths.Replace(all[i]))
		}
		return all
	}
	for _, row := range []struct{ program, build, run, want string }{
		{file, "cc -o DIR/a DIR/a.c -IDIR/include", "DIR/a", "cc -o a a.c -I./include; ./a"},
		{file, "", "python3 DIR/-a.py", "; python3 ./-a.py"},
		{folder, "javac -d DIR DIR/src/A.java", "java -cp DIR A", "javac -d . src/A.java; java -cp . A"},
		{folder, "", "go -C DIR run ./cmd", "; go -C . run ./cmd"},
		{file, "cc -IPARENT/include DIR/a.c", "DIR/a", ""},
		{file, "", "", ""},
		{java, "", "", "; java a.java"},
	} {
		got := ""
		commands := toolchain.ShellCommands{Build: words(row.build), Run: words(row.run)}
		if relative := inProgramFolder(toolchain.Prepared{ByHand: commands}, row.program); relative != nil {
			got = strings.Join(relative.Build, " ") + "; " + strings.Join(relative.Run, " ")
		}
		if got != row.want {
			t.Errorf("%q and %q become %q, want %q", row.build, row.run, got, row.want)
		}
	}
}
