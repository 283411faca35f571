package toolchain

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner"
)

// withCaches lets the build of a user's own program read the packages that Go and Cargo have
// downloaded. The settings and credentials beside them stay unreadable.
func (p *preparer) withCaches(ctx context.Context, w buildDir, r recipe, tools map[string]tool) (recipe, error) {
	if r.modules != "" {
		// Where links cannot be made, NODE_PATH serves all but ES modules.
		_ = os.Symlink(r.modules, filepath.Join(w.src, "node_modules"))
		r.language.runEnv = append(r.language.runEnv, "NODE_PATH="+r.modules)
		r.language.buildEnv = append(r.language.buildEnv, "NODE_PATH="+r.modules)
	}
	if !p.options.Local {
		return r, nil
	}
	if _, ok := tools["cargo"]; ok {
		reads, err := linkCargoCache(w.cache)
		r.buildReads = reads
		return r, err
	}
	compiler, ok := tools["go"]
	module, found := above(w.dir, "go.sum")
	if !ok || !found || !osfile.Within(module, w.src) {
		return r, nil
	}
	answer, _, err := query(ctx, "/", compiler.path, []string{"env", "GOMODCACHE"})
	downloads := filepath.Join(strings.TrimSpace(string(answer)), "cache", "download")
	if err != nil || !filepath.IsAbs(downloads) || !isFolder(downloads) {
		return r, ctx.Err() // the build reports what is missing
	}
	// This part of the cache is laid out as a module proxy. The rest has clones of
	// repositories, whose addresses may hold passwords.
	proxy := url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(filepath.ToSlash(downloads), "/")}
	r.language.buildEnv = append(slices.DeleteFunc(slices.Clone(r.language.buildEnv), func(setting string) bool { return setting == "GOPROXY=off" }),
		"GOPROXY="+proxy.String()+",off")
	r.buildReads = []string{downloads}
	return r, nil
}

// linkCargoCache links the user's Cargo downloads into home, the build's CARGO_HOME, and returns
// the folders that must be readable.
func linkCargoCache(home string) ([]string, error) {
	user, _ := os.UserHomeDir() // without one there is no cache
	from := cmp.Or(os.Getenv("CARGO_HOME"), filepath.Join(user, ".cargo"))
	var reads []string
	for _, name := range []string{"registry/index", "registry/cache", "git/db"} {
		folder, link := filepath.Join(from, name), filepath.Join(home, name)
		if !filepath.IsAbs(folder) || !isFolder(folder) {
			continue
		}
		if err := os.MkdirAll(filepath.Dir(link), 0o755); err != nil {
			return nil, fmt.Errorf("making Cargo's folder: %w", err)
		}
		if os.Symlink(folder, link) == nil { // Windows may refuse; the build then reports what is missing
			reads = append(reads, folder)
		}
	}
	settings := cargoMirrors(cmp.Or(textOf(filepath.Join(from, "config.toml")), textOf(filepath.Join(from, "config"))))
	if err := os.WriteFile(filepath.Join(home, "config.toml"), []byte(settings), 0o644); err != nil {
		return nil, fmt.Errorf("writing Cargo's settings: %w", err)
	}
	return reads, nil
}

// cargoMirrors returns the lines of Cargo's settings that name a mirror, because the cache is keyed
// by its address. It omits addresses with a user name or a query.
func cargoMirrors(settings string) string {
	table := regexp.MustCompile(`^\[(?:source|registries)\.[\w"'-]+\]`)
	key := regexp.MustCompile(`^(?:replace-with|registry|index)\s*=\s*["'][^"'@?]*["']`)
	var kept strings.Builder
	inside := false
	for line := range strings.Lines(settings) {
		line = strings.TrimSpace(line)
		if strings.HasPrefix(line, "[") {
			inside = table.MatchString(line)
		}
		if text := cmp.Or(table.FindString(line), key.FindString(line)); inside && text != "" {
			kept.WriteString(text + "\n")
		}
	}
	return kept.String()
}

// withTool lets a program use a tool. The user's own Python program may also use the packages of
// pip install --user.
func (p *preparer) withTool(spec runner.Spec, t tool) runner.Spec {
	spec.Read, spec.Env = append(spec.Read, t.read...), slices.Concat(t.env, spec.Env)
	answer := t.answers()
	if site := answer["user-site"]; p.options.Local && filepath.IsAbs(site) && isFolder(site) {
		spec.Read = append(spec.Read, site)
		spec.Env = append(spec.Env, "PYTHONUSERBASE="+answer["user-base"])
	}
	return spec
}
