package installed

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

// Need describes one tool, such as a compiler, that a language needs, and how to find it.
type Need struct {
	Role         string   // the tool's placeholder in commands, such as "cc" for {cc}
	Candidates   []string // names on the search path, the best first
	SameFolderAs string   // the Role of an earlier tool whose folder is searched first
	Probe        Probe    // how to ask the tool where it is installed; optional
	Install      string   // what the user is told to install if the tool is not found
	Version      []string // the arguments that make the tool print its version
	VersionEnv   []string // the environment in which it prints nothing else, if it is confined
	ConfigFiles  []string // files and folders that the tool reads outside its installation
	// Listed is the name in the list of package versions that this tool's version is compared with. It is optional.
	Listed string
	// Bundled is set if Candidates names another program that ships with the tool. For example, esbuild
	// is found through tsx.
	Bundled bool
	// IsCCompiler is set if the tool is a compiler of C or C++. If it is found as a wrapper script, the script is asked
	// which compiler it starts.
	IsCCompiler bool
	// OnlyFor says what the tool is needed for, if most programs of the language run without it.
	OnlyFor string

	// FindInProject looks for the tool among the user's own files before the search path is tried.
	// FindFallback looks for it if the search path does not have it. Both are optional, and neither runs
	// a program.
	FindInProject func(folder string) string
	FindFallback  func() string
	// FindFromCandidate returns the tool's path if a candidate's files show it, which saves a slow Probe. Otherwise it
	// returns "". It is optional too.
	FindFromCandidate func(candidate string) string
}

// HasName reports whether name is one of n.Candidates. It ignores a version at the end of a name, as in python3.11.
func (n Need) HasName(name string) bool {
	return slices.ContainsFunc(n.Candidates, func(candidate string) bool {
		return withoutVersion(candidate) == withoutVersion(name)
	})
}

func withoutVersion(name string) string { return strings.TrimRight(name, "0123456789.") }

// MissingMessage returns the message for a tool that was not found.
func (n Need) MissingMessage(language string) string {
	message := fmt.Sprintf("no %s found, which %s needs", strings.Join(n.Candidates, " or "), language)
	if n.OnlyFor != "" {
		message += " for " + n.OnlyFor
	}
	return message
}

// Remedy returns the advice for a tool that was not found.
func (n Need) Remedy() string {
	return fmt.Sprintf("install %s or put it on PATH", n.Install)
}

// Probe is a command that makes a tool print where it is installed. This is needed because the file on the search path may
// be only a wrapper, which is slow or needs files that a confined program cannot see.
type Probe struct {
	Args     []string
	OnStderr bool // the output is on standard error
	// Parse returns the real path of the tool and the folders of its installation.
	Parse func(output []byte) (tool string, folders []string, err error)
}

var errNoPath = errors.New("it does not report where it is installed")

// ParseToolAndFolders parses a probe's output: the tool's path, then its folders, one on each line.
func ParseToolAndFolders(output []byte) (string, []string, error) {
	var paths []string
	for line := range strings.Lines(string(output)) {
		if path := strings.TrimSpace(line); filepath.IsAbs(path) {
			paths = append(paths, path)
		}
	}
	if len(paths) == 0 {
		return "", nil, errNoPath
	}
	return paths[0], paths[1:], nil
}

// ParseRootOf returns a Probe.Parse function for a probe that prints the root of an installation. The tool
// is bin/name below that root.
func ParseRootOf(name string) func([]byte) (string, []string, error) {
	return func(output []byte) (string, []string, error) {
		root, folders, err := ParseToolAndFolders(output)
		if err != nil {
			return "", nil, err
		}
		return filepath.Join(root, "bin", name+fileinfo.ExeSuffix), append(folders, root), nil
	}
}

// ParseJavaHome is the Probe.Parse function for java's list of properties. The folders that it returns
// include those to which Java's configuration files link, because Debian keeps these files in /etc.
func ParseJavaHome(output []byte) (string, []string, error) {
	for line := range strings.Lines(string(output)) {
		name, value, found := strings.Cut(line, "=")
		if !found || strings.TrimSpace(name) != "java.home" {
			continue
		}
		home := strings.TrimSpace(value)
		return filepath.Join(home, "bin", "java"+fileinfo.ExeSuffix), append(linkedFolders(filepath.Join(home, "conf")), home), nil
	}
	return "", nil, errNoPath
}

// linkedFolders returns the folders that contain the targets of the symbolic links in folder, apart from folder itself.
func linkedFolders(folder string) []string {
	entries, _ := filepath.Glob(filepath.Join(folder, "*"))
	var others []string
	for _, entry := range entries {
		target, err := filepath.EvalSymlinks(entry)
		if dir := filepath.Dir(target); err == nil && dir != folder && !slices.Contains(others, dir) {
			others = append(others, dir)
		}
	}
	return others
}
