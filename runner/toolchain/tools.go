package toolchain

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"isrgrade/internal/debuglog"
	"isrgrade/runner/internal/tempfolder"
)

// probeTime limits one run of a tool. A first start from a cold disk may take seconds.
const probeTime = 20 * time.Second

// Tools finds this machine's compilers and interpreters on a search path, and caches them. It is
// safe for concurrent use.
type Tools struct {
	finder  *toolFinder
	samples sync.Map   // *sampleRun by language
	cleared sync.Map   // the folders from which leftovers were removed
	warming sync.Mutex // held while Go's library is compiled, so that it is compiled once
}

// toolFinder finds tools on a search path, each once. It is safe for concurrent use.
type toolFinder struct {
	path    []string
	dir     string // where tools are probed, which decides the version that a version manager picks
	project string // the user's own folder, if tools may be found in it

	mu      sync.Mutex
	lookups map[string]*lookup
}

// newFinder returns a finder for path, a list of folders as in the variable PATH.
func newFinder(path string) *toolFinder {
	// In the root folder, no file of a submission (.python-version, rust-toolchain.toml) affects a tool.
	return &toolFinder{path: absolutePaths(path), dir: "/", lookups: map[string]*lookup{}}
}

// tool is a compiler or interpreter that was found.
type tool struct {
	path string   // absolute; the real one, not a shim
	read []string // what a confined program must be able to read to use it
	env  []string // the variables that it needs
	// identity differs between versions of the tool.
	identity string
	// failure is why the best candidate's probe failed, if path is empty.
	failure string
}

// answers returns the lines of the form name=value in the probe's output.
func (t tool) answers() map[string]string {
	answers := map[string]string{}
	for line := range strings.Lines(t.identity) {
		if name, value, found := strings.Cut(strings.TrimSpace(line), "="); found {
			answers[name] = value
		}
	}
	return answers
}

// NewTools returns the tools on path, a list of folders as in the variable PATH.
func NewTools(path string) *Tools { return &Tools{finder: newFinder(path)} }

// resolve returns the tools of the named language by role. A missing tool is a *UsageError about
// subject, and a broken one a *MachineError.
func (t *toolFinder) resolve(ctx context.Context, subject, name string, needs []need) (map[string]tool, error) {
	resolved := map[string]tool{}
	for _, n := range needs {
		found, err := t.find(ctx, n, resolved)
		if err != nil {
			return nil, err
		}
		if found.failure != "" {
			return nil, &MachineError{What: name + " does not start on this machine: " + found.failure, Remedy: "repair it, or " + n.remedy()}
		}
		if found.path == "" {
			return nil, &UsageError{Subject: subject, What: n.missing(name), Remedy: n.remedy(), Machine: true}
		}
		resolved[n.role] = found
	}
	return resolved, nil
}

// missing returns the message for a tool that was not found.
func (n need) missing(language string) string {
	return fmt.Sprintf("no %s found, which %s needs", strings.Join(n.candidates, " or "), language)
}

// remedy returns the advice for a tool that was not found.
func (n need) remedy() string {
	remedy := fmt.Sprintf("install %s or put it on PATH", n.install)
	if n.otherwise != "" {
		remedy += "; " + n.otherwise
	}
	return remedy
}

// removeLeftovers removes, once for each parent, the folders that killed processes left.
func (t *Tools) removeLeftovers(parent string) {
	if _, done := t.cleared.LoadOrStore(parent, true); !done {
		tempfolder.RemoveLeftovers(parent)
	}
}

// lookup is the result of one search. Concurrent callers wait for it.
type lookup struct {
	mu    sync.Mutex
	known bool
	tool  tool
}

// once returns the result of look, which it calls until it has succeeded for the key.
func (t *toolFinder) once(key string, look func() (tool, error)) (tool, error) {
	t.mu.Lock()
	if t.lookups[key] == nil {
		t.lookups[key] = &lookup{}
	}
	l := t.lookups[key]
	t.mu.Unlock()
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.known {
		return l.tool, nil
	}
	found, err := look()
	if err == nil {
		l.tool, l.known = found, true
	}
	return found, err
}

// find returns the tool for a need. Its path is empty if there is none.
func (t *toolFinder) find(ctx context.Context, n need, resolved map[string]tool) (tool, error) {
	return t.once("role "+n.role, func() (tool, error) {
		if n.inProject != nil && t.project != "" {
			if path := n.inProject(t.project); path != "" {
				return toolAt(ctx, n, path), nil
			}
		}
		found, err := t.firstToAnswer(ctx, n, t.candidates(n, resolved))
		if err == nil && found.path == "" && n.elsewhere != nil {
			found = toolAt(ctx, n, n.elsewhere())
		}
		return found, err
	})
}

// findNamed returns the tool with exactly this name, or the zero tool.
func (t *Tools) findNamed(ctx context.Context, name string) (tool, error) {
	return t.finder.findCommand(ctx, name, needCalled(name))
}

// findCommand resolves the command with exactly this name, using the probe of n.
func (t *toolFinder) findCommand(ctx context.Context, name string, n need) (tool, error) {
	if name == "py" { // the Windows launcher has flags, such as -3, that Python lacks
		n.probe = probe{}
	}
	return t.once("name "+name, func() (tool, error) { return t.firstToAnswer(ctx, n, t.onPath(name)) })
}

// onPath lists the executables with that name on the search path.
func (t *toolFinder) onPath(name string) []string { return lookIn(t.path, name) }

// toolAt returns the static program at path, which may be "", without running it.
func toolAt(ctx context.Context, n need, path string) tool {
	real, err := filepath.EvalSymlinks(path)
	if path == "" || err != nil {
		return tool{}
	}
	debuglog.Log(ctx, "tool", "role", n.role, "path", real)
	return tool{path: real, read: []string{real}}
}

// firstToAnswer returns the first candidate whose probe succeeds.
func (t *toolFinder) firstToAnswer(ctx context.Context, n need, candidates []string) (tool, error) {
	var none tool
	for _, candidate := range candidates {
		found, err := t.ask(ctx, t.dir, n.probe, candidate)
		if err != nil && t.dir != "/" { // the folder may ask for a version that is not installed
			debuglog.Fallback(ctx, candidate+" in "+t.dir, err)
			found, err = t.ask(ctx, "/", n.probe, candidate)
		}
		if ctx.Err() != nil {
			return tool{}, fmt.Errorf("looking for %s: %w", n.role, ctx.Err())
		}
		if err != nil {
			debuglog.Fallback(ctx, candidate, err)
			if !isShim(candidate) { // a shim may exist without its tool
				none.failure = cmp.Or(none.failure, err.Error())
			}
			continue
		}
		found = found.withEnvironment()
		found.read = distinct(slices.Concat(found.read, readable(n.settings), found.loadedLibraries(ctx)))
		debuglog.Log(ctx, "tool", "role", n.role, "path", found.path, "env", found.env, "read", found.read)
		return found, nil
	}
	return none, nil
}

// candidates lists the executables that may satisfy n, the best first.
func (t *toolFinder) candidates(n need, resolved map[string]tool) []string {
	folders := t.path
	if companion, ok := resolved[n.beside]; ok {
		folders = append([]string{filepath.Dir(companion.path)}, folders...)
	}
	var paths []string
	for _, name := range n.candidates {
		paths = append(paths, lookIn(folders, name)...)
	}
	return paths
}

// lookIn lists the executables of the given name, in the order of folders.
func lookIn(folders []string, name string) []string {
	var paths []string
	for _, folder := range folders {
		for _, path := range commandFiles(filepath.Join(folder, name)) {
			if info, err := os.Stat(path); err == nil && isExecutable(info) {
				paths = append(paths, path)
			}
		}
	}
	return paths
}

// ask runs the probe on one candidate, in the folder dir.
func (t *toolFinder) ask(ctx context.Context, dir string, p probe, candidate string) (tool, error) {
	if p.answer == nil {
		candidate = t.behindShim(ctx, candidate)
		return tool{path: candidate, read: installation(candidate)}, nil
	}
	stdout, stderr, err := query(ctx, dir, candidate, p.args)
	if err != nil {
		return tool{}, err
	}
	if p.onStderr {
		stdout = stderr
	}
	path, folders, err := p.answer(stdout)
	if err != nil {
		return tool{}, err
	}
	info, err := os.Stat(path)
	if err != nil || !isExecutable(info) {
		return tool{}, errNoAnswer
	}
	read := distinct(append(readable(folders), installation(path)...))
	return tool{path: path, read: read, identity: string(stdout)}, nil
}

// query runs a tool of this machine, unconfined, in the folder dir and with env added.
func query(ctx context.Context, dir, path string, args []string, env ...string) (stdout, stderr []byte, err error) {
	ctx, cancel := context.WithTimeout(ctx, probeTime)
	defer cancel()
	command := exec.CommandContext(ctx, path, args...)
	command.Dir = dir
	command.Env = append(probeEnvironment(command.Environ()), env...)
	debuglog.Log(ctx, "ask a tool", "command", command.Args, "dir", dir)
	command.WaitDelay = time.Second
	var out, errs bytes.Buffer
	command.Stdout, command.Stderr = &out, &errs
	if err := command.Run(); err != nil {
		return nil, nil, fmt.Errorf("%s ended with %w and said %q", path, err, oneLine(errs.Bytes()))
	}
	return out.Bytes(), errs.Bytes(), nil
}
