package recipe

import (
	"cmp"
	"path/filepath"
	"strings"

	"github.com/BurntSushi/toml"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/workspace"
)

// A Crate is a library of Rust that is compiled before the program that uses it.
type Crate struct {
	Name   string
	Source string // relative to workspace.Dir.ProgramDir
}

// WithCargoLibrary lets rustc build a main file that uses the library of its own Cargo package, which is usually
// src/lib.rs. It moves the build to the package's folder. It changes nothing if there is no such library.
func (r Recipe) WithCargoLibrary(w *workspace.Dir) Recipe {
	folder, found := fileinfo.FindUpward(w.ProgramDir, "Cargo.toml")
	if r.Language.Name != "Rust" || !found || !osfile.Within(folder, w.Src) {
		return r
	}
	var manifest struct {
		Package struct{ Name string }
		Lib     struct{ Name, Path string }
	}
	_, err := toml.Decode(fileinfo.TextOf(filepath.Join(folder, "Cargo.toml")), &manifest)
	library := Crate{
		Name:   strings.ReplaceAll(cmp.Or(manifest.Lib.Name, manifest.Package.Name), "-", "_"),
		Source: cmp.Or(manifest.Lib.Path, "src/lib.rs"),
	}
	isValid := err == nil && targetName.MatchString(library.Name) && filepath.IsLocal(library.Source)
	if !isValid || !fileinfo.IsFile(filepath.Join(folder, library.Source)) {
		return r
	}
	r.Sources = []string{fileinfo.Relative(folder, r.SourcePaths(*w)[0])}
	r.Library, w.ProgramDir = library, folder
	return r
}
