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
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// probeTimeout limits one run of a tool. A first start from a cold disk may take seconds.
const probeTimeout = 20 * time.Second

// Finder finds tools on a search path and caches the results. It probes a tool, that is, runs it to
// ask where it is installed. A Finder is safe for concurrent use.
type Finder struct {
	path []string
	// probeDir is the working directory in which tools are probed. Version managers such as pyenv choose a
	// tool's version by that directory.
	probeDir   string
	projectDir string // the user's own folder, if tools may be found in it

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
	Read []string // what a confined program must be able to read to use it
	Env  []string // the variables that it needs
	// ProbeOutput is what the tool printed when it was probed. It differs between versions of the
	// tool.
	ProbeOutput string
	// ProbeFailure is set only if Path is empty. It says why the probe of the best candidate failed.
	ProbeFailure string
}

// Properties returns the lines of the form name=value in the probe's output.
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

// lookup is the result of one search. Concurrent callers wait for it.
type lookup struct {
	mu    sync.Mutex
	found bool
	tool  Tool
}

// Cached returns the tool that is cached under key. If there is none, it calls find, and caches
// the result if that found something. A tool that did not answer may do so the next time.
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

// Find returns the tool that satisfies n. If there is none, the result's Path is empty. The map resolved
// holds the tools already found, by role, since n may be looked for beside one of them.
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

// FindCommand resolves the command with exactly this name, using the probe of n.
func (f *Finder) FindCommand(ctx context.Context, name string, n Need) (Tool, error) {
	if name == "py" { // keep the Windows launcher: it takes flags, such as -3, that Python lacks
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

// firstWorking returns the first candidate whose probe succeeds.
func (f *Finder) firstWorking(ctx context.Context, n Need, candidates []string) (Tool, error) {
	var notFound Tool
	for _, candidate := range candidates {
		found, err := f.probe(ctx, f.probeDir, n.Probe, candidate)
		if err != nil && f.probeDir != "/" { // the folder may ask for a version that is not installed
			debuglog.Fallback(ctx, candidate+" in "+f.probeDir, err)
			found, err = f.probe(ctx, "/", n.Probe, candidate)
		}
		if ctx.Err() != nil {
			return Tool{}, fmt.Errorf("looking for %s: %w", n.Role, ctx.Err())
		}
		if err != nil {
			debuglog.Fallback(ctx, candidate, err)
			if !isShim(candidate) { // a version manager's wrapper may exist without its tool
				notFound.ProbeFailure = cmp.Or(notFound.ProbeFailure, err.Error())
			}
			continue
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

// probe runs the probe on one candidate, in the folder dir.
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
		return nil, nil, fmt.Errorf("%s ended with %w and said %q", path, err, failure.OneLine(errs.Bytes()))
	}
	return out.Bytes(), errs.Bytes(), nil
}

// FindFileOnly returns the first program of that name on the search path, with only its own file readable.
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
	for line := range strings.Lines(text) {
		if text := strings.TrimSpace(line); text != "" {
			return text
		}
	}
	return ""
}

// SearchPath returns a PATH with the tools' folders before the system's.
func SearchPath(tools map[string]Tool) string {
	var folders []string
	for _, role := range slices.Sorted(maps.Keys(tools)) {
		folder := filepath.Dir(tools[role].Path)
		if !slices.Contains(folders, folder) {
			folders = append(folders, folder)
		}
	}
	return strings.Join(append(folders, systemPath()), string(filepath.ListSeparator))
}
