// Package playground provides cmd/playground, the program behind the web site's playground, as
// gzip-compressed WebAssembly.
//
// The Makefile compiles the WebAssembly file and embeds it by setting the build tag "playground".
// Without the tag, as after a plain go install, the playground is compiled on demand from embedded
// sources. The tag ensures that a stale file from an earlier run of make never gets into a newer
// binary.
package playground

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"isrgrade"
)

// ErrNoGo reports that the playground is not embedded in this binary, and that no suitable Go toolchain is installed to
// build it.
var ErrNoGo = errors.New("this isrgrade needs Go to build the site's playground")

const remedy = "put Go 1.27 or later on the PATH, or use an isrgrade from `make install` or from a release archive"

// Build compiles the embedded sources with the go command on the PATH. The sources import one
// third-party library. On the machine that built isrgrade, that library is already in the module cache,
// so Build needs no network there.
func Build(ctx context.Context) ([]byte, error) {
	if _, err := exec.LookPath("go"); err != nil {
		return nil, fmt.Errorf("%w; %s", ErrNoGo, remedy)
	}
	dir, err := os.MkdirTemp("", "isrgrade-playground-")
	if err != nil {
		return nil, fmt.Errorf("build the playground: %w", err)
	}
	defer os.RemoveAll(dir)
	if err := os.CopyFS(dir, isrgrade.PlaygroundSources); err != nil {
		return nil, fmt.Errorf("unpack the playground's sources: %w", err)
	}
	// Run go list first, to tell problems of this machine from errors in the build. It fails if Go is too old or cannot get
	// the third-party library that the sources import.
	if err := runGo(ctx, dir, "list", "-deps", "./cmd/playground"); err != nil {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		return nil, fmt.Errorf("%w; %s\n%w", ErrNoGo, remedy, err)
	}
	// -trimpath keeps the name of the temporary directory out of Go's cache keys, so later builds reuse
	// the cache.
	const output = "playground.wasm"
	if err := runGo(ctx, dir, "build", "-trimpath", "-buildmode=c-shared", "-ldflags=-s -w", "-o", output, "./cmd/playground"); err != nil {
		return nil, fmt.Errorf("build the playground: %w", errors.Join(ctx.Err(), err))
	}
	program, err := os.ReadFile(filepath.Join(dir, output))
	if err != nil {
		return nil, fmt.Errorf("build the playground: %w", err)
	}
	// Every visitor downloads the program. The best level would save only 1% more, and take four times as long.
	const level = gzip.BestCompression - 1
	var packed bytes.Buffer
	writer, _ := gzip.NewWriterLevel(&packed, level) // cannot fail, since the level is valid
	_, err = writer.Write(program)
	err = errors.Join(err, writer.Close())
	return packed.Bytes(), err
}

// runGo runs the go command with WebAssembly as its target. It ignores the user's GOFLAGS and go.work
// file.
func runGo(ctx context.Context, dir string, args ...string) error {
	command := exec.CommandContext(ctx, "go", args...)
	command.Dir = dir
	command.Env = append(command.Environ(),
		"GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0", "GO111MODULE=on", "GOWORK=off", "GOFLAGS=-buildvcs=false", "GOTMPDIR="+dir)
	cancelWithChildren(command)
	var stderr bytes.Buffer
	command.Stderr = &stderr
	if err := command.Run(); err != nil {
		return fmt.Errorf("go %s: %w: %s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return nil
}
