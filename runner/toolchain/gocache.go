package toolchain

import (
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
	"strings"
	"time"

	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/internal/tempfolder"
	"isrgrade/runner/toolchain/internal/gocache"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/machine"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// seedGoCache fills the build's cache with links to shared caches of Go's compiled standard library,
// and returns the folders that the build must be able to read. Each shared cache holds one layer, a
// group of packages. The shared caches are built once from trusted source and are read-only, so one
// submission cannot poison another. If they cannot be stored, the build still works but takes longer.
//
// If the command is go vet, which analyzes every imported package, a further layer caches the results
// of that analysis.
func (p *preparer) seedGoCache(ctx context.Context, compiler machine.Tool, w workspace.Dir, l lang.Language) ([]string, error) {
	root := workspace.CacheFolder(p.options.CacheRoot)
	if root == "" {
		debuglog.Fallback(ctx, "Go's compiled library", "there is no cache folder")
		return nil, nil
	}
	var caches []string
	layers := gocache.Layers(w.Src)
	if l.Build == l.Diagnostics.Warn {
		layers = append(layers, gocache.Layer{Packages: layers[0].Packages, Command: l.Build})
	}
	for _, layer := range layers {
		key := sha256.Sum256([]byte(compiler.ProbeOutput + strings.Join(lang.GoBuildEnv(), " ") + layer.Source() + layer.Command))
		warm := filepath.Join(root, "go-"+hex.EncodeToString(key[:8]))
		// Each later layer is compiled on top of the first layer only, so that its content does not
		// depend on which other layers this program needs.
		there, err := p.ensureWarmCache(ctx, compiler, layer, caches[:min(1, len(caches))], warm)
		if err != nil {
			return nil, err
		}
		if !there {
			break
		}
		caches = append(caches, warm)
	}
	return caches, gocache.Link(caches, w.Cache)
}

// ensureWarmCache compiles a layer into a shared cache folder, whose path is the last argument, unless
// that folder already exists. It reports false if the folder cannot be created.
func (p *preparer) ensureWarmCache(ctx context.Context, compiler machine.Tool, layer gocache.Layer, base []string, warm string) (there bool, err error) {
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
	w, err := workspace.New(filepath.Dir(warm), "")
	if err != nil {
		return false, nil
	}
	defer func() { err = errors.Join(err, w.Temp.Remove()) }()
	if p.options.Progress != nil && layer.Notice != "" {
		p.options.Progress(layer.Notice)
	}
	if err := p.compileLayer(ctx, compiler, layer, base, w); err != nil {
		return false, err
	}
	// Publish the cache with a single rename, so that no process sees a partial cache.
	if err := os.Rename(w.Cache, warm); err != nil && !errors.Is(err, fs.ErrExist) {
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
func (p *preparer) compileLayer(ctx context.Context, compiler machine.Tool, layer gocache.Layer, base []string, w workspace.Dir) error {
	if err := os.WriteFile(filepath.Join(w.Src, "main.go"), []byte(layer.Source()), 0o644); err != nil {
		return fmt.Errorf("writing the source for the Go cache: %w", err)
	}
	if err := gocache.Link(base, w.Cache); err != nil {
		return err
	}
	l := lang.Named("Go")
	l.Build = cmp.Or(layer.Command, l.Build)
	// GOGC=400 makes the compiler spend less time collecting garbage; its output is the same.
	l.BuildEnv = append(l.BuildEnv, "GOGC=400")
	r := recipe.Recipe{Language: l, Sources: []string{"main.go"}}
	tools := map[string]machine.Tool{"go": compiler}
	if _, err := p.runBuild(ctx, w, r, tools, slices.Clone(base), libraryLimits()); err != nil {
		// Do not wrap err: callers would take a *CompileError for an error in the student's program.
		return fmt.Errorf("compiling Go's standard library: %v", err)
	}
	return nil
}
