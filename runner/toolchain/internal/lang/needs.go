package lang

import "isrgrade/runner/toolchain/internal/installed"

// This file describes the tools that the languages need. Role is a tool's placeholder in commands, Candidates
// are its names on PATH, Install completes the advice "install ...", and Probe is a command that makes the tool
// print where it is installed.

// simpleNeed describes a tool that prints its version with --version.
func simpleNeed(role, install string, candidates ...string) installed.Need {
	return installed.Need{Role: role, Candidates: candidates, Install: install, Version: []string{"--version"}}
}

func pythonNeed() installed.Need {
	names, flags := installed.PythonCommands()
	return installed.Need{
		Role: "python", Listed: "Python", Candidates: names, Install: "Python 3", Version: []string{"--version"},
		Probe: installed.Probe{
			Args: append(flags, "-I", "-c", "import os, site, sys\nassert sys.version_info >= (3,)\n"+
				"print(sys.executable)\nprint(sys.prefix)\nprint(sys.base_prefix)\n"+
				"print('user-base=%s' % site.getuserbase())\nprint('user-site=%s' % site.getusersitepackages())\n"+
				"print('LD_LIBRARY_PATH=%s' % os.environ.get('LD_LIBRARY_PATH', ''))"),
			Parse: installed.ParseToolAndFolders,
		},
	}
}

func nodeNeed() installed.Need {
	return installed.Need{
		Role: "node", Listed: "Node.js", Candidates: []string{"node", "nodejs"},
		Install: "Node.js", Version: []string{"--version"},
		Probe: installed.Probe{Args: []string{"-p", "process.execPath + '\\nLD_LIBRARY_PATH=' + (process.env.LD_LIBRARY_PATH || '')"}, Parse: installed.ParseToolAndFolders},
	}
}

func rubyNeed() installed.Need {
	n := simpleNeed("ruby", "Ruby", "ruby")
	n.Probe = installed.Probe{Args: []string{"-rrbconfig", "-e", `puts RbConfig.ruby, RbConfig::CONFIG["prefix"]`}, Parse: installed.ParseToolAndFolders}
	return n
}

func goNeed() installed.Need {
	return installed.Need{
		Role: "go", Listed: "Go", Candidates: []string{"go"}, Install: "Go", Version: []string{"version"},
		Probe: installed.Probe{Args: []string{"env", "GOROOT", "GOVERSION"}, Parse: installed.ParseRootOf("go")},
	}
}

func javaNeed() installed.Need {
	return installed.Need{
		Role: "java", Listed: "Java", Candidates: []string{"java"},
		Install: "a Java development kit (JDK)", Version: []string{"-version"},
		Probe: installed.Probe{
			// Ask for UTF-8, because on Windows Java would print the path in the native code page. The
			// property is set under two names, because Java 19 renamed it.
			Args:     []string{"-Dsun.stderr.encoding=UTF-8", "-Dstderr.encoding=UTF-8", "-XshowSettings:properties", "-version"},
			OnStderr: true, Parse: installed.ParseJavaHome,
		},
	}
}

func javacNeed() installed.Need {
	return installed.Need{
		Role: "javac", Candidates: []string{"javac"}, SameFolderAs: "java",
		Install: "a Java development kit (JDK), not only the runtime", Version: []string{"-version"},
	}
}

func ccNeed() installed.Need {
	n := simpleNeed("cc", "a C compiler such as gcc", "gcc", "cc", "clang")
	n.IsCCompiler, n.Listed = true, "GCC"
	return n
}

func cxxNeed() installed.Need {
	n := simpleNeed("cxx", "a C++ compiler such as g++", "g++", "c++", "clang++")
	n.IsCCompiler, n.Listed = true, "GCC"
	return n
}

func rustcNeed() installed.Need {
	return installed.Need{
		Role: "rustc", Listed: "Rust", Candidates: []string{"rustc"}, Install: "Rust", Version: []string{"--version"},
		Probe: installed.Probe{Args: []string{"--print", "sysroot"}, Parse: installed.ParseRootOf("rustc")},
	}
}

// CargoNeed describes Cargo.
func CargoNeed() installed.Need {
	return installed.Need{
		Role: "cargo", Candidates: []string{"cargo"}, SameFolderAs: "rustc", Install: "Rust with Cargo",
		Version: []string{"--version"},
	}
}

// MakeNeed describes make.
func MakeNeed() installed.Need { return simpleNeed("make", "make", "make", "gmake") }

// CMakeNeed describes CMake.
func CMakeNeed() installed.Need {
	n := simpleNeed("cmake", "CMake", "cmake")
	n.Listed = "CMake"
	return n
}

// NinjaNeed describes Ninja.
func NinjaNeed() installed.Need { return simpleNeed("ninja", "Ninja", "ninja") }

// GeneratorNeeds describes the tools with which CMake can build.
func GeneratorNeeds() []installed.Need {
	return []installed.Need{MakeNeed(), NinjaNeed(), simpleNeed("mingw32-make", "MinGW", "mingw32-make")}
}
