package installed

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
func (f *Finder) UseProject(ctx context.Context, folder string) {
	f.projectDir = folder
	if file := unsafeVersionFile(folder); file != "" {
		debuglog.Fallback(ctx, "the tools of the folder", file+" does more than name versions")
		return
	}
	f.probeDir = folder
}

// unsafeVersionFile returns a file such as .python-version, in folder or above, that names a tool by its
// path rather than by a version, or that may make mise run a script. It returns "" if there is none. Such
// a file must not be obeyed, because the tool or script would be run outside the sandbox.
func unsafeVersionFile(folder string) string {
	namesPath := regexp.MustCompile(`(?m)^[^#\n]*(?:\.\.|\bpath\b|\{\{)|^\s*(?:[^#\n]*[\s:"'])?[/\\~]`)
	// The search stops below the home folder, because the settings there are the user's own and apply in
	// any case. If the home folder is unknown, the search goes up to the root.
	home, _ := os.UserHomeDir()
	for ; folder != home && filepath.Dir(folder) != folder; folder = filepath.Dir(folder) {
		for _, name := range fileinfo.NamesIn(folder) {
			isVersionFile := name[0] == '.' && strings.HasSuffix(name, "-version") || name == ".tool-versions" || strings.HasPrefix(name, "rust-toolchain")
			if file := filepath.Join(folder, name); isVersionFile && namesPath.MatchString(fileinfo.TextOf(file)) {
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
	for _, subfolder := range []string{"", ".config", "mise", "mise/conf.d", ".mise", ".mise/conf.d", ".config/mise", ".config/mise/conf.d"} {
		for _, name := range fileinfo.NamesIn(filepath.Join(folder, subfolder)) {
			if isConfig.MatchString(subfolder + "/" + name) {
				files = append(files, filepath.Join(folder, subfolder, name))
			}
		}
	}
	return files
}

// onlyNamesVersions reports whether text, a configuration file of the version manager mise, has nothing but a table of
// tools with plain version numbers. Any other file is unsafe: many settings make mise run code, and when mise detects CI
// it trusts every file without asking.
func onlyNamesVersions(text string) bool {
	const version = `["']\w[\w+-]*(\.[\w+-]+)*["']`
	validLine := regexp.MustCompile(`^\s*(\[tools\]|[\w-]+\s*=\s*(` + version + `|\[(\s*` + version + `\s*,?)*\s*\]))?\s*(#.*)?$`)
	inTools := false
	for line := range strings.Lines(text) {
		match := validLine.FindStringSubmatch(strings.TrimSpace(line))
		if match == nil {
			return false
		}
		if inTools = inTools || match[1] == "[tools]"; !inTools && match[1] != "" {
			return false
		}
	}
	return !fileinfo.IsTruncated(text)
}

// isShim reports whether path is a shim, the wrapper that a version manager puts on PATH in place of a
// tool, or an alias of the Microsoft Store.
func isShim(path string) bool {
	folder := filepath.Base(filepath.Dir(path))
	return folder == "shims" || folder == "WindowsApps"
}

// resolveShim returns the program that a version manager's shim starts, or path itself. A shim
// cannot run confined, because it needs the manager and its settings.
func (f *Finder) resolveShim(ctx context.Context, path string) string {
	if !isShim(path) {
		return path
	}
	root := filepath.Dir(filepath.Dir(path))
	manager := strings.TrimPrefix(filepath.Base(root), ".")
	for _, candidate := range findExecutables(append([]string{filepath.Join(root, "bin")}, f.path...), manager) {
		answer, _, err := RunUnconfined(ctx, f.probeDir, candidate, []string{"which", filepath.Base(path)})
		if resolved := strings.TrimSpace(string(answer)); err == nil && filepath.IsAbs(resolved) && fileinfo.IsFile(resolved) {
			return resolved
		}
	}
	return path
}
