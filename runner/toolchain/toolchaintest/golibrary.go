// Package toolchaintest lets the tests of several packages share what is slow to build.
package toolchaintest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// CopyGoLibrary copies Go's compiled standard library into root, a new or empty folder that a test
// then uses as toolchain.Options.CacheRoot. Compiling the library takes twenty seconds of CPU time, so
// the original is kept in the folder isrgrade-test of GOCACHE. Tests get a copy, because some of them
// try to corrupt it.
//
// Without Go or a usable GOCACHE it copies nothing, and the first Go program compiles the library.
func CopyGoLibrary(ctx context.Context, root string) error {
	cache, err := exec.CommandContext(ctx, "go", "env", "GOCACHE").Output()
	if err != nil {
		return nil
	}
	kept := filepath.Join(strings.TrimSpace(string(cache)), "isrgrade-test")
	if err := os.MkdirAll(kept, 0o755); err != nil {
		return nil
	}
	if err := compileGoLibrary(ctx, kept); err != nil {
		return fmt.Errorf("compile Go's library for the tests: %w", err)
	}
	if err := os.CopyFS(root, os.DirFS(kept)); err != nil {
		return fmt.Errorf("copy Go's library for the tests: %w", err)
	}
	return nil
}

// compileGoLibrary builds a trivial program, which as a side effect compiles the library into the
// folder kept.
func compileGoLibrary(ctx context.Context, kept string) error {
	source, err := os.MkdirTemp("", "isrgrade-test-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(source)
	file := filepath.Join(source, "main.go")
	if err := os.WriteFile(file, []byte("package main\n\nfunc main() {}\n"), 0o644); err != nil {
		return err
	}
	r, err := runner.Open(ctx, runner.Options{})
	if err != nil {
		return err
	}
	defer r.Close()
	p, err := toolchain.Prepare(ctx, r, toolchain.Submission{Path: file}, toolchain.Options{CacheRoot: kept})
	if err != nil {
		return err
	}
	return p.Close()
}
