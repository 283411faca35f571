package build

import (
	"cmp"
	"context"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/debuglog"
	"isrgrade/internal/lists"
	"isrgrade/runner/source/portability"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

const noExtraFlags = ""

// compileInAnyStandard builds r with each standard (version of the language, such as C++20) in turn,
// until one accepts the program. It returns the recipe with that standard filled in.
func (b Builder) compileInAnyStandard(ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool, built *Result) (recipe.Recipe, error) {
	s := r.Language.Standards
	if r.IsCourseEntryPoint && len(s.HostedFlags) > 0 {
		return b.compileForCourse(ctx, w, r, tools, built)
	}
	if len(s.Defaults) == 0 {
		s.Defaults = []string{""}
	}
	if s.Stated != "" {
		others := lists.Filter(s.Defaults, func(standard string) bool { return standard != s.Stated })
		s.Defaults = append([]string{s.Stated}, others...)
	}
	if at := slices.IndexFunc(s.Features, func(f lang.Feature) bool { return f.IsStated }); at >= 0 {
		if with, err := b.compileWithFeature(ctx, w, r, tools, built, s.Features[at], ""); built.hasFeature {
			return with, err
		}
	}
	// If every standard fails, report the error of the first standard that the compiler supports. For an unsupported
	// standard, the error is only about the flag. A later standard takes its place if it has only some of those errors,
	// because the others are then about features that the program may use.
	var reported, err error
	for _, standard := range s.Defaults {
		if built.Output, err = b.Compile(ctx, w, r.WithStandard(standard, noExtraFlags), tools); Rejection(err) == nil {
			return r.WithStandard(standard, noExtraFlags), err
		}
		debuglog.Fallback(ctx, "the standard "+standard, err)
		isUsed := func(f lang.Feature) bool { return f.Symptom.Match(Rejection(err).Output) }
		if at := slices.IndexFunc(s.Features, isUsed); at >= 0 {
			if with, err := b.compileWithFeature(ctx, w, r, tools, built, s.Features[at], standard); built.hasFeature {
				return with, err
			}
			s.Features = nil
		}
		isBetter := reported == nil || hasOnlySomeErrorsOf(Rejection(err).Output, Rejection(reported).Output)
		// A feature that the older standards lack may hide the program's real errors from them.
		isBetter = isBetter ||
			standard == s.Newest && getsFurtherThan(Rejection(err).Output, Rejection(reported).Output)
		if !isBetter || !b.hasStandard(ctx, r.Language, tools, standard) {
			continue
		}
		if reported == nil {
			built.firstRejection = Rejection(err).Output
		}
		reported = err
	}
	return r, cmp.Or(reported, err)
}

// unknownFlag matches the error of gcc, clang or javac about a flag that it does not know.
var unknownFlag = regexp.MustCompile(`(?m)^\S+ (?:error: )?` +
	`(?:unrecognized command.line option|unknown argument|unsupported option|invalid (?:value|flag))`)

// compileWithFeature builds r with the flags of a feature, after the given standard has lacked it. It sets
// built.hasFeature unless the compiler does not know the flags.
func (b Builder) compileWithFeature(
	ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool, built *Result,
	feature lang.Feature, standard string,
) (recipe.Recipe, error) {
	var reported error
	for _, flags := range feature.Flags(standard, tools) {
		with := r.WithStandard(flags, noExtraFlags)
		output, err := b.Compile(ctx, w, with, tools)
		rejected := Rejection(err)
		if rejected == nil {
			built.Output = output
			built.firstRejection = nil
			built.hasFeature = true
			return with.AfterBuildWith(feature), err
		}
		debuglog.Fallback(ctx, "the standard "+flags, err)
		if unknownFlag.Match(rejected.Output) {
			continue
		}
		if reported == nil || hasOnlySomeErrorsOf(rejected.Output, Rejection(reported).Output) {
			reported, built.hasFeature = err, true
		}
	}
	return r, reported
}

// compileForCourse builds a program from a folder of the course "Build Kafka". The course compiles
// with two different standards: an older one in its local script run_tests.sh, and a newer one in its
// online grader. The program is accepted if it builds with either, and the student is warned (see
// [portability.Risk]) if it fails with the other. If both fail, the errors of the newer standard are returned, because
// the online grader decides the grade.
func (b Builder) compileForCourse(ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool, built *Result) (recipe.Recipe, error) {
	// s.ScriptFlags selects the older standard, that of run_tests.sh. s.HostedFlags lists the candidates for the online
	// grader's newer standard.
	s := r.Language.Standards
	var err error
	built.Output, err = b.Compile(ctx, w, r.WithStandard(s.ScriptFlags, s.CompatWarnings), tools)
	// Stop if the compiler hit a limit, or if the program built and the newer standard cannot break it.
	if err != nil && Rejection(err) == nil ||
		err == nil && !s.MayFailWithNewer(built.Output, filepath.Join(w.ProgramDir, r.Sources[0])) {
		return r.WithStandard(s.ScriptFlags, noExtraFlags), err
	}
	at := slices.IndexFunc(s.HostedFlags, func(standard string) bool { return b.hasStandard(ctx, r.Language, tools, standard) })
	if at < 0 {
		return r.WithStandard(s.ScriptFlags, noExtraFlags), err
	}
	newer := r.WithStandard(s.HostedFlags[at], noExtraFlags)
	if err != nil {
		debuglog.Fallback(ctx, "the build of run_tests.sh", err)
		if built.Output, err = b.Compile(ctx, w, newer, tools); err == nil {
			built.Risks = append(built.Risks, portability.Risk{ID: "script-standard", Text: s.ScriptNote})
		}
		return newer, err
	}
	// The program built with the older standard. Check that the newer standard accepts it too, and write that output to
	// another folder, so as not to overwrite the program.
	w.Out = w.Cache
	if _, err := b.Compile(ctx, w, r.WithStandard(s.HostedFlags[at], s.CheckOnlyFlag), tools); Rejection(err) != nil {
		text := "It does not build as " + s.HostedStandardName + ", which the hosted grader probably uses."
		built.Risks = append(built.Risks, portability.Risk{ID: "hosted-standard", Text: text})
	}
	return r.WithStandard(s.ScriptFlags, noExtraFlags), ctx.Err()
}

// hasStandard reports whether the language's compiler knows a standard.
func (b Builder) hasStandard(ctx context.Context, l lang.Language, tools map[string]installed.Tool, standard string) bool {
	if l.Standards.StandardProbeArgs == "" {
		return true
	}
	compiler := tools[l.CompilerRole()]
	// Finder.Cached stores only Tool values, so the answer is encoded as a Tool: the compiler if it supports the standard,
	// and the zero Tool if it does not.
	found, _ := b.Finder.Cached("standard "+compiler.Path+" "+standard, func() (installed.Tool, error) {
		if _, _, err := installed.RunUnconfined(ctx, "/", compiler.Path, strings.Fields(standard+" "+l.Standards.StandardProbeArgs), compiler.Env...); err != nil {
			return installed.Tool{}, ctx.Err()
		}
		return compiler, nil
	})
	return found.Path != ""
}
