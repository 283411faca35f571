package lang

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/workspace"
)

// GoBuildEnv returns an environment that keeps the go command from using the network or the user's own
// settings. The build replaces {cache} and {out} with its folders.
func GoBuildEnv() []string {
	return []string{
		"CGO_ENABLED=0", "GOCACHE={cache}", "GOPATH={out}/gopath", "GOENV=off", "GOWORK=off",
		"GOPROXY=off", "GOSUMDB=off", "GOTOOLCHAIN=local", "GOTELEMETRY=off",
		// Leave out the DWARF debug information, which Go does not need for stack traces. These flags are in the
		// environment so that a Makefile's go command has them too; with other flags, it would miss the shared cache.
		"GOFLAGS=-trimpath -buildvcs=false -gcflags=all=-dwarf=false -ldflags=-w",
	}
}

// validGoFileName matches the file names that the go command accepts. Like other large patterns, it is
// compiled on first use. isrgrade starts itself again for every sandbox, so work done during
// initialization would be repeated each time.
var validGoFileName = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^[\p{L}\p{N}][\p{L}\p{N} ._-]*$`) })

// goFileName returns a name for the file that the go command accepts.
func goFileName(name string, _ []byte) string {
	if validGoFileName().MatchString(name) && !strings.HasSuffix(name, "_test.go") {
		return name
	}
	return "main.go"
}

// goModuleFiles lists the files of the module in root and, if it is in a workspace, those of the workspace.
func goModuleFiles(root string) []string {
	isPart := func(name string) bool {
		manifests := []string{"go.mod", "go.sum", "go.work", "go.work.sum", "modules.txt"}
		return strings.HasSuffix(name, ".go") || slices.Contains(manifests, name)
	}
	files := fileinfo.FilesBelow(root, fileinfo.Recursive, isPart)
	folder, found := fileinfo.FindUpward(root, "go.work")
	if !found || fileinfo.IsTooBroadToExpose(folder) {
		return files
	}
	files = append(files, filepath.Join(folder, "go.work"))
	for _, used := range firstGroups(usedModule, fileinfo.TextOf(filepath.Join(folder, "go.work"))) {
		if module := filepath.Join(folder, used); fileinfo.IsFile(filepath.Join(module, "go.mod")) {
			files = append(files, fileinfo.FilesBelow(module, fileinfo.Recursive, isPart)...)
		}
	}
	return files
}

// usedModule captures a folder in go.work, after the word use or on a line of its own.
const usedModule = `(?m)^\s*(?:use[\s(]+)?"?([\p{L}\p{N}_./\\-]+)"?[\s)]*(?://.*)?$`

// GoWorkspace returns the folder of the copy whose go.work applies to the program.
func GoWorkspace(w workspace.Dir) (string, bool) {
	folder, found := fileinfo.FindUpward(w.ProgramDir, "go.work")
	return folder, found && osfile.Within(folder, w.Src)
}

// inWorkspace makes the go command use the submission's go.work. If that fails, as when it lists a module that was not
// handed in, the program's module is built alone.
func inWorkspace(l Language, w *workspace.Dir, _, _ string) (Language, error) {
	if _, found := GoWorkspace(*w); !found || slices.Contains(l.BuildEnv, "GO111MODULE=off") {
		return l, nil
	}
	alone := l
	// The go command then finds go.work by itself, also in a copy of the build folder.
	l.BuildEnv = slices.DeleteFunc(slices.Clone(l.BuildEnv), func(s string) bool { return s == "GOWORK=off" })
	l.LenientForm = func(Language) Language { return alone }
	return l, nil
}

// importsOwnModule reports whether a Go file uses a package of the module in folder.
func importsOwnModule(folder, file string) bool {
	return len(ModulePackages(folder, fileinfo.TextOf(filepath.Join(folder, file)))) > 0
}

// ModulePackages returns the import paths in Go code that belong to the module in folder.
func ModulePackages(folder, code string) []string {
	module := ModulePath(folder)
	if module == "" {
		return nil
	}
	return firstGroups(`"(`+regexp.QuoteMeta(module)+`/[^"\n]*)"`, code)
}

// ModulePath returns the path of the Go module in folder, or "".
func ModulePath(folder string) string {
	module := firstGroups(`(?m)^module\s+(\S+)`, fileinfo.TextOf(filepath.Join(folder, "go.mod")))
	if len(module) == 0 {
		return ""
	}
	return strings.ToValidUTF8(module[0], "")
}
