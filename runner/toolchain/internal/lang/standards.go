package lang

import (
	"regexp"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

func cStandards() Standards {
	return Standards{
		Usual: []string{"-lm"}, Newer: []string{"-lm"},
		ScriptNote: "run_tests.sh cannot build it without -lm. Avoid the functions of math.h.",
	}
}

// cxxStandards returns the standards of C++. It mostly spells C++20 and C++23 as 2a and 2b, because
// more compilers know those names.
func cxxStandards() Standards {
	return Standards{
		Usual:  []string{"-std=gnu++20", "-std=gnu++2b", "-std=gnu++17"},
		Script: "-std=c++17", Newer: []string{"-std=gnu++2b", "-std=gnu++2a"}, Hosted: "C++23",
		ScriptNote: "run_tests.sh cannot build it as C++17; the hosted grader uses C++23.",
		Warnings:   "-Wc++2a-compat", CheckOnly: "-fsyntax-only", Accepts: "-fsyntax-only -x c++ -",
		NewWords: `(?:^|[^.>\w])(?:concept|requires|co_\w+|consteval|constinit|char8_t|u8"|` + // keywords, then names in std
			`span|ranges|views|numbers|expected|identity|format|print|println|lerp|midpoint|barrier|latch)\b`,
	}
}

func rustStandards() Standards {
	return Standards{
		Usual: []string{"--edition 2021", "--edition 2024", "--edition 2015"},
		Newer: []string{"--edition 2024", "--edition 2021", "--edition 2018"}, Hosted: "Rust edition 2024",
		ScriptNote: "run_tests.sh cannot build it as Rust 2015; the hosted grader uses 2024.",
		Warnings:   "-Aunused -Wrust-2018-compatibility -Wrust-2021-compatibility -Wrust-2024-compatibility",
		CheckOnly:  "--emit=metadata", Accepts: "--print sysroot",
	}
}

// MayBreak reports whether a program that has compiled might still fail with the newer standard of the
// course's online grader. That is possible if the compiler printed any output, or if the file uses a
// name in NewWords. Most programs do neither, and so are compiled only once.
func (s Standards) MayBreak(output []byte, file string) bool {
	code := Comment.ReplaceAllString(fileinfo.TextOf(file), "")
	return s.Hosted != "" && (len(output) > 0 || s.NewWords != "" && regexp.MustCompile(s.NewWords).MatchString(code))
}
