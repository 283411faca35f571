package toolchain

import (
	"context"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/machine"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// withCaches lets the build of a user's own program read the packages that Go and Cargo have
// downloaded. The settings and credentials beside them stay unreadable.
func (p *preparer) withCaches(ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]machine.Tool) (recipe.Recipe, error) {
	if r.Modules != "" {
		// Where links cannot be made, NODE_PATH serves all but ES modules.
		_ = os.Symlink(r.Modules, filepath.Join(w.Src, "node_modules"))
		r.Language.RunEnv = append(r.Language.RunEnv, "NODE_PATH="+r.Modules)
		r.Language.BuildEnv = append(r.Language.BuildEnv, "NODE_PATH="+r.Modules)
	}
	if !p.options.Local {
		return r, nil
	}
	if _, ok := tools["cargo"]; ok {
		reads, err := machine.LinkCargoCache(w.Cache)
		r.BuildReads = reads
		return r, err
	}
	compiler, ok := tools["go"]
	module, found := fileinfo.Above(w.Folder, "go.sum")
	if !ok || !found || !osfile.Within(module, w.Src) {
		return r, nil
	}
	answer, _, err := machine.Query(ctx, "/", compiler.Path, []string{"env", "GOMODCACHE"})
	downloads := filepath.Join(strings.TrimSpace(string(answer)), "cache", "download")
	if err != nil || !filepath.IsAbs(downloads) || !fileinfo.IsFolder(downloads) {
		return r, ctx.Err() // the build reports what is missing
	}
	// This part of the cache is laid out as a module proxy. The rest has clones of
	// repositories, whose addresses may hold passwords.
	proxy := url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(filepath.ToSlash(downloads), "/")}
	r.Language.BuildEnv = append(slices.DeleteFunc(slices.Clone(r.Language.BuildEnv), func(setting string) bool { return setting == "GOPROXY=off" }),
		"GOPROXY="+proxy.String()+",off")
	r.BuildReads = []string{downloads}
	return r, nil
}

// withTool lets a program use a tool. The user's own Python program may also use the packages of
// pip install --user.
func (p *preparer) withTool(spec runner.Spec, t machine.Tool) runner.Spec {
	spec.Read, spec.Env = append(spec.Read, t.Read...), slices.Concat(t.Env, spec.Env)
	answer := t.Properties()
	if site := answer["user-site"]; p.options.Local && filepath.IsAbs(site) && fileinfo.IsFolder(site) {
		spec.Read = append(spec.Read, site)
		spec.Env = append(spec.Env, "PYTHONUSERBASE="+answer["user-base"])
	}
	return spec
}
