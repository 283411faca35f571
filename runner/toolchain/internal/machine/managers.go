package machine

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"isrgrade/internal/debuglog"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// UseProject makes the Finder also look for tools in folder, which must be the user's own, and run
// them there when it asks where they are installed. Version managers such as pyenv, asdf, mise and
// rustup then pick the version that the folder asks for, since they choose by the working directory.
func (t *Finder) UseProject(ctx context.Context, folder string) {
	t.project = folder
	if file := selectsByPath(folder); file != "" {
		debuglog.Fallback(ctx, "the tools of the folder", file+" does more than name versions")
		return
	}
	t.dir = folder
}

// selectsByPath returns a file such as .python-version, in folder or above, that names a tool by its
// path rather than by a version, or that may make mise run a script. It returns "" if there is none. Such
// a file must not be obeyed, because the tool or script would be run outside the sandbox.
func selectsByPath(folder string) string {
	path := regexp.MustCompile(`(?m)^[^#\n]*(?:\.\.|\bpath\b|\{\{)|^\s*(?:[^#\n]*[\s:"'])?[/\\~]`)
	// The search stops below the home folder, because the settings there are the user's own and apply in
	// any case. If the home folder is unknown, the search goes up to the root.
	home, _ := os.UserHomeDir()
	for ; folder != home && filepath.Dir(folder) != folder; folder = filepath.Dir(folder) {
		for _, name := range fileinfo.NamesIn(folder) {
			selects := name[0] == '.' && strings.HasSuffix(name, "-version") || name == ".tool-versions" || strings.HasPrefix(name, "rust-toolchain")
			if file := filepath.Join(folder, name); selects && path.MatchString(fileinfo.TextOf(file)) {
				return file
			}
		}
		for _, file := range miseFiles(folder) {
			if !onlyNamesVersions(fileinfo.TextOf(file)) {
				return file
			}
		}
	}
	return ""
}

// miseFiles lists the files in folder that mise may read as its configuration.
func miseFiles(folder string) (files []string) {
	isConfig := regexp.MustCompile(`(?i)(^|/)\.?(mise|rtx).*\.toml$`)
	for _, below := range []string{"", ".config", "mise", "mise/conf.d", ".mise", ".mise/conf.d", ".config/mise", ".config/mise/conf.d"} {
		for _, name := range fileinfo.NamesIn(filepath.Join(folder, below)) {
			if isConfig.MatchString(below + "/" + name) {
				files = append(files, filepath.Join(folder, below, name))
			}
		}
	}
	return files
}

// onlyNamesVersions reports whether a configuration of mise is just a table of tools with plain versions.
// Many other settings run code, and mise trusts every file when it detects CI.
func onlyNamesVersions(text string) bool {
	const version = `["']\w[\w+-]*(\.[\w+-]+)*["']`
	line := regexp.MustCompile(`^\s*(\[tools\]|[\w-]+\s*=\s*(` + version + `|\[(\s*` + version + `\s*,?)*\s*\]))?\s*(#.*)?$`)
	inTools := false
	for one := range strings.Lines(text) {
		found := line.FindStringSubmatch(strings.TrimSpace(one))
		if found == nil {
			return false
		}
		if inTools = inTools || found[1] == "[tools]"; !inTools && found[1] != "" {
			return false
		}
	}
	return len(text) < fileinfo.MaxSourceText // the rest of a longer file was not read
}

// isShim reports whether path is a shim, the wrapper that a version manager puts on PATH in place of a
// tool, or an alias of the Microsoft Store.
func isShim(path string) bool {
	folder := filepath.Base(filepath.Dir(path))
	return folder == "shims" || folder == "WindowsApps"
}

// behindShim returns the program that a version manager's shim starts, or path itself. A shim
// cannot run confined, because it needs the manager and its settings.
func (t *Finder) behindShim(ctx context.Context, path string) string {
	if !isShim(path) {
		return path
	}
	root := filepath.Dir(filepath.Dir(path))
	manager := strings.TrimPrefix(filepath.Base(root), ".")
	for _, candidate := range lookIn(append([]string{filepath.Join(root, "bin")}, t.path...), manager) {
		answer, _, err := Query(ctx, t.dir, candidate, []string{"which", filepath.Base(path)})
		if real := strings.TrimSpace(string(answer)); err == nil && filepath.IsAbs(real) && fileinfo.IsFile(real) {
			return real
		}
	}
	return path
}
