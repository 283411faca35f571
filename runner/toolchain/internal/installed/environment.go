package installed

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// A confined program gets none of the user's environment variables or files. This file finds the few
// that a tool, such as a compiler or interpreter, needs in order to start.

// libraryVariables returns the variables that tell the loader and the compilers where libraries and
// headers are. Environment modules, conda and Nix set them.
func libraryVariables() []string {
	return []string{
		"LD_LIBRARY_PATH", "DYLD_LIBRARY_PATH", "DYLD_FALLBACK_LIBRARY_PATH",
		"LIBRARY_PATH", "CPATH", "C_INCLUDE_PATH", "CPLUS_INCLUDE_PATH", "SDKROOT", "DEVELOPER_DIR",
	}
}

// isSetByRunner reports whether the runner or the shell sets the variable, so that the user's value must not
// be passed on.
func isSetByRunner(name string) bool {
	return slices.Contains([]string{"PATH", "HOME", "TMPDIR", "PWD", "OLDPWD", "SHELL", "_"}, name)
}

// AbsolutePaths returns the absolute entries of a list such as PATH. Relative entries are dropped
// because they could refer to a submission's folder.
func AbsolutePaths(list string) []string {
	return slices.DeleteFunc(filepath.SplitList(list), func(path string) bool { return !filepath.IsAbs(path) })
}

// PathVariable returns NAME=list for the environment.
func PathVariable(name string, paths []string) string {
	return name + "=" + strings.Join(paths, string(filepath.ListSeparator))
}

// libraryEnvironment returns those of [libraryVariables] that are set, and the folders that they list. A
// value in overrides, which comes from the tool's wrapper script, replaces the user's value.
func libraryEnvironment(overrides map[string]string) (env, folders []string) {
	for _, name := range libraryVariables() {
		value, ok := overrides[name]
		if !ok {
			value = os.Getenv(name)
		}
		if paths := AbsolutePaths(value); len(paths) > 0 {
			env, folders = append(env, PathVariable(name, paths)), append(folders, paths...)
		}
	}
	return env, folders
}

// probeEnvironment returns the environment for a probe, a run of a tool outside the sandbox that asks
// where the tool is installed. Variables for the dynamic loader and for runtime options are set as
// they would be in the sandbox. The user's other variables are kept, because version managers such as
// pyenv read them.
func probeEnvironment(user []string) []string {
	env := slices.DeleteFunc(user, func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return strings.HasPrefix(name, "LD_") || strings.HasSuffix(name, "_OPTIONS") || slices.Contains(libraryVariables(), name)
	})
	libraryEnv, _ := libraryEnvironment(nil)
	return slices.Concat(env, libraryEnv, []string{
		PathVariable("PATH", AbsolutePaths(os.Getenv("PATH"))),
		// These variables keep Go, rustup and mise from downloading tools.
		"GOTOOLCHAIN=local", "GOFLAGS=", "RUSTUP_AUTO_INSTALL=0", "MISE_NOT_FOUND_AUTO_INSTALL=0",
	})
}

// WithEnvironment returns t with the environment variables that it needs in Env, and its library folders in
// Read, the paths that a confined program may read. It runs no program.
func (t Tool) WithEnvironment() Tool {
	env, folders := libraryEnvironment(t.Properties())
	// Pass on the user's variables whose values are paths inside the tool's installation, such as PYTHONHOME.
	for _, variable := range os.Environ() {
		name, value, _ := strings.Cut(variable, "=")
		paths := filepath.SplitList(value)
		if len(paths) > 0 && !isSetByRunner(name) && !slices.Contains(libraryVariables(), name) && !slices.ContainsFunc(paths, t.isOutside) {
			env = append(env, variable)
		}
	}
	t.Env = env
	t.Read = fileinfo.MinimalPaths(slices.Concat(t.Read, fileinfo.SafeToExpose(slices.DeleteFunc(folders, isNotLibraryFolder)), homebrewFolders(t.Path)))
	return t
}

// isOutside reports whether path is outside the tool's installation.
func (t Tool) isOutside(path string) bool {
	return !filepath.IsAbs(path) || !slices.ContainsFunc(t.Read, func(root string) bool { return osfile.Within(path, root) })
}

// isNotLibraryFolder reports whether a folder on a library search path, such as /srv/course, may hold
// more than libraries. Such a folder is not made readable as a whole; only the libraries that the tool
// loads from it are.
func isNotLibraryFolder(folder string) bool {
	name := filepath.Base(folder)
	return !strings.HasPrefix(name, "lib") && name != "include" && !strings.HasPrefix(filepath.Base(filepath.Dir(folder)), "lib")
}

// homebrewFolders returns the package folders of the Homebrew installation that the tool at path
// belongs to, if any. They are needed because the tool's subprograms and modules load libraries from
// other packages.
func homebrewFolders(path string) []string {
	resolved, _ := filepath.EvalSymlinks(path) // a tool that does not exist is not Homebrew's
	prefix, _, found := strings.Cut(resolved, "/Cellar/")
	if !found {
		return nil
	}
	var folders []string
	for _, name := range []string{"Cellar", "opt", "lib", "include", "etc/openssl@3/openssl.cnf"} {
		folders = append(folders, filepath.Join(prefix, name))
	}
	return fileinfo.SafeToExpose(folders)
}

// loadedLibraries returns the shared libraries outside the system folders that glibc's dynamic loader
// loads for the tool. It skips a tool in /usr/bin that needs no environment variables.
func (t Tool) loadedLibraries(ctx context.Context) []string {
	resolved, _ := filepath.EvalSymlinks(t.Path)
	head, _ := fileinfo.HeadOf(resolved)
	if runtime.GOOS != "linux" || fileinfo.KindOf(head) != fileinfo.NativeFile || strings.HasPrefix(resolved, "/usr/bin/") && len(t.Env) == 0 || !fileinfo.IsDynamic(resolved) {
		return nil
	}
	listing, _, _ := RunUnconfined(ctx, "/", t.Path, []string{"--version"}, append(slices.Clone(t.Env), "LD_TRACE_LOADED_OBJECTS=1")...)
	var files []string
	for _, match := range regexp.MustCompile(`(?m)(/.*) \(0x[0-9a-f]+\)$`).FindAllStringSubmatch(string(listing), -1) {
		file := filepath.Clean(match[1])
		if resolved, err := filepath.EvalSymlinks(file); err == nil && !(fileinfo.InSystem(file) && fileinfo.InSystem(resolved)) {
			files = append(files, file, resolved)
		}
	}
	return files
}

// runtimePrefixes returns the prefixes of the environment variables that a command may read, such as
// OCAML for ocaml.
func runtimePrefixes(command string) []string {
	name := strings.ToUpper(withoutVersion(fileinfo.Stem(filepath.ToSlash(command))))
	if len(name) < 3 { // a short name, such as R, would match too many variables
		name += "_"
	}
	return []string{name, "CLASSPATH", "JAVA_HOME", "ERL_", "CAML_", "GEM_", "GHC_", "DOTNET_", "R_HOME", "R_LIBS"}
}

// WithRuntimeVariables returns t with the user's environment variables that configure command, and
// makes the paths in them readable. It omits variables that look like secrets. It also omits variables
// with options, such as NODE_OPTIONS, because editors use them to attach debuggers.
func (t Tool) WithRuntimeVariables(command string) Tool {
	private := regexp.MustCompile(`TOKEN|SECRET|KEY|PASSWORD|AUTH|CREDENTIAL|OPT(ION)?S?$|INSPECT|STARTUP`)
	t.Env, t.Read = slices.Clone(t.Env), slices.Clone(t.Read)
	for _, variable := range os.Environ() {
		name, value, _ := strings.Cut(variable, "=")
		named := slices.ContainsFunc(runtimePrefixes(command), func(prefix string) bool { return strings.HasPrefix(name, prefix) })
		if named && !isSetByRunner(name) && !private.MatchString(name) {
			t.Env, t.Read = append(t.Env, variable), append(t.Read, fileinfo.SafeToExpose(AbsolutePaths(value))...)
		}
	}
	return t
}
