// Package installed finds the compilers and interpreters of this machine, and the files and
// environment variables that they need in order to run confined. It also caches their versions between runs.
package installed

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"isrgrade/internal/debuglog"
	"isrgrade/internal/lists"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// probeTimeout limits one run of a tool. On a busy machine, the first start of a JVM may take over 20 seconds.
const probeTimeout = time.Minute

// Finder finds tools on a search path and caches the results. It probes a tool, that is, runs it to
// ask where it is installed. A Finder is safe for concurrent use.
type Finder struct {
	path []string
	// probeDir is the working directory in which tools are probed. Version managers such as pyenv choose a
	// tool's version by that directory.
	probeDir   string
	projectDir string // the user's project, which is searched for tools too; "" unless UseProject was called

	mu      sync.Mutex
	lookups map[string]*lookup
}

// NewFinder returns a finder for path, a list of folders as in the variable PATH.
func NewFinder(path string) *Finder {
	// Tools are probed in "/", so that no file of a submission (.python-version, rust-toolchain.toml)
	// can affect which version is found.
	return &Finder{path: AbsolutePaths(path), probeDir: "/", lookups: map[string]*lookup{}}
}

// Tool is a compiler or interpreter that was found.
type Tool struct {
	Path string   // the absolute path of the real executable, not of a version manager's wrapper
	Read []string // the paths that a confined program must be able to read to use the tool
	Env  []string // the environment variables that the tool needs, as NAME=value
	// ProbeOutput is what the tool printed when it was asked where it is installed (see [Probe]). It differs between
	// versions of the tool.
	ProbeOutput string
	// ProbeFailure is set only if Path is empty. If an executable with the tool's name exists but failed when it was asked
	// where it is installed, ProbeFailure says how it failed.
	ProbeFailure string
}

// Properties parses the lines of the form name=value in t.ProbeOutput, and returns the values by name.
func (t Tool) Properties() map[string]string {
	properties := map[string]string{}
	for line := range strings.Lines(t.ProbeOutput) {
		if name, value, found := strings.Cut(strings.TrimSpace(line), "="); found {
			properties[name] = value
		}
	}
	return properties
}

// Resolve finds the tools that the named language needs, and returns them keyed by role, their placeholder
// in commands. If a tool is missing, the error is a *UsageError about subject, the submission. If a tool is
// broken, the error is a *MachineError.
func (f *Finder) Resolve(ctx context.Context, subject, name string, needs []Need) (map[string]Tool, error) {
	resolved := map[string]Tool{}
	for _, n := range needs {
		found, err := f.Find(ctx, n, resolved)
		if err != nil {
			return nil, err
		}
		if found.ProbeFailure != "" {
			return nil, &failure.MachineError{What: name + " does not start on this machine: " + found.ProbeFailure, Remedy: "repair it, or " + n.Remedy()}
		}
		if found.Path == "" {
			return nil, &failure.UsageError{Subject: subject, What: n.MissingMessage(name), Remedy: n.Remedy(), Machine: true} // not the submission's fault
		}
		resolved[n.Role] = found
	}
	return resolved, nil
}

// lookup is an entry of the Finder's cache. Its mutex is held during the search for the tool, so that concurrent callers
// wait for the result instead of searching too.
type lookup struct {
	mu    sync.Mutex
	found bool
	tool  Tool
}

// Cached returns the tool that is cached under key. If there is none, it calls find and caches the result. An error or an
// empty result is not cached, because a tool that failed to answer once may work the next time.
func (f *Finder) Cached(key string, find func() (Tool, error)) (Tool, error) {
	f.mu.Lock()
	if f.lookups[key] == nil {
		f.lookups[key] = &lookup{}
	}
	l := f.lookups[key]
	f.mu.Unlock()
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.found {
		return l.tool, nil
	}
	found, err := find()
	if err == nil && (found.Path != "" || found.ProbeOutput != "") {
		l.tool, l.found = found, true
	}
	return found, err
}

// Find returns the tool that satisfies n. If there is none, the result's Path is empty. The map resolved holds the tools
// already found, by role, because n.SameFolderAs may ask for a search in the folder of one of them.
func (f *Finder) Find(ctx context.Context, n Need, resolved map[string]Tool) (Tool, error) {
	return f.Cached("role "+n.Role, func() (Tool, error) {
		if n.FindInProject != nil && f.projectDir != "" {
			if path := n.FindInProject(f.projectDir); path != "" {
				return toolAt(ctx, n, path), nil
			}
		}
		found, err := f.firstWorking(ctx, n, f.Candidates(n, resolved))
		if err == nil && found.Path == "" && n.FindFallback != nil {
			found = toolAt(ctx, n, n.FindFallback())
		}
		return found, err
	})
}

// FindCommand finds the command with exactly this name on the search path, and uses n.Probe to ask it where it is
// installed. If there is no such command, the result's Path is empty.
func (f *Finder) FindCommand(ctx context.Context, name string, n Need) (Tool, error) {
	// Do not let the probe replace py, the Windows launcher, with the path of Python itself. The launcher takes flags,
	// such as -3, that Python lacks.
	if name == "py" {
		n.Probe = Probe{}
	}
	return f.Cached("name "+name, func() (Tool, error) { return f.firstWorking(ctx, n, f.OnPath(name)) })
}

// OnPath lists the executables with that name on the search path.
func (f *Finder) OnPath(name string) []string { return findExecutables(f.path, name) }

// toolAt returns the Tool for the statically linked program at path, without running it. It returns
// the zero Tool if path is empty or does not exist.
func toolAt(ctx context.Context, n Need, path string) Tool {
	resolved, err := filepath.EvalSymlinks(path)
	if path == "" || err != nil {
		return Tool{}
	}
	debuglog.Log(ctx, "tool", "role", n.Role, "path", resolved)
	return Tool{Path: resolved, Read: []string{resolved}}
}

// firstWorking returns the tool for the first of the candidates, which are paths of executables, that leads to it
// by n.FindFromCandidate or answers n.Probe. If none does, the result's Path is empty.
func (f *Finder) firstWorking(ctx context.Context, n Need, candidates []string) (Tool, error) {
	var notFound Tool
	for _, candidate := range candidates {
		if n.FindFromCandidate != nil {
			if found := toolAt(ctx, n, n.FindFromCandidate(candidate)); found.Path != "" {
				return found, nil
			}
		}
		found, err := f.probe(ctx, f.probeDir, n.Probe, candidate)
		// A file in the user's project, such as .python-version, may ask for a version that is not installed. Try again
		// outside the project.
		if err != nil && f.probeDir != "/" {
			debuglog.Fallback(ctx, candidate+" in "+f.probeDir, err)
			found, err = f.probe(ctx, "/", n.Probe, candidate)
		}
		if ctx.Err() != nil {
			return Tool{}, fmt.Errorf("looking for %s: %w", n.Role, ctx.Err())
		}
		if err != nil {
			debuglog.Fallback(ctx, candidate, err)
			// The failure of a version manager's wrapper (a shim) does not count as a broken tool, because a shim may
			// exist although its tool is not installed.
			if !isShim(candidate) {
				notFound.ProbeFailure = cmp.Or(notFound.ProbeFailure, err.Error())
			}
			continue
		}
		if n.IsCCompiler {
			found.Read = append(found.Read, wrappedCompilerPaths(ctx, found.Path)...)
		}
		found = found.WithEnvironment()
		found.Read = fileinfo.MinimalPaths(slices.Concat(found.Read, fileinfo.SafeToExpose(n.ConfigFiles), found.loadedLibraries(ctx)))
		debuglog.Log(ctx, "tool", "role", n.Role, "path", found.Path, "env", found.Env, "read", found.Read)
		return found, nil
	}
	return notFound, nil
}

// Candidates lists the executables that may satisfy n, the best first.
func (f *Finder) Candidates(n Need, resolved map[string]Tool) []string {
	folders := f.path
	if companion, ok := resolved[n.SameFolderAs]; ok {
		folders = append([]string{filepath.Dir(companion.Path)}, folders...)
	}
	var paths []string
	for _, name := range n.Candidates {
		paths = append(paths, findExecutables(folders, name)...)
	}
	return paths
}

// findExecutables lists the executables of the given name, in the order of folders.
func findExecutables(folders []string, name string) []string {
	var paths []string
	for _, folder := range folders {
		for _, path := range fileinfo.CommandFiles(filepath.Join(folder, name)) {
			if info, err := os.Stat(path); err == nil && fileinfo.IsExecutable(info) {
				paths = append(paths, path)
			}
		}
	}
	return paths
}

// probe runs the executable candidate in the folder dir, with the arguments of p, to learn the tool's real path and the
// folders of its installation.
func (f *Finder) probe(ctx context.Context, dir string, p Probe, candidate string) (Tool, error) {
	if p.Parse == nil { // the tool has no probe
		candidate = f.resolveShim(ctx, candidate)
		return Tool{Path: candidate, Read: fileinfo.InstallationPaths(candidate)}, nil
	}
	stdout, stderr, err := RunUnconfined(ctx, dir, candidate, p.Args)
	if err != nil {
		return Tool{}, err
	}
	if p.OnStderr {
		stdout = stderr
	}
	path, folders, err := p.Parse(stdout)
	if err != nil {
		return Tool{}, err
	}
	info, err := os.Stat(path)
	if err != nil || !fileinfo.IsExecutable(info) {
		return Tool{}, errNoPath
	}
	read := fileinfo.MinimalPaths(append(fileinfo.SafeToExpose(folders), fileinfo.InstallationPaths(path)...))
	return Tool{Path: path, Read: read, ProbeOutput: string(stdout)}, nil
}

// RunUnconfined runs one of this machine's tools outside the sandbox and returns its output. The tool runs in
// the folder dir, with env added to its environment.
func RunUnconfined(ctx context.Context, dir, path string, args []string, env ...string) (stdout, stderr []byte, err error) {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	command := exec.CommandContext(ctx, path, args...)
	command.Dir = dir
	command.Env = append(probeEnvironment(command.Environ()), env...)
	debuglog.Log(ctx, "ask a tool", "command", command.Args, "dir", dir)
	command.WaitDelay = time.Second
	var out, errs bytes.Buffer
	command.Stdout, command.Stderr = &out, &errs
	// The tool has succeeded even if a helper process keeps its output open.
	if err := command.Run(); err != nil && !errors.Is(err, exec.ErrWaitDelay) {
		if errors.Is(ctx.Err(), context.DeadlineExceeded) { // On Windows, a killed process seems to exit with status 1.
			return nil, nil, fmt.Errorf("%s did not answer in time", path)
		}
		return nil, nil, fmt.Errorf("%s ended with %w and said %q", path, err, failure.OneLine(errs.Bytes()))
	}
	return out.Bytes(), errs.Bytes(), nil
}

// FindFileOnly returns the first program of that name on the search path, or the zero Tool. The result's Read field, which
// lists what a confined program may read, has only the executable and not its installation.
func (f *Finder) FindFileOnly(name string) Tool {
	if paths := f.OnPath(name); len(paths) > 0 {
		return Tool{Path: paths[0], Read: paths[:1]}
	}
	return Tool{}
}

// SystemTool returns the program at path without running it, or the zero tool if there is none or
// it is outside the system's folders.
func SystemTool(path string) Tool {
	resolved, err := filepath.EvalSymlinks(path)
	if err != nil || !filepath.IsAbs(path) {
		return Tool{}
	}
	info, err := os.Stat(resolved)
	if err != nil || !fileinfo.IsExecutable(info) || !fileinfo.InSystem(resolved) {
		return Tool{}
	}
	return Tool{Path: resolved, Read: fileinfo.InstallationPaths(resolved)}
}

// VersionOf returns the first line that a tool prints when run with args, or "".
func VersionOf(ctx context.Context, path string, args []string) string {
	stdout, stderr, err := RunUnconfined(ctx, "/", path, args)
	if err != nil {
		return ""
	}
	return FirstLine(string(stdout) + "\n" + string(stderr))
}

// FirstLine returns the first line of text that is not blank.
func FirstLine(text string) string {
	line, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	return strings.TrimSpace(line)
}

// SearchPath returns a PATH with the tools' folders before the system's.
func SearchPath(tools map[string]Tool) string {
	var folders []string
	for _, role := range slices.Sorted(maps.Keys(tools)) {
		folders = lists.AppendNew(folders, filepath.Dir(tools[role].Path))
	}
	return strings.Join(append(folders, systemPath()), string(filepath.ListSeparator))
}
