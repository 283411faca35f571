package installed

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// FoundTool is a compiler or interpreter, with its real path and the first line of its version.
type FoundTool struct {
	Name    string
	Path    string
	Version string
}

// VersionCache caches the versions of tools between runs of isrgrade, so that grading a class again need not
// start every compiler and interpreter. The cache is used only by Survey, which lists the installed
// tools. Prepare always asks the tools themselves.
type VersionCache struct {
	file    string
	mu      sync.Mutex           // guards the fields below
	tools   map[string]FoundTool // keyed by the result of toolKey
	changed bool
}

// OpenVersionCache reads the cache in file, or returns an empty one if it cannot. If file is "", the
// cache is never saved.
func OpenVersionCache(file string) *VersionCache {
	cache := &VersionCache{file: file, tools: map[string]FoundTool{}}
	if text, err := os.ReadFile(file); err == nil && json.Unmarshal(text, &cache.tools) != nil {
		cache.tools = map[string]FoundTool{} // discard a corrupt cache
	}
	return cache
}

// Save writes the cache if it has changed.
func (m *VersionCache) Save() error {
	if m.file == "" || !m.changed {
		return nil
	}
	text, err := json.MarshalIndent(m.tools, "", "  ")
	if err == nil {
		err = os.MkdirAll(filepath.Dir(m.file), 0o700)
	}
	if err == nil {
		err = osfile.WriteFile(m.file, append(text, '\n'), 0o600)
	}
	if err != nil {
		return fmt.Errorf("save the tools' versions: %w", err)
	}
	return nil
}

// Get returns the cached path and version of the tool that n describes. The candidates are the executables that may be
// that tool, and only the first is looked up. Get reports false if nothing is cached or the executable has changed.
func (m *VersionCache) Get(n Need, candidates []string) (FoundTool, bool) {
	if len(candidates) == 0 {
		return FoundTool{}, false
	}
	key, _ := toolKey(n, candidates[0])
	m.mu.Lock()
	defer m.mu.Unlock()
	found, known := m.tools[key]
	return found, known && key != ""
}

// Put caches found, the path and version of the tool that n describes, under the first of the candidate executables. It
// does not cache a script or a wrapper that starts another program, because the version can then change while the file
// stays the same.
func (m *VersionCache) Put(n Need, candidates []string, found FoundTool) {
	if len(candidates) == 0 || found.Version == "" {
		return
	}
	key, resolved := toolKey(n, candidates[0])
	if actual, err := filepath.EvalSymlinks(found.Path); key == "" || err != nil || actual != resolved {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.tools[key], m.changed = found, true
}

// toolKey returns the cache key of the executable candidate, and its path with links resolved. The key is ""
// if the candidate may be a wrapper: a script, or a link to a program of another name.
func toolKey(n Need, candidate string) (key, resolved string) {
	resolved, err := filepath.EvalSymlinks(candidate)
	if err != nil || !strings.Contains(filepath.Base(resolved), filepath.Base(candidate)) || isScript(resolved) {
		return "", resolved
	}
	info, err := os.Stat(resolved)
	if err != nil {
		return "", resolved
	}
	return fmt.Sprintf("%s %q %s %d %d", n.Role, n.Version, resolved, info.Size(), info.ModTime().UnixNano()), resolved
}

func isScript(path string) bool {
	head, _ := fileinfo.HeadOf(path)
	return len(head) == 0 || fileinfo.KindOf(head) == fileinfo.ScriptFile
}
