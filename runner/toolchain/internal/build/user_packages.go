package build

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
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// withDownloadedPackages lets the build read the packages that npm, Go and Cargo have already downloaded,
// if the program is the user's own (Builder.Local). The settings and credentials that are stored beside
// those packages stay unreadable.
func (b Builder) withDownloadedPackages(ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool) (recipe.Recipe, error) {
	if r.NodeModules != "" {
		// If the link cannot be created, NODE_PATH still finds all packages except ES modules.
		_ = os.Symlink(r.NodeModules, filepath.Join(w.Src, "node_modules"))
		r.Language.RunEnv = append(r.Language.RunEnv, "NODE_PATH="+r.NodeModules)
		r.Language.BuildEnv = append(r.Language.BuildEnv, "NODE_PATH="+r.NodeModules)
	}
	if !b.Local {
		return r, nil
	}
	if _, ok := tools["cargo"]; ok {
		reads, err := installed.LinkCargoCache(w.Cache)
		r.BuildReadPaths = reads
		return r, err
	}
	compiler, ok := tools["go"]
	module, found := fileinfo.FindUpward(w.ProgramDir, "go.sum")
	if !ok || !found || !osfile.Within(module, w.Src) {
		return r, nil
	}
	output, _, err := installed.RunUnconfined(ctx, "/", compiler.Path, []string{"env", "GOMODCACHE"})
	downloads := filepath.Join(strings.TrimSpace(string(output)), "cache", "download")
	if err != nil || !filepath.IsAbs(downloads) || !fileinfo.IsFolder(downloads) {
		// Continue without the downloaded modules. If the program needs one, its build fails with a
		// message that names the module.
		return r, ctx.Err()
	}
	// The download folder has the layout of a module proxy, so the build can use it as GOPROXY. The
	// rest of the module cache stays unreadable, because it has clones of repositories whose URLs may
	// contain passwords.
	proxy := url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(filepath.ToSlash(downloads), "/")}
	r.Language.BuildEnv = append(slices.DeleteFunc(slices.Clone(r.Language.BuildEnv), func(setting string) bool { return setting == "GOPROXY=off" }),
		"GOPROXY="+proxy.String()+",off")
	r.BuildReadPaths = []string{downloads}
	return r, nil
}

// WithTool adds to spec the files and environment variables that the tool t needs. If the program is
// the user's own (Builder.Local), Python may also read the packages installed with pip install --user.
func (b Builder) WithTool(spec runner.Spec, t installed.Tool) runner.Spec {
	spec.Read, spec.Env = append(spec.Read, t.Read...), slices.Concat(t.Env, spec.Env)
	// The properties user-site and user-base are the folders of "pip install --user". Python prints them when it is asked
	// where it is installed.
	properties := t.Properties()
	if site := properties["user-site"]; b.Local && filepath.IsAbs(site) && fileinfo.IsFolder(site) {
		spec.Read = append(spec.Read, site)
		spec.Env = append(spec.Env, "PYTHONUSERBASE="+properties["user-base"])
	}
	return spec
}
