package lang

import "isrgrade/runner/toolchain/internal/machine"

// This file describes the tools that the languages need. Role is a tool's placeholder in commands, Candidates
// are its names on PATH, Install completes the advice "install ...", and Probe is a command that makes the tool
// print where it is installed.

// simpleNeed describes a tool that prints its version with --version.
func simpleNeed(role, install string, candidates ...string) machine.Need {
	return machine.Need{Role: role, Candidates: candidates, Install: install, Version: []string{"--version"}}
}

func pythonNeed() machine.Need {
	names, flags := machine.PythonCommands()
	return machine.Need{
		Role: "python", Candidates: names, Install: "Python 3", Version: []string{"--version"},
		Probe: machine.Probe{
			Args: append(flags, "-I", "-c", "import os, site, sys\nassert sys.version_info >= (3,)\n"+
				"print(sys.executable)\nprint(sys.prefix)\nprint(sys.base_prefix)\n"+
				"print('user-base=%s' % site.getuserbase())\nprint('user-site=%s' % site.getusersitepackages())\n"+
				"print('LD_LIBRARY_PATH=%s' % os.environ.get('LD_LIBRARY_PATH', ''))"),
			Parse: machine.ParseToolAndFolders,
		},
	}
}

func nodeNeed() machine.Need {
	return machine.Need{
		Role: "node", Candidates: []string{"node", "nodejs"}, Install: "Node.js", Version: []string{"--version"},
		Probe: machine.Probe{Args: []string{"-p", "process.execPath + '\\nLD_LIBRARY_PATH=' + (process.env.LD_LIBRARY_PATH || '')"}, Parse: machine.ParseToolAndFolders},
	}
}

func rubyNeed() machine.Need {
	n := simpleNeed("ruby", "Ruby", "ruby")
	n.Probe = machine.Probe{Args: []string{"-rrbconfig", "-e", `puts RbConfig.ruby, RbConfig::CONFIG["prefix"]`}, Parse: machine.ParseToolAndFolders}
	return n
}

func goNeed() machine.Need {
	return machine.Need{
		Role: "go", Candidates: []string{"go"}, Install: "Go", Version: []string{"version"},
		Probe: machine.Probe{Args: []string{"env", "GOROOT", "GOVERSION"}, Parse: machine.ParseRootOf("go")},
	}
}

func javaNeed() machine.Need {
	return machine.Need{
		Role: "java", Candidates: []string{"java"}, Install: "a Java development kit (JDK)", Version: []string{"-version"},
		Probe: machine.Probe{
			// Ask for UTF-8, because on Windows Java would print the path in the native code page. The
			// property is set under two names, because Java 19 renamed it.
			Args:     []string{"-Dsun.stderr.encoding=UTF-8", "-Dstderr.encoding=UTF-8", "-XshowSettings:properties", "-version"},
			OnStderr: true, Parse: machine.ParseJavaHome,
		},
	}
}

func javacNeed() machine.Need {
	return machine.Need{
		Role: "javac", Candidates: []string{"javac"}, SameFolderAs: "java",
		Install: "a Java development kit (JDK), not only the runtime", Version: []string{"-version"},
	}
}

// CCNeed describes the C compiler.
func CCNeed() machine.Need { return simpleNeed("cc", "a C compiler such as gcc", "gcc", "cc", "clang") }

// RustcNeed describes the Rust compiler.
func RustcNeed() machine.Need {
	return machine.Need{
		Role: "rustc", Candidates: []string{"rustc"}, Install: "Rust", Version: []string{"--version"},
		Probe: machine.Probe{Args: []string{"--print", "sysroot"}, Parse: machine.ParseRootOf("rustc")},
	}
}

// CargoNeed describes Cargo.
func CargoNeed() machine.Need {
	return machine.Need{
		Role: "cargo", Candidates: []string{"cargo"}, SameFolderAs: "rustc", Install: "Rust with Cargo",
		Version: []string{"--version"},
	}
}

// MakeNeed describes make.
func MakeNeed() machine.Need { return simpleNeed("make", "make", "make", "gmake") }

// CMakeNeed describes CMake.
func CMakeNeed() machine.Need { return simpleNeed("cmake", "CMake", "cmake") }
