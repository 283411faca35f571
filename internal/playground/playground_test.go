package playground

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"isrgrade"
)

func TestEveryFileOfThePlaygroundIsEmbedded(t *testing.T) {
	const format = `{{if and .Module .Module.Main}}` +
		`{{range .GoFiles}}{{$.ImportPath}}/{{.}} {{end}}{{range .EmbedFiles}}{{$.ImportPath}}/{{.}} {{end}}{{end}}`
	list := exec.Command("go", "list", "-deps", "-f", format, "isrgrade/cmd/playground")
	list.Env = append(os.Environ(), "GOOS=wasip1", "GOARCH=wasm")
	out, err := list.Output()
	names := strings.Fields(string(out))
	if err != nil || len(names) == 0 {
		t.Fatalf("go list printed %d files: %v", len(names), err)
	}
	for _, name := range names {
		if _, err := fs.Stat(isrgrade.PlaygroundSources, strings.TrimPrefix(name, "isrgrade/")); err != nil {
			t.Errorf("%v; add a pattern for it to sources.go", err)
		}
	}
}

func TestBuildWithoutGoSaysWhatToInstall(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	if _, err := Build(t.Context()); !errors.Is(err, ErrNoGo) || !strings.Contains(err.Error(), "make install") {
		t.Errorf("the error is %v", err)
	}
}

func TestBuildWithAnOldGoSaysWhatToInstall(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the old Go is a shell script")
	}
	dir := t.TempDir()
	const complaint = "go.mod requires a newer Go"
	if err := os.WriteFile(filepath.Join(dir, "go"), []byte("#!/bin/sh\necho "+complaint+" >&2\nexit 1\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir)
	if _, err := Build(t.Context()); !errors.Is(err, ErrNoGo) || !strings.Contains(err.Error(), complaint) {
		t.Errorf("the error is %v", err)
	}
}

func TestMakeRebuildsThePlaygroundAfterAChangeOfAnySource(t *testing.T) {
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("no make")
	}
	database, err := exec.Command("make", "-C", "../..", "--dry-run", "--print-data-base", "help").Output()
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(database), "\ninternal/playground/playground.wasm.gz:")
	prerequisites, _, _ := strings.Cut(rest, "\n")
	err = fs.WalkDir(isrgrade.PlaygroundSources, ".", func(name string, _ fs.DirEntry, err error) error {
		isSource := strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
		if isSource && !strings.Contains(prerequisites, " "+name) {
			t.Errorf("%s is no prerequisite", name)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}
