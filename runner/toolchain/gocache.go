package toolchain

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
	"isrgrade/runner"
	"isrgrade/runner/internal/tempfolder"
)

// goLayer is a part of Go's standard library that is compiled once into a cache of its own.
type goLayer struct {
	packages []string // all must exist in Go 1.18
	notice   string   // shown while it is compiled; may be empty
	command  string   // run instead of the build, if not empty
}

// goLayers returns the layers for the program in src: the packages that nearly every
// program needs, then each expensive package that this one mentions. Any other package
// is compiled with the submission.
func goLayers(src string) []goLayer {
	layers := []goLayer{{
		packages: strings.Fields("bufio bytes container/heap container/list errors fmt io log math os sort strconv strings time"),
		notice:   "compiling Go's standard library (first time only)",
	}}
	for _, name := range mentioned(src, []string{"encoding/json", "flag", "math/big", "regexp", "text/template"}) {
		layers = append(layers, goLayer{packages: []string{name}, notice: "compiling Go's package " + name + " (first time only)"})
	}
	return layers
}

// mentioned returns the packages whose quoted name occurs in a Go file under src. A wrong answer
// costs only time, so files are not parsed and unreadable ones are skipped.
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

// source returns a program that imports the layer's packages.
func (l goLayer) source() string {
	return "package main\n\nimport _ \"" + strings.Join(l.packages, "\"\nimport _ \"") + "\"\n\nfunc main() {}\n"
}

// seedGoCache fills the build's cache with links to shared caches of the compiled standard library,
// and returns the folders that must be readable. The shared caches are built once from trusted
// source and are read-only, so one submission cannot poison another. If they cannot be stored, the
// build only takes longer.
//
// go vet analyzes each imported package, so it gets a further layer with those results.
func (p *preparer) seedGoCache(ctx context.Context, compiler tool, w buildDir, l language) ([]string, error) {
	root := cacheFolder(p.options.CacheRoot)
	if root == "" {
		debuglog.Fallback(ctx, "Go's compiled library", "there is no cache folder")
		return nil, nil
	}
	var caches []string
	layers := goLayers(w.src)
	if l.build == l.diagnostics.warn {
		layers = append(layers, goLayer{packages: layers[0].packages, command: l.build})
	}
	for _, layer := range layers {
		key := sha256.Sum256([]byte(compiler.identity + strings.Join(goBuildEnv(), " ") + layer.source() + layer.command))
		warm := filepath.Join(root, "go-"+hex.EncodeToString(key[:8]))
		// A layer builds on the first alone, so it is the same for every program.
		there, err := p.ensureWarmCache(ctx, compiler, layer, caches[:min(1, len(caches))], warm)
		if err != nil {
			return nil, err
		}
		if !there {
			break
		}
		caches = append(caches, warm)
	}
	return caches, linkCaches(caches, w.cache)
}

// ensureWarmCache compiles a layer into the folder warm unless that exists. It reports false if the
// folder cannot be created.
func (p *preparer) ensureWarmCache(ctx context.Context, compiler tool, layer goLayer, base []string, warm string) (there bool, err error) {
	p.tools.warming.Lock()
	defer p.tools.warming.Unlock()
	if _, err := os.Stat(warm); err == nil {
		return true, nil
	}
	if err := os.MkdirAll(filepath.Dir(warm), 0o755); err != nil {
		debuglog.Fallback(ctx, "Go's compiled library", err)
		return false, nil
	}
	tempfolder.RemoveLeftovers(filepath.Dir(warm))
	w, err := newBuildDir(filepath.Dir(warm), "")
	if err != nil {
		return false, nil
	}
	defer func() { err = errors.Join(err, w.temp.Remove()) }()
	if p.options.Progress != nil && layer.notice != "" {
		p.options.Progress(layer.notice)
	}
	if err := p.compileLayer(ctx, compiler, layer, base, w); err != nil {
		return false, err
	}
	// One rename, so that no process sees a partial cache.
	if err := os.Rename(w.cache, warm); err != nil && !errors.Is(err, fs.ErrExist) {
		return false, fmt.Errorf("keeping the Go cache: %w", err)
	}
	return true, nil
}

// libraryLimits returns the limits for compiling Go's library, which takes minutes on a busy
// machine.
func libraryLimits() runner.Limits {
	limits := BuildLimits()
	limits.Wall, limits.CPU = 10*time.Minute, 5*time.Minute
	return limits
}

// compileLayer compiles a layer into w's cache, reusing the caches in base.
func (p *preparer) compileLayer(ctx context.Context, compiler tool, layer goLayer, base []string, w buildDir) error {
	if err := os.WriteFile(filepath.Join(w.src, "main.go"), []byte(layer.source()), 0o644); err != nil {
		return fmt.Errorf("writing the source for the Go cache: %w", err)
	}
	if err := linkCaches(base, w.cache); err != nil {
		return err
	}
	l := languageNamed("Go")
	l.build = cmp.Or(layer.command, l.build)
	// The compiler spends less time collecting garbage; its output is the same.
	l.buildEnv = append(l.buildEnv, "GOGC=400")
	r := recipe{language: l, sources: []string{"main.go"}}
	tools := map[string]tool{"go": compiler}
	if _, err := p.runBuild(ctx, w, r, tools, slices.Clone(base), libraryLimits()); err != nil {
		// Not wrapped: a *CompileError would look like the student's.
		return fmt.Errorf("compiling Go's standard library: %v", err)
	}
	return nil
}

// linkCaches links every entry of the warm caches into cache; the first cache that has an entry
// provides it. Entries are in folders named after the first two digits of their key.
func linkCaches(warm []string, cache string) error {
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
			if err := linkFile(entry, link); err != nil {
				return fmt.Errorf("filling the Go cache: %w", err)
			}
		}
	}
	return nil
}
