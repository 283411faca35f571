package lang

import (
	"path/filepath"
	"regexp"
	"strings"
	"sync"

	"isrgrade/runner/toolchain/internal/fileinfo"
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

func goModuleFiles(root string) []string {
	return fileinfo.FilesBelow(root, fileinfo.Recursive, func(name string) bool {
		return strings.HasSuffix(name, ".go") || name == "go.mod" || name == "go.sum" || name == "modules.txt"
	})
}

// importsOwnModule reports whether a Go file uses a package of the module in folder.
func importsOwnModule(folder, file string) bool {
	return len(ModulePackages(folder, fileinfo.TextOf(filepath.Join(folder, file)))) > 0
}

// ModulePackages returns the import paths in Go code that belong to the module in folder.
func ModulePackages(folder, code string) []string {
	module := firstGroups(`(?m)^module\s+(\S+)`, fileinfo.TextOf(filepath.Join(folder, "go.mod")))
	if len(module) == 0 {
		return nil
	}
	return firstGroups(`"(`+regexp.QuoteMeta(strings.ToValidUTF8(module[0], ""))+`/[^"\n]*)"`, code)
}
