package lang

import (
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/installed"
)

// This file lists the compiler flags that select a version of each language; see [Standards]. Defaults are
// tried in order. The course "Build Kafka" compiles with ScriptFlags in its local script run_tests.sh (none for C
// and Rust), and with the first supported HostedFlags in its hosted grader.

// cStandards returns the Standards of C. The usual builds select no version of the language, and differ only in whether
// the math library is linked: the course's script run_tests.sh omits -lm, and all other builds pass it.
func cStandards() Standards {
	// These turn back into warnings what gcc 14 and clang 15 and 16 made errors. For gcc, -fpermissive suffices; clang
	// ignores it, and needs the others. With -fcommon, a header may define a variable, as it could before gcc 10.
	const warnings = "-fcommon -fpermissive -Wno-error=implicit-function-declaration -Wno-error=implicit-int " +
		"-Wno-error=int-conversion -Wno-error=incompatible-pointer-types -Wno-error=return-type"
	return Standards{
		// From gcc 15 on, the default is C23. It rejects a program's own type bool and a call with arguments of a function
		// that is declared with (), and it has bool and nullptr without a header.
		Lenient: []string{
			"-std=gnu17 " + warnings + " -lm",
			"-std=gnu2x -include stdbool.h -Dnullptr=0 " + warnings + " -lm",
		},
		// The flag -pthread defines _REENTRANT, and so keeps the oldest functions of POSIX, such as strtok_r. The
		// call of a hidden function must be an error, because its result would be cut to an int.
		Strict: []string{
			"-std=c17 -U_REENTRANT -fcommon -Werror=implicit-function-declaration -lm",
			"-std=c2x -fcommon -Werror=implicit-function-declaration -lm",
			"-std=c17 -D_POSIX_C_SOURCE=200809L -fcommon -Werror=implicit-function-declaration -lm",
		},
		Defaults: []string{"-lm"}, HostedFlags: []string{"-lm"},
		ScriptNote: "run_tests.sh cannot build it without -lm. Avoid the functions of math.h.",
	}
}

// cxxStandards returns the standards of C++. It mostly spells C++20 and C++23 as 2a and 2b, because
// more compilers know those names.
func cxxStandards() Standards {
	// Some releases of the standard library include these headers as part of others. The small ones are tried alone
	// first, because the names in the others can clash with a program's own.
	const small = " -include cstdint -include cstdio -include cstdlib -include cstring -include climits -include cctype"
	const large = " -include algorithm -include array -include functional -include iterator -include limits" +
		" -include memory -include optional -include stdexcept -include string -include tuple -include utility"
	return Standards{
		Lenient:  []string{"-std=gnu++2a" + small, "-std=gnu++2b" + small + large},
		Defaults: []string{"-std=gnu++20", "-std=gnu++2b", "-std=gnu++17", cxx26},
		Newest:   cxx26, NewestLenient: cxx26 + small + large,
		Backport:    keepTemporaries,
		Features:    cxxFeatures(),
		ScriptFlags: "-std=c++17", HostedFlags: []string{"-std=gnu++2b", "-std=gnu++2a"}, HostedStandardName: "C++23",
		ScriptNote:     "run_tests.sh cannot build it as C++17; the hosted grader probably uses C++23.",
		CompatWarnings: "-Wc++2a-compat", CheckOnlyFlag: "-fsyntax-only", StandardProbeArgs: "-fsyntax-only -x c++ -",
		// The first line has new keywords, and the second has new names in the namespace std.
		NewKeywords: `(?:^|[^.>\w])(?:concept|requires|co_\w+|consteval|constinit|char8_t|u8"|` +
			`span|ranges|views|numbers|expected|identity|format|print|println|lerp|midpoint|barrier|latch)\b`,
	}
}

const cxx26 = "-std=gnu++26"

var (
	// These match the lines that a compiler quotes in its errors.
	importOfStd = regexp.MustCompile(`\bimport\s+std\s*[;.]`)
	reflection  = regexp.MustCompile(`(?m)^[^/"\n]*(?:\^\^ ?[\w:]|\bstd::meta\b)`)
	// contractHandler matches the linker's error for a program with contracts.
	contractHandler = regexp.MustCompile(`undefined reference to .handle_contract_violation`)
	// previewAdvice matches the flag that javac advises in every locale.
	previewAdvice = regexp.MustCompile(`--enable-preview`)
)

// cxxFeatures returns the features of C++ that GCC turns on by flags, from version 16 on.
func cxxFeatures() []Feature {
	const compileStd = "--compile-std-module" // takes seconds, and leaves its result in gcm.cache
	const modules = " -fmodules " + compileStd
	return []Feature{
		{
			Symptom: importOfStd, FirstBuildFlag: compileStd,
			Flags: func(standard string, _ map[string]installed.Tool) []string {
				if standard == cxx26 {
					return []string{cxx26 + modules}
				}
				return []string{"-std=gnu++23" + modules, cxx26 + " -freflection" + modules}
			},
		},
		{
			Symptom: reflection,
			Flags:   func(string, map[string]installed.Tool) []string { return []string{cxx26 + " -freflection"} },
		},
		{
			Symptom: contractHandler,
			Flags: func(string, map[string]installed.Tool) []string {
				// These flags come before the sources, where the linker would otherwise take nothing from a library.
				return []string{cxx26 + " -Wl,--whole-archive,-lstdc++exp,--no-whole-archive"}
			},
		},
	}
}

func javaStandards() Standards {
	preview := Feature{
		Symptom: previewAdvice,
		Flags: func(_ string, tools map[string]installed.Tool) []string {
			// javac has previews only for its own release, which must be named.
			release := javaRelease.FindStringSubmatch(tools["java"].ProbeOutput)
			if release == nil {
				return nil
			}
			return []string{"--source " + release[1] + " --enable-preview"}
		},
		Adapt: func(l Language) Language {
			l.Run = strings.Replace(l.Run, " ", " --enable-preview ", 1)
			l.ManualRun = strings.Replace(l.ManualRun, " ", " --enable-preview ", 1)
			return l
		},
	}
	return Standards{Features: []Feature{preview}}
}

var javaRelease = regexp.MustCompile(`\bjava\.specification\.version = (\d\d+)`)

func rustStandards() Standards {
	return Standards{
		Defaults:    []string{"--edition 2021", "--edition 2024", "--edition 2015"},
		HostedFlags: []string{"--edition 2024", "--edition 2021", "--edition 2018"}, HostedStandardName: "Rust edition 2024",
		ScriptNote:     "run_tests.sh cannot build it as Rust 2015; the hosted grader probably uses 2024.",
		CompatWarnings: "-Aunused -Wrust-2018-compatibility -Wrust-2021-compatibility -Wrust-2024-compatibility",
		CheckOnlyFlag:  "--emit=metadata", StandardProbeArgs: "--print sysroot",
	}
}

// MayFailWithNewer reports whether a program that compiled with ScriptFlags might still fail with the newer standard of
// the course's online grader. That is possible if the compiler printed any output, which may come from CompatWarnings, or
// if the file uses a name in NewKeywords. For most programs neither holds, and so they are compiled only once.
func (s Standards) MayFailWithNewer(output []byte, file string) bool {
	code := CodeOf(file)
	return s.HostedStandardName != "" && (len(output) > 0 || s.NewKeywords != "" && regexp.MustCompile(s.NewKeywords).MatchString(code))
}

// keepTemporaries makes GCC 15 and later keep the temporaries in the range of a for loop alive, as C++23 does.
const keepTemporaries = "-frange-for-ext-temps"

// newerStandard returns the variant for a standard that changes the meaning of some programs. A build that had one of
// the flags in same has that meaning already.
func newerStandard(name string, standards Standards, same ...string) Variant {
	return Variant{
		Name: name,
		Note: "The program was built as " + name + ", because it gets fewer points in an older version.",
		Adapt: func(l Language) Language {
			l.Standards = standards
			return l
		},
		MayDiffer: func(_ Language, standard string) bool {
			return !slices.ContainsFunc(same, func(flag string) bool { return strings.Contains(standard, flag) })
		},
	}
}

func cxxVariants() []Variant {
	const cxx23 = "-std=gnu++2b"
	standards := Standards{Defaults: []string{cxx23}, Lenient: cxxStandards().Lenient[1:]}
	return []Variant{newerStandard("C++23", standards, cxx23, "-std=gnu++23", cxx26, keepTemporaries)}
}

// rustVariants returns the edition 2024, which drops some temporaries earlier.
func rustVariants() []Variant {
	const edition = "--edition 2024"
	return []Variant{newerStandard("Rust 2024", Standards{Defaults: []string{edition}}, edition)}
}
