package lang

import (
	"isrgrade/runner/source/sourceedit"
	"isrgrade/runner/source/sourceline"
)

// This file has the commands and parsers that help to find a faulty line in each compiled language. The
// fields and the placeholders in braces are explained at [Diagnostics] and [Language].

// compileSupport holds the arguments with which a C compiler compiles support.c, the helper file that
// is linked into a debug build.
const compileSupport = " -x c -O1 -fPIC -c -o {out}/support.o {out}/support.c"

// cDiagnostics returns the diagnostics of C or C++, for gcc and clang. The argument compiler is the
// compiler's placeholder, and compile is the build command without optimization flags.
func cDiagnostics(compiler, compile string, edits *sourceedit.Syntax) Diagnostics {
	return Diagnostics{
		EditSyntax:             edits,
		QuickBuildReplacements: []string{" -O2 ", " -O0 -w "}, // a quick build replaces the first string with the second
		ParseStack:             sourceline.NativeStack,
		FindLoop:               sourceline.NativeLoop,
		// A build of a mutant schema must report all errors, but clang stops after 20. It may be installed as gcc, and the
		// real gcc rejects these flags, so they go into a variable that only clang reads: + adds a flag, and # does so silently.
		QuickBuildEnv: []string{"CCC_OVERRIDE_OPTIONS=#+-ferror-limit=0 +-fno-caret-diagnostics +-fno-spell-checking"},
		// With -fsanitize-undefined-trap-on-error, a failed check executes a trap instruction. The sanitizers then need
		// neither a runtime library nor shadow memory. With -fstack-clash-protection, support.c can recognize a stack overflow.
		DebugBuild: []string{compiler + compileSupport,
			compile + " -O0 -g -fstack-clash-protection -fsanitize-coverage=trace-pc" +
				" -fsanitize=bounds,return -fsanitize-undefined-trap-on-error {out}/support.o"},
		// The flag -O2 is needed because gcc warns of uninitialized variables and of array bounds only when it optimizes.
		// The macro __USE_MINGW_ANSI_STDIO keeps an old MinGW from warning of the format %lld.
		WarningBuild: compile + " -O2 -Wall -Wextra -D__USE_MINGW_ANSI_STDIO=1",
		Warnings: sourceline.Warnings{
			Read: sourceline.CWarnings,
			Codes: "parentheses empty-body unused-comparison unused-value misleading-indentation uninitialized sometimes-uninitialized" +
				" maybe-uninitialized return-type return-local-addr return-stack-address infinite-recursion div-by-zero division-by-zero" +
				" tautological-compare tautological-overlap-compare tautological-constant-out-of-range-compare type-limits bool-compare" +
				" bool-operation logical-not-parentheses int-in-bool-context address string-compare self-assign self-assign-field" +
				" dangling-else implicit-fallthrough sizeof-pointer-memaccess sizeof-pointer-div sizeof-array-argument" +
				" memset-transposed-args array-bounds overflow constant-conversion int-conversion format",
			// These warnings are ignored. The last alternative of the pattern matches the warning about a printf format
			// for long long with an argument of type int64_t, or the reverse.
			Harmless: `&&.+ within .+\|\||unnecessary parentheses|type .+\blong\b.+ has type .+\blong\b`,
		},
	}
}

func cxxDiagnostics() Diagnostics {
	d := cDiagnostics("{cxx}", "{cxx} {standard} -pthread -o {program} {sources}", sourceedit.CXX())
	// Most of an optimized build goes into the library's templates, whose warnings do not count. With these flags, gcc
	// compiles only the templates that are inline, and the linker does not miss the others.
	d.WarningBuild += " -fno-implicit-templates -r"
	return d
}

func rustDiagnostics(linker string) Diagnostics {
	// These builds omit -O, which would make rustc enable the code under debug_assertions. The graded build never runs
	// that code, so it is disabled explicitly.
	rustc := "{rustc} {standard} -C debug-assertions=off --crate-name program" + linker + " -o {program} {main}"
	return Diagnostics{
		EditSyntax:             sourceedit.Rust(),
		QuickBuildReplacements: []string{" -O ", " -C debug-assertions=off -C strip=debuginfo -A warnings --cap-lints allow --error-format=short "},
		ParseStack:             sourceline.RustStack,
		FindLoop:               sourceline.NativeLoop,
		DebugBuild: []string{"{cc}" + compileSupport,
			rustc + " -g -C passes=sancov-module -C llvm-args=-sanitizer-coverage-level=3" +
				" -C llvm-args=-sanitizer-coverage-trace-pc -C llvm-args=-sanitizer-coverage-prune-blocks=0 -C link-arg={out}/support.o"},
		CheckedBuild:        rustc + " -C overflow-checks=on",
		CheckedErrorPattern: `attempt to [a-z ]{1,30} with overflow`,
		WarningBuild:        rustc + " --emit=metadata --error-format=json",
		Warnings: sourceline.Warnings{
			Read: sourceline.RustcWarnings,
			Codes: "unused_must_use path_statements unused_comparisons unconditional_recursion unreachable_code unreachable_patterns" +
				" unused_assignments",
			Harmless: "unused `(std::result::)?Result`",
		},
	}
}

// goDiagnostics returns the diagnostics of Go. The go vet command omits the analyzers that read every
// imported package, such as printf, because they take seconds.
func goDiagnostics() Diagnostics {
	return Diagnostics{
		EditSyntax: sourceedit.Go(),
		// The flag -e reports all errors of a mutant schema, in the main package and in those of the module.
		QuickBuildReplacements: []string{" build ", " build -gcflags=-e -gcflags=./...=-e -ldflags=-s "},
		ParseStack:             sourceline.GoStack,
		FindLoop:               sourceline.GoLoop,
		WarningBuild:           "{go} vet -json -assign -bools -unreachable -unusedresult -stringintconv -nilfunc -shift {sources}",
		Warnings:               sourceline.Warnings{Read: sourceline.VetWarnings, Codes: "assign bools unreachable unusedresult stringintconv nilfunc shift"},
	}
}

func javaDiagnostics() Diagnostics {
	return Diagnostics{
		EditSyntax: sourceedit.Java(),
		// With should-stop, javac reports unreachable code together with the errors of types, and not after them.
		QuickBuildReplacements: []string{
			" -d ", " -nowarn -Xmaxerrs 9999 -XDshould-stop.ifError=FLOW -d ",
		},
		ParseStack:   sourceline.JavaStack,
		FindLoop:     sourceline.JavaLoop,
		WarningBuild: javac + " -J-Duser.language=en -Xprefer:source -Xlint {standard} -d {out} {sources}",
		Warnings:     sourceline.Warnings{Read: sourceline.JavacWarnings, Codes: "empty fallthrough divzero lossy-conversions finally overrides"},
	}
}
