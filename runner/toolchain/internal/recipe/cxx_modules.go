package recipe

import (
	"slices"

	"isrgrade/internal/lists"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/workspace"
)

// WithCXXModules returns the recipe for a program in C++ that may have modules of its own, or import headers. It uses
// the flags of GCC, which builds all of them with one command.
func (r Recipe) WithCXXModules(w *workspace.Dir) Recipe {
	if r.Language.Name != "C++" || r.IsCourseEntryPoint {
		return r
	}
	found := lang.FindCXXModules(w.Src, r.SourcePaths(*w))
	if found.Units == nil && found.Headers == nil {
		return r
	}
	r.Sources = slices.Clone(r.Sources)
	for _, unit := range found.Units {
		r.Sources = lists.AppendNew(r.Sources, fileinfo.Relative(w.ProgramDir, unit))
	}
	r = r.WithHeaders(w) // This may change w.ProgramDir.
	for _, unit := range found.Units {
		r.ModuleUnits = append(r.ModuleUnits, fileinfo.Relative(w.ProgramDir, unit))
	}
	r.StandardFlags = []string{"-fmodules"}
	if found.Headers != nil {
		r.StandardFlags = slices.Concat(r.StandardFlags, []string{"-x c++-system-header"}, found.Headers)
		r.StandardFlags = append(r.StandardFlags, "-x none")
	}
	r.Language.Standards.Features = slices.Clone(r.Language.Standards.Features)
	for i, feature := range r.Language.Standards.Features {
		// With -fmodules, the compiler's error about the module std no longer quotes its import.
		r.Language.Standards.Features[i].IsStated = found.ImportsStd && feature.Symptom.MatchString("import std;")
	}
	return r
}

// InBuildOrder returns the sources in the order in which the compiler needs them.
func (r Recipe) InBuildOrder() []string {
	units := lists.Filter(r.ModuleUnits, func(unit string) bool { return slices.Contains(r.Sources, unit) })
	return append(units, lists.Filter(r.Sources, func(name string) bool { return !slices.Contains(units, name) })...)
}
