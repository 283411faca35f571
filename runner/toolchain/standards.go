package toolchain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/debuglog"
	"isrgrade/runner"
)

// standards describes the versions of a language. Unless noted, a string is a value of {standard}.
type standards struct {
	// usual are tried in order outside a course folder.
	usual []string
	// script is what the course's run_tests.sh uses, and ScriptNote is shown if that fails.
	script, scriptNote string
	// newer are tried in a course folder if Script fails; the first that the compiler supports is used.
	newer []string
	// hosted names the standard of the course's hosted grader, if it is known to be Newer[0].
	hosted string
	// warnings make a build with Script warn of code that a newer standard rejects.
	warnings string
	// newWords is a regular expression for names that a newer standard reserves, because not
	// every compiler warns of them.
	newWords string
	// checkOnly makes the compiler generate no code; it is also a quick way to try a flag.
	checkOnly string
	// accepts are the arguments, after a standard, that succeed if the compiler has it.
	accepts string
}

// in returns the recipe with {standard} replaced. The extra flags are not shown to the user.
func (r recipe) in(standard, extra string) recipe {
	r.language.build = strings.Replace(r.language.build, "{standard}", standard, 1)
	r.language.handBuild = strings.Replace(r.language.handBuild, "{standard}", standard, 1)
	r.standard, r.hiddenFlags = standard, strings.Fields(extra)
	return r
}

// compileInAnyStandard builds r in the first standard that accepts it, and returns that recipe.
func (p *preparer) compileInAnyStandard(ctx context.Context, w buildDir, r recipe, tools map[string]tool, prepared *Prepared) (recipe, error) {
	s := r.language.standards
	if r.course && len(s.newer) > 0 {
		return p.compileForCourse(ctx, w, r, tools, prepared)
	}
	if len(s.usual) == 0 {
		s.usual = []string{""}
	}
	var first, last error
	for _, standard := range s.usual {
		if prepared.Build, last = p.compile(ctx, w, r.in(standard, ""), tools); !isRejection(last) {
			return r.in(standard, ""), last
		}
		debuglog.Fallback(ctx, "the standard "+standard, last)
		if first == nil && p.hasStandard(ctx, r.language, tools, standard) {
			first = last
		}
	}
	return r, cmp.Or(first, last)
}

// compileForCourse accepts a program that either the course's script or its hosted grader builds,
// with a note if the other does not. Errors are those of the newer standard, which decides the
// grade.
func (p *preparer) compileForCourse(ctx context.Context, w buildDir, r recipe, tools map[string]tool, prepared *Prepared) (recipe, error) {
	s := r.language.standards
	var err error
	prepared.Build, err = p.compile(ctx, w, r.in(s.script, s.warnings), tools)
	if err != nil && !isRejection(err) || err == nil && !s.mayBreak(prepared.Build.Output, filepath.Join(w.dir, r.sources[0])) {
		return r.in(s.script, ""), err
	}
	at := slices.IndexFunc(s.newer, func(standard string) bool { return p.hasStandard(ctx, r.language, tools, standard) })
	if at < 0 {
		return r.in(s.script, ""), err
	}
	newer := r.in(s.newer[at], "")
	if err != nil {
		debuglog.Fallback(ctx, "the build of run_tests.sh", err)
		if prepared.Build, err = p.compile(ctx, w, newer, tools); err == nil {
			prepared.Notes = append(prepared.Notes, s.scriptNote)
		}
		return newer, err
	}
	w.out = w.cache // keep the program that was built
	if _, err := p.compile(ctx, w, r.in(s.newer[at], s.checkOnly), tools); isRejection(err) {
		prepared.Notes = append(prepared.Notes, fmt.Sprintf("The course's hosted grader, which gives the grade, uses %s. The program builds with run_tests.sh, but not with %s.", s.hosted, s.newer[at]))
	}
	return r.in(s.script, ""), ctx.Err()
}

// mayBreak reports whether a program that built with that compiler output might fail in the hosted
// grader's standard. Most cannot, and so are compiled only once.
func (s standards) mayBreak(output []byte, file string) bool {
	code := comment.ReplaceAllString(textOf(file), "")
	return s.hosted != "" && (len(output) > 0 || s.newWords != "" && regexp.MustCompile(s.newWords).MatchString(code))
}

// isRejection reports whether a compiler refused a program, as opposed to hitting a limit.
func isRejection(err error) bool {
	var failed *CompileError
	return errors.As(err, &failed) && failed.Outcome.Ending == runner.Exited
}

// hasStandard reports whether the language's compiler knows a standard.
func (p *preparer) hasStandard(ctx context.Context, l language, tools map[string]tool, standard string) bool {
	if l.standards.accepts == "" {
		return true
	}
	compiler := tools[l.compiler()]
	found, _ := p.tools.finder.once("standard "+compiler.path+" "+standard, func() (tool, error) {
		if _, _, err := query(ctx, "/", compiler.path, strings.Fields(standard+" "+l.standards.accepts), compiler.env...); err != nil {
			return tool{}, ctx.Err()
		}
		return compiler, nil
	})
	return found.path != ""
}

// compiler returns the role of the tool that builds the language.
func (l language) compiler() string {
	first, _, _ := strings.Cut(l.build, " ")
	return strings.Trim(first, "{}")
}

func cStandards() standards {
	return standards{
		usual: []string{"-lm"}, newer: []string{"-lm"},
		scriptNote: "The course's run_tests.sh does not link the math library (-lm), so it cannot build this program. Avoid functions of math.h, such as fmax.",
	}
}

// cxxStandards uses the names 2a and 2b, which more compilers know than 20 and 23.
func cxxStandards() standards {
	return standards{
		usual:  []string{"-std=gnu++20", "-std=gnu++2b", "-std=gnu++17"},
		script: "-std=c++17", newer: []string{"-std=gnu++2b", "-std=gnu++2a"}, hosted: "C++23",
		scriptNote: "The course's run_tests.sh uses an older standard, C++17, and cannot build this program. The hosted grader, which gives the grade, uses C++23.",
		warnings:   "-Wc++2a-compat", checkOnly: "-fsyntax-only", accepts: "-fsyntax-only -x c++ -",
		newWords: `(?:^|[^.>\w])(?:concept|requires|co_\w+|consteval|constinit|char8_t|u8"|` + // keywords, then names in std
			`span|ranges|views|numbers|expected|identity|format|print|println|lerp|midpoint|barrier|latch)\b`,
	}
}

func rustStandards() standards {
	return standards{
		usual: []string{"--edition 2021", "--edition 2024", "--edition 2015"},
		newer: []string{"--edition 2024", "--edition 2021", "--edition 2018"}, hosted: "Rust edition 2024",
		scriptNote: "The course's run_tests.sh uses an older standard, Rust edition 2015, and cannot build this program. The hosted grader, which gives the grade, uses edition 2024.",
		warnings:   "-Aunused -Wrust-2018-compatibility -Wrust-2021-compatibility -Wrust-2024-compatibility",
		checkOnly:  "--emit=metadata", accepts: "--print sysroot",
	}
}
