package toolchain

import (
	"bufio"
	"bytes"
	"errors"
	"path/filepath"
	"strings"
)

// probe is a command that makes a candidate print where it is installed. The name on the search
// path may be a shim that is slow or needs files that a confined program cannot see.
type probe struct {
	args     []string
	onStderr bool // the output is on standard error
	// answer returns the real path of the tool and the folders of its installation.
	answer func(output []byte) (tool string, folders []string, err error)
}

var errNoAnswer = errors.New("it does not report where it is installed")

func pythonNeed() need {
	names, flags := pythonCommands()
	return need{
		role: "python", candidates: names, install: "Python 3", version: []string{"--version"},
		probe: probe{
			args: append(flags, "-I", "-c", "import os, site, sys\nassert sys.version_info >= (3,)\n"+
				"print(sys.executable)\nprint(sys.prefix)\nprint(sys.base_prefix)\n"+
				"print('user-base=%s' % site.getuserbase())\nprint('user-site=%s' % site.getusersitepackages())\n"+
				"print('LD_LIBRARY_PATH=%s' % os.environ.get('LD_LIBRARY_PATH', ''))"),
			answer: toolThenFolders,
		},
	}
}

func nodeNeed() need {
	return need{
		role: "node", candidates: []string{"node", "nodejs"}, install: "Node.js", version: []string{"--version"},
		probe: probe{args: []string{"-p", "process.execPath + '\\nLD_LIBRARY_PATH=' + (process.env.LD_LIBRARY_PATH || '')"}, answer: toolThenFolders},
	}
}

func rubyNeed() need {
	return need{
		role: "ruby", candidates: []string{"ruby"}, install: "Ruby", version: []string{"--version"},
		probe: probe{
			args:   []string{"-rrbconfig", "-e", `puts RbConfig.ruby, RbConfig::CONFIG["prefix"]`},
			answer: toolThenFolders,
		},
	}
}

func goNeed() need {
	return need{
		role: "go", candidates: []string{"go"}, install: "Go", version: []string{"version"},
		probe: probe{args: []string{"env", "GOROOT", "GOVERSION"}, answer: binIn("go")},
	}
}

func javaNeed() need {
	return need{
		role: "java", candidates: []string{"java"}, install: "a Java development kit (JDK)", version: []string{"-version"},
		probe: probe{
			// On Windows, Java would print the path in the native code page. Java 19 renamed the property.
			args:     []string{"-Dsun.stderr.encoding=UTF-8", "-Dstderr.encoding=UTF-8", "-XshowSettings:properties", "-version"},
			onStderr: true, answer: javaHome,
		},
	}
}

func javacNeed() need {
	return need{
		role: "javac", candidates: []string{"javac"}, beside: "java",
		install: "a Java development kit (JDK), not only the runtime", version: []string{"-version"},
	}
}

func ccNeed() need {
	return need{
		role: "cc", candidates: []string{"gcc", "cc", "clang"}, install: "a C compiler such as gcc",
		version: []string{"--version"},
	}
}

func cxxNeed() need {
	return need{
		role: "cxx", candidates: []string{"g++", "c++", "clang++"}, install: "a C++ compiler such as g++",
		version: []string{"--version"},
	}
}

func rustcNeed() need {
	return need{
		role: "rustc", candidates: []string{"rustc"}, install: "Rust", version: []string{"--version"},
		probe: probe{args: []string{"--print", "sysroot"}, answer: binIn("rustc")},
	}
}

func cargoNeed() need {
	return need{
		role: "cargo", candidates: []string{"cargo"}, beside: "rustc", install: "Rust with Cargo",
		version: []string{"--version"},
	}
}

func kotlincNeed() need {
	return need{
		role: "kotlinc", candidates: []string{"kotlinc"}, install: "the Kotlin compiler", version: []string{"-version"},
	}
}

func makeNeed() need {
	return need{
		role: "make", candidates: []string{"make", "gmake"}, install: "make", version: []string{"--version"},
	}
}

// toolThenFolders parses a probe's output: the tool's path, then its folders, one on each line.
func toolThenFolders(output []byte) (string, []string, error) {
	var paths []string
	for lines := bufio.NewScanner(bytes.NewReader(output)); lines.Scan(); {
		if path := strings.TrimSpace(lines.Text()); filepath.IsAbs(path) {
			paths = append(paths, path)
		}
	}
	if len(paths) == 0 {
		return "", nil, errNoAnswer
	}
	return paths[0], paths[1:], nil
}

// binIn returns a parser for a probe that prints the root of an installation with bin/name.
func binIn(name string) func([]byte) (string, []string, error) {
	return func(output []byte) (string, []string, error) {
		root, folders, err := toolThenFolders(output)
		if err != nil {
			return "", nil, err
		}
		return filepath.Join(root, "bin", name+exeSuffix), append(folders, root), nil
	}
}

// javaHome parses java's list of properties. It includes the folders that the configuration links
// to, because Debian keeps that in /etc.
func javaHome(output []byte) (string, []string, error) {
	for lines := bufio.NewScanner(bytes.NewReader(output)); lines.Scan(); {
		name, value, found := strings.Cut(lines.Text(), "=")
		if !found || strings.TrimSpace(name) != "java.home" {
			continue
		}
		home := strings.TrimSpace(value)
		return filepath.Join(home, "bin", "java"+exeSuffix), append(linkedFolders(filepath.Join(home, "conf")), home), nil
	}
	return "", nil, errNoAnswer
}

// linkedFolders returns the other folders that links in folder lead to.
func linkedFolders(folder string) []string {
	entries, err := filepath.Glob(filepath.Join(folder, "*"))
	if err != nil {
		return nil
	}
	var outside []string
	seen := map[string]bool{folder: true}
	for _, entry := range entries {
		target, err := filepath.EvalSymlinks(entry)
		if err != nil || seen[filepath.Dir(target)] {
			continue
		}
		seen[filepath.Dir(target)] = true
		outside = append(outside, filepath.Dir(target))
	}
	return outside
}
