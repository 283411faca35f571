package build

import (
	"context"
	"strings"

	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// compileWithLibrary compiles r.Library and then the main file, both with the flags of the recipe's command.
func (b Builder) compileWithLibrary(
	ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool,
) ([]byte, error) {
	// With --emit=metadata, as in a build for warnings, the file holds no code, and rustc needs to see that in its
	// name.
	file := "{out}/lib" + r.Library.Name + ".rlib"
	if strings.Contains(r.Language.Build, "--emit=metadata") {
		file = strings.TrimSuffix(file, ".rlib") + ".rmeta"
	}
	library := r
	library.Sources = []string{r.Library.Source}
	library.Language.Build = strings.NewReplacer(
		"--crate-name program", "--crate-type lib --crate-name "+r.Library.Name, "{program}", file,
	).Replace(r.Language.Build)
	warnings, err := b.runBuild(ctx, w, library, tools, nil, b.buildLimits())
	if err != nil {
		return nil, err
	}
	r.Language.Build += " --extern " + r.Library.Name + "=" + file
	output, err := b.runBuild(ctx, w, r, tools, nil, b.buildLimits())
	return append(warnings, output...), err
}
