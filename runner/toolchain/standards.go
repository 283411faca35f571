package toolchain

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/debuglog"
	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/machine"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// compileInAnyStandard builds r with each standard (version of the language, such as C++20) in turn,
// until one accepts the program. It returns the recipe with that standard filled in.
func (p *preparer) compileInAnyStandard(ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]machine.Tool, prepared *Prepared) (recipe.Recipe, error) {
	s := r.Language.Standards
	if r.Course && len(s.Newer) > 0 {
		return p.compileForCourse(ctx, w, r, tools, prepared)
	}
	if len(s.Usual) == 0 {
		s.Usual = []string{""}
	}
	var first, last error
	for _, standard := range s.Usual {
		if prepared.Build, last = p.compile(ctx, w, r.WithStandard(standard, ""), tools); !isRejection(last) {
			return r.WithStandard(standard, ""), last
		}
		debuglog.Fallback(ctx, "the standard "+standard, last)
		if first == nil && p.hasStandard(ctx, r.Language, tools, standard) {
			first = last
		}
	}
	return r, cmp.Or(first, last)
}

// compileForCourse builds a program from a folder of the course "Build Kafka". The course compiles
// with two different standards: an older one in its local script run_tests.sh, and a newer one in its
// online grader. The program is accepted if it builds with either, and gets a risk if it fails with
// the other. If both fail, the errors of the newer standard are returned, because the online grader
// decides the grade.
func (p *preparer) compileForCourse(ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]machine.Tool, prepared *Prepared) (recipe.Recipe, error) {
	s := r.Language.Standards
	var err error
	prepared.Build, err = p.compile(ctx, w, r.WithStandard(s.Script, s.Warnings), tools)
	if err != nil && !isRejection(err) || err == nil && !s.MayBreak(prepared.Build.Output, filepath.Join(w.Folder, r.Sources[0])) {
		return r.WithStandard(s.Script, ""), err
	}
	at := slices.IndexFunc(s.Newer, func(standard string) bool { return p.hasStandard(ctx, r.Language, tools, standard) })
	if at < 0 {
		return r.WithStandard(s.Script, ""), err
	}
	newer := r.WithStandard(s.Newer[at], "")
	if err != nil {
		debuglog.Fallback(ctx, "the build of run_tests.sh", err)
		if prepared.Build, err = p.compile(ctx, w, newer, tools); err == nil {
			prepared.Risks = append(prepared.Risks, Risk{"script-standard", s.ScriptNote})
		}
		return newer, err
	}
	w.Out = w.Cache // write elsewhere, so as not to overwrite the program that was built
	if _, err := p.compile(ctx, w, r.WithStandard(s.Newer[at], s.CheckOnly), tools); isRejection(err) {
		prepared.Risks = append(prepared.Risks, Risk{"hosted-standard", "It does not build as " + s.Hosted + ", which the hosted grader uses."})
	}
	return r.WithStandard(s.Script, ""), ctx.Err()
}

// isRejection reports whether a compiler refused a program, as opposed to hitting a limit.
func isRejection(err error) bool {
	var failed *CompileError
	return errors.As(err, &failed) && failed.Outcome.Ending == runner.Exited
}

// hasStandard reports whether the language's compiler knows a standard.
func (p *preparer) hasStandard(ctx context.Context, l lang.Language, tools map[string]machine.Tool, standard string) bool {
	if l.Standards.Accepts == "" {
		return true
	}
	compiler := tools[l.Compiler()]
	found, _ := p.tools.finder.Once("standard "+compiler.Path+" "+standard, func() (machine.Tool, error) {
		if _, _, err := machine.Query(ctx, "/", compiler.Path, strings.Fields(standard+" "+l.Standards.Accepts), compiler.Env...); err != nil {
			return machine.Tool{}, ctx.Err()
		}
		return compiler, nil
	})
	return found.Path != ""
}
