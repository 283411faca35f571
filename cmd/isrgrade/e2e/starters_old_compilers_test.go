package e2e

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/internal/testing/tier"
)

// Ubuntu 22.04, Gradescope's default image, has JDK 11 and Go 1.18.

func TestIntegrationJavaStartersCompileForJDK11(t *testing.T) {
	tier.Integration(t)
	needTools(t, "Leader.java")
	for _, track := range tracks.IDs() {
		if out, err := exec.Command("javac", "-J-XX:TieredStopAtLevel=1", "--release", "11", savedStarter(t, track, "java")).CombinedOutput(); err != nil {
			t.Errorf("%s: %v\n%s", track, err, out)
		}
	}
}

func TestIntegrationGoStartersNeedOnlyGo118(t *testing.T) {
	tier.Integration(t)
	oldPackages := []string{"bufio", "fmt", "log", "os", "sort", "strconv", "strings"}
	// The default importer needs GOROOT, which a build with -trimpath does not know.
	lookup := func(path string) (io.ReadCloser, error) {
		file, err := exec.Command("go", "list", "-export", "-f", "{{.Export}}", path).Output()
		if err != nil {
			return nil, err
		}
		return os.Open(strings.TrimSpace(string(file)))
	}
	config := types.Config{GoVersion: "go1.18", Importer: importer.ForCompiler(token.NewFileSet(), "gc", lookup)}
	for _, track := range tracks.IDs() {
		positions := token.NewFileSet()
		file, err := parser.ParseFile(positions, savedStarter(t, track, "go"), nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		checked, err := config.Check("main", positions, []*ast.File{file}, nil)
		if err != nil {
			t.Fatalf("%s: %v", track, err)
		}
		for _, imported := range checked.Imports() {
			if !slices.Contains(oldPackages, imported.Path()) {
				t.Errorf("%s imports %s; add it to the list if Go 1.18 has it", track, imported.Path())
			}
		}
	}
}
