package build

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"isrgrade/internal/debuglog"
	"isrgrade/runner/internal/cachefolder"
	"isrgrade/runner/internal/tempfolder"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file speeds up the builds of Go programs. It divides Go's standard library into groups of packages,
// called layers. Each layer is compiled once into a shared cache, whose entries are linked into the private
// cache of each build. The shared caches are built from trusted source and are read-only, so one submission
// cannot poison another.

// goLayer is a part of Go's standard library that is compiled once into a cache of its own.
type goLayer struct {
	packages []string // import paths, which must all exist in Go 1.18
	notice   string   // the message that the user sees while the layer is compiled; may be empty
	command  string   // the command that fills the layer's cache, such as go vet; "" means go build
}

// goLayersOf returns the layers for the program in the folder src. The first holds the packages that
// nearly every program needs. It is followed by one layer for each slow-to-compile package that the
// program mentions. Any other package is compiled with the submission.
func goLayersOf(src string) []goLayer {
	layers := []goLayer{{
		packages: strings.Fields("bufio bytes container/heap container/list errors fmt io log math os sort strconv strings time"),
		notice:   "compiling Go's standard library (first time only)",
	}}
	for _, name := range mentionedPackages(src, []string{"encoding/json", "flag", "math/big", "regexp", "text/template"}) {
		layers = append(layers, goLayer{packages: []string{name}, notice: "compiling Go's package " + name + " (first time only)"})
	}
	return layers
}

// mentionedPackages returns the packages whose quoted name occurs in a Go file under src. A wrong result only
// makes the build slower, so files are not parsed and unreadable ones are skipped.
func mentionedPackages(src string, packages []string) []string {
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

// importingProgram returns a program that imports the layer's packages.
func (l goLayer) importingProgram() string {
	return "package main\n\nimport _ \"" + strings.Join(l.packages, "\"\nimport _ \"") + "\"\n\nfunc main() {}\n"
}

// seedGoCache links the shared caches of Go's compiled standard library into the build's private cache, and returns the
// folders that the build must be able to read. If the shared caches cannot be created, the build still works but takes
// longer. For go vet, which analyzes every imported package, a further layer caches the results of that analysis.
func (b Builder) seedGoCache(
	ctx context.Context, w workspace.Dir, l lang.Language, compiler installed.Tool,
) ([]string, error) {
	root := workspace.CacheFolder(b.CacheRoot)
	if root == "" {
		debuglog.Fallback(ctx, "Go's compiled library", "there is no cache folder")
		return nil, nil
	}
	var caches []string
	layers := goLayersOf(w.Src)
	// The build that collects warnings runs go vet, so cache the results of go vet for the common packages too.
	if l.Build == l.Diagnostics.WarningBuild {
		layers = append(layers, goLayer{packages: layers[0].packages, command: l.Build})
	}
	for _, layer := range layers {
		// The cache key includes ProbeOutput, which has the compiler's version and location, so each compiler gets its own
		// caches.
		env := strings.Join(lang.GoBuildEnv(), " ")
		key := sha256.Sum256([]byte(compiler.ProbeOutput + env + layer.importingProgram() + layer.command))
		shared := filepath.Join(root, "go-library-"+hex.EncodeToString(key[:8]))
		// Each later layer is compiled on top of the first layer only, so that its content does not
		// depend on which other layers this program needs.
		exists, err := b.ensureSharedCache(ctx, compiler, layer, caches[:min(1, len(caches))], shared)
		if err != nil {
			return nil, err
		}
		if !exists {
			break
		}
		caches = append(caches, shared)
	}
	return caches, linkGoCaches(caches, w.Cache)
}

// ensureSharedCache compiles a layer on top of the caches in base into the folder shared, unless that
// already exists and is intact. It reports false if the folder cannot be created.
func (b Builder) ensureSharedCache(
	ctx context.Context, compiler installed.Tool, layer goLayer, base []string, shared string,
) (exists bool, err error) {
	b.GoLibraryLock.Lock()
	defer b.GoLibraryLock.Unlock()
	contents := cachefolder.Contents{"*/*-d"} // Go itself notices damage to its other files
	if contents.KeepIfIntact(shared) {
		return true, nil
	}
	if err := os.MkdirAll(filepath.Dir(shared), 0o755); err != nil {
		debuglog.Fallback(ctx, "Go's compiled library", err)
		return false, nil
	}
	tempfolder.RemoveLeftovers(filepath.Dir(shared))
	w, err := workspace.New(filepath.Dir(shared), "")
	if err != nil {
		return false, nil
	}
	defer func() { err = errors.Join(err, w.Temp.Remove()) }()
	if b.Progress != nil && layer.notice != "" {
		b.Progress(layer.notice)
	}
	if err := b.compileLayer(ctx, compiler, layer, base, w); err != nil {
		return false, err
	}
	if err := contents.Seal(w.Cache); err != nil {
		return false, fmt.Errorf("keeping the Go cache: %w", err)
	}
	// Publish the cache with a single rename, so that no process sees a partial cache.
	if err := os.Rename(w.Cache, shared); err != nil && !errors.Is(err, fs.ErrExist) {
		return false, fmt.Errorf("keeping the Go cache: %w", err)
	}
	return true, nil
}

// compileLayer compiles a layer into w's cache, reusing the caches in base.
func (b Builder) compileLayer(
	ctx context.Context, compiler installed.Tool, layer goLayer, base []string, w workspace.Dir,
) error {
	if err := os.WriteFile(filepath.Join(w.Src, "main.go"), []byte(layer.importingProgram()), 0o644); err != nil {
		return fmt.Errorf("writing the source for the Go cache: %w", err)
	}
	if err := linkGoCaches(base, w.Cache); err != nil {
		return err
	}
	l := lang.Named("Go")
	l.Build = cmp.Or(layer.command, l.Build)
	// GOGC=400 makes the compiler spend less time collecting garbage; its output is the same.
	l.BuildEnv = append(l.BuildEnv, "GOGC=400")
	r := recipe.Recipe{Language: l, Sources: []string{"main.go"}}
	limits := b.buildLimits()
	limits.Wall, limits.CPU = 10*time.Minute, 5*time.Minute // the library takes minutes on a busy machine
	tools := map[string]installed.Tool{"go": compiler}
	if _, err := b.runBuild(ctx, w, r, tools, slices.Clone(base), limits); err != nil {
		// Do not wrap err: callers would take a *CompileError for an error in the student's program.
		return fmt.Errorf("compiling Go's standard library: %v", err)
	}
	return nil
}

// linkGoCaches fills a build's cache folder with links to the entries of the shared caches. If several of
// those have the same entry, the first is used. Go keeps each entry in a folder named after the first two
// hex digits of its key.
func linkGoCaches(shared []string, cache string) error {
	for _, dir := range shared {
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
