// Package gocache speeds up the builds of Go submissions. It divides Go's standard library into groups
// of packages, called layers, that are compiled once, and links the results into the cache of each
// build.
package gocache

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

// Layer is a part of Go's standard library that is compiled once into a cache of its own.
type Layer struct {
	// Packages lists the import paths of the layer. All of these packages must exist in Go 1.18.
	Packages []string
	// Notice is the message that the user sees while the layer is compiled. It may be empty.
	Notice string
	// Command, if not empty, is the command that fills the cache in place of go build.
	Command string
}

// Layers returns the layers for the program in the folder src. The first holds the packages that
// nearly every program needs. It is followed by one layer for each slow-to-compile package that the
// program mentions. Any other package is compiled with the submission.
func Layers(src string) []Layer {
	layers := []Layer{{
		Packages: strings.Fields("bufio bytes container/heap container/list errors fmt io log math os sort strconv strings time"),
		Notice:   "compiling Go's standard library (first time only)",
	}}
	for _, name := range mentioned(src, []string{"encoding/json", "flag", "math/big", "regexp", "text/template"}) {
		layers = append(layers, Layer{Packages: []string{name}, Notice: "compiling Go's package " + name + " (first time only)"})
	}
	return layers
}

// mentioned returns the packages whose quoted name occurs in a Go file under src. A wrong result only
// makes the build slower, so files are not parsed and unreadable ones are skipped.
func mentioned(src string, packages []string) []string {
	found := map[string]bool{}
	_ = filepath.WalkDir(src, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() || filepath.Ext(path) != ".go" {
			return nil
		}
		text, _ := os.ReadFile(path)
		for _, name := range packages {
			found[name] = found[name] || bytes.Contains(text, []byte(strconv.Quote(name)))
		}
		return nil
	})
	return slices.DeleteFunc(packages, func(name string) bool { return !found[name] })
}

// Source returns a program that imports the layer's packages.
func (l Layer) Source() string {
	return "package main\n\nimport _ \"" + strings.Join(l.Packages, "\"\nimport _ \"") + "\"\n\nfunc main() {}\n"
}

// Link fills a build's cache folder with links to the entries of precompiled caches, whose folders are
// the first argument. If several of those caches have the same entry, the first is used. Go keeps each
// entry in a folder named after the first two hex digits of its key.
func Link(warm []string, cache string) error {
	for _, dir := range warm {
		entries, err := filepath.Glob(filepath.Join(dir, "[0-9a-f][0-9a-f]", "*"))
		if err != nil {
			return fmt.Errorf("listing the Go cache: %w", err)
		}
		for _, entry := range entries {
			folder := filepath.Join(cache, filepath.Base(filepath.Dir(entry)))
			if err := os.MkdirAll(folder, 0o755); err != nil {
				return fmt.Errorf("filling the Go cache: %w", err)
			}
			link := filepath.Join(folder, filepath.Base(entry))
			if _, err := os.Lstat(link); err == nil {
				continue
			}
			if err := fileinfo.LinkFile(entry, link); err != nil {
				return fmt.Errorf("filling the Go cache: %w", err)
			}
		}
	}
	return nil
}
