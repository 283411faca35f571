package lang

import (
	"regexp"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

// This file lists the compiler flags that select a version of each language; see [Standards]. Defaults are
// tried in order. The course "Build Kafka" compiles with CourseScript in its local script run_tests.sh, and
// with CourseNewer in its hosted grader.

// cStandards returns the flags for C, which differ only in whether the math library is linked.
func cStandards() Standards {
	return Standards{
		Defaults: []string{"-lm"}, CourseNewer: []string{"-lm"},
		CourseScriptNote: "run_tests.sh cannot build it without -lm. Avoid the functions of math.h.",
	}
}

// cxxStandards returns the standards of C++. It mostly spells C++20 and C++23 as 2a and 2b, because
// more compilers know those names.
func cxxStandards() Standards {
	return Standards{
		Defaults:     []string{"-std=gnu++20", "-std=gnu++2b", "-std=gnu++17"},
		CourseScript: "-std=c++17", CourseNewer: []string{"-std=gnu++2b", "-std=gnu++2a"}, HostedStandardName: "C++23",
		CourseScriptNote: "run_tests.sh cannot build it as C++17; the hosted grader uses C++23.",
		CompatWarnings:   "-Wc++2a-compat", CheckOnlyFlag: "-fsyntax-only", SupportCheck: "-fsyntax-only -x c++ -",
		NewKeywords: `(?:^|[^.>\w])(?:concept|requires|co_\w+|consteval|constinit|char8_t|u8"|` + // keywords, then names in std
			`span|ranges|views|numbers|expected|identity|format|print|println|lerp|midpoint|barrier|latch)\b`,
	}
}

func rustStandards() Standards {
	return Standards{
		Defaults:    []string{"--edition 2021", "--edition 2024", "--edition 2015"},
		CourseNewer: []string{"--edition 2024", "--edition 2021", "--edition 2018"}, HostedStandardName: "Rust edition 2024",
		CourseScriptNote: "run_tests.sh cannot build it as Rust 2015; the hosted grader uses 2024.",
		CompatWarnings:   "-Aunused -Wrust-2018-compatibility -Wrust-2021-compatibility -Wrust-2024-compatibility",
		CheckOnlyFlag:    "--emit=metadata", SupportCheck: "--print sysroot",
	}
}

// MayFailWithNewer reports whether a program that has compiled might still fail with the newer standard of the
// course's online grader. That is possible if the compiler printed any output, or if the file uses a
// name in NewKeywords. Most programs do neither, and so are compiled only once.
func (s Standards) MayFailWithNewer(output []byte, file string) bool {
	code := CComment.ReplaceAllString(fileinfo.TextOf(file), "")
	return s.HostedStandardName != "" && (len(output) > 0 || s.NewKeywords != "" && regexp.MustCompile(s.NewKeywords).MatchString(code))
}
