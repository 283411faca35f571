package toolchain

import (
	"fmt"
	"os"
	"path/filepath"
)

// HasScript reports whether the program is in Python, and its pyproject.toml names a function of its main file as the
// project's script. The file runs as it is, unless [Compiled.TryScript] adds a call of that function.
func (c Compiled) HasScript() bool {
	return c.build != nil && c.build.recipe.Language.ScriptFunction != ""
}

// TryScript appends a call of the project's script to the copy of the main file, whose lines keep their numbers. It
// then calls helps, and removes the call again if that reports false. It requires [Compiled.HasScript].
func (c Compiled) TryScript(helps func() bool) error {
	r := &c.build.recipe
	main := filepath.Join(c.build.dir.ProgramDir, r.Sources[0])
	plain, err := os.ReadFile(main)
	if err != nil {
		return err
	}
	if err := os.WriteFile(main, withCall(plain, r.Language.ScriptFunction), 0o644); err != nil {
		return err
	}
	if !helps() {
		return os.WriteFile(main, plain, 0o644)
	}
	c.build.callsScript = true
	return nil
}

// withCall appends the call of a function to a Python source, which may lack its last line end.
func withCall(source []byte, function string) []byte {
	return fmt.Appendf(nil, "%s\nif __name__ == '__main__':\n    raise SystemExit(%s())\n", source, function)
}
