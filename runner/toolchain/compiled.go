package toolchain

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/driver"
	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// Compiled is the outcome of [Compile]: a build, or the error that prevented it. A build may make several
// products, which are executables or Java classes with a main method.
type Compiled struct {
	err        error
	common     Prepared // the fields that are the same for all products
	submission Submission
	build      *buildState // nil for a command, and after an error
	products   products
	// inputs records the sources and flags that the compiler was given, so that a failed build can be retried with other
	// sources. It is nil if no retry is allowed, as for a program in a folder of the course "Build Kafka".
	inputs *buildInputs
}

// buildState holds what is needed to run a program that was built, or to compile it again.
type buildState struct {
	preparer preparer
	dir      workspace.Dir
	recipe   recipe.Recipe             // the language, sources and flags of the actual build
	tools    map[string]installed.Tool // keyed by role, the placeholder of a tool in commands, such as "cc" for {cc}
	variant  Variant
	args     []string // see [Submission.Args]
	// classArchive is the argument for [driver.WithProgramArchive], or "".
	classArchive string
}

// products describes the executables or main classes that a build made. It is the zero value for a language such as C,
// whose build always makes a single program at a fixed path.
type products struct {
	// names lists the products, the likeliest first. An executable is named by its path relative to the root of the build
	// folder.
	names []string
	// noDefault is set if there are several products and none has a usual name, such as main. It is the error to report if
	// the caller does not choose a product.
	noDefault error
}

// Products returns the names of the products, the likeliest first, if there are several to choose from.
// Otherwise it returns nil. The names are the same in every build of a program.
func (c Compiled) Products() []string {
	if len(c.products.names) < 2 {
		return nil
	}
	return slices.Clone(c.products.names)
}

// Prepare returns how to run product, which is one of the [Compiled.Products]. Given any other name, such as "", it
// chooses the only product, or else the product with a usual name such as main. It returns the same errors as the function
// [Prepare], including the error of a failed build. All results share one build folder, so closing one closes all.
func (c Compiled) Prepare(ctx context.Context, product string) (Prepared, error) {
	prepared, err := c.common, c.err
	if c.build != nil {
		prepared, err = c.prepareProduct(ctx, product)
		err = failure.WithSubject(c.submission.Path, err)
	}
	return prepared, err
}

// Close removes the build folder.
func (c Compiled) Close() error {
	if c.build == nil {
		return nil
	}
	return c.build.dir.Temp.Remove()
}

// prepareProduct returns how to run one product of the build. If the caller chose it among several, the result's Main
// names that product, and its Unused lists the other products.
func (c Compiled) prepareProduct(ctx context.Context, product string) (Prepared, error) {
	prepared := c.common
	switch names := c.products.names; {
	case slices.Contains(c.Products(), product):
		prepared.Main, prepared.Unused = filepath.Base(product), slices.Clone(prepared.Unused)
		for _, other := range names {
			if other != product {
				prepared.Unused = append(prepared.Unused, filepath.Base(other))
			}
		}
	case c.products.noDefault != nil:
		return prepared, c.products.noDefault
	case len(names) > 0:
		product = names[0]
	}
	p, w, r, args := &c.build.preparer, c.build.dir, c.build.recipe, c.submission.Args
	c.build.args, c.build.variant = args, c.submission.Variant
	spec, err := c.build.runSpec(ctx, product, c.submission.Path)
	if err != nil {
		return prepared, err
	}
	prepared.ByHand = c.build.manualCommands(spec).forThisSystem(p.tools)
	command := spec.Argv
	spec, argumentFiles := withArguments(spec, args)
	if len(r.Sources) > 0 {
		if spec, err = p.withScriptFiles(ctx, spec, r, w); err != nil {
			return prepared, err
		}
	}
	workDir, _ := os.Getwd() // if this fails, no relative path can be resolved anyway
	spec = withLinks(spec, workDir, argumentFiles)
	spec.Read = fileinfo.MinimalPaths(spec.Read)
	prepared.Spec, prepared.Folder, prepared.Root, prepared.build = spec, w.ProgramDir, w.Src, c.build
	prepared.Source = r.SourceOfClass(w, product)
	prepared.Launch = splitArgv(r.Language, command, spec.Argv, len(args))
	if r.Language.UsesClassArchive && c.build.classArchive != "" {
		prepared.Spec = driver.WithProgramArchive(spec, prepared.Launch, c.build.classArchive)
	}
	return prepared, nil
}

// findProducts lists the executables or main classes that the build made. If one of them has the name of the main file
// that was asked for (Recipe.RequestedProduct), only that product is listed.
func (b *buildState) findProducts() (products, error) {
	if b.recipe.Language.FindProducts == nil {
		return products{}, nil
	}
	names, err := b.recipe.Language.FindProducts(b.dir)
	if len(names) == 0 {
		return products{}, err
	}
	if filepath.IsAbs(names[0]) && !fileinfo.CanExecuteIn(b.dir.Root) {
		return products{}, noExecError()
	}
	for i, name := range names {
		names[i] = strings.TrimPrefix(name, b.dir.Root+string(filepath.Separator))
	}
	isNamed := func(name string) bool {
		return strings.EqualFold(lang.SimpleName(strings.TrimSuffix(filepath.Base(name), fileinfo.ExeSuffix)), b.recipe.RequestedProduct)
	}
	if at := slices.IndexFunc(names, isNamed); at >= 0 && b.recipe.RequestedProduct != "" {
		return products{names: names[at : at+1]}, nil
	}
	return products{names: names, noDefault: err}, nil
}

// runSpec returns the command that runs a product of the build, with the environment and the readable paths that it
// needs. The argument subject is the submission's path, for error messages.
func (b *buildState) runSpec(ctx context.Context, product, subject string) (runner.Spec, error) {
	p, w, l := &b.preparer, b.dir, b.recipe.Language
	values := build.Placeholders(w, b.recipe, b.tools)
	if fileinfo.IsPath(product) { // an executable, not a class
		product = filepath.Join(w.Root, product)
	}
	values["{product}"] = product
	spec := runner.Spec{
		Argv: build.Expand(l.Run, values, nil),
		Env:  build.ReplacePlaceholders(l.RunEnv, values),
		Read: slices.Concat([]string{w.Src, w.Out}, b.recipe.ReadPaths, p.AllowRead),
	}
	if err := w.CheckPathsStayInside(spec.Argv); err != nil {
		return runner.Spec{}, err
	}
	inBuildFolder := osfile.Within(spec.Argv[0], w.Root)
	for _, role := range slices.Sorted(maps.Keys(b.tools)) {
		// Expose the tools that the command names by their role, as in {java}. A compiled program may also
		// load the libraries of its C or C++ compiler, such as libstdc++.
		if strings.Contains(l.Run, "{"+role+"}") || inBuildFolder && (role == "cc" || role == "cxx") {
			spec = p.WithTool(spec, b.tools[role])
		}
	}
	if !inBuildFolder {
		return spec, nil
	}
	if !fileinfo.CanExecuteIn(w.Root) {
		return runner.Spec{}, noExecError()
	}
	return p.withShebangInterpreter(ctx, spec, subject)
}

func noExecError() error {
	return &MachineError{
		What:   "neither the folder for temporary files nor the cache folder can execute programs (noexec)",
		Remedy: "set TMPDIR to a folder that can",
	}
}

// splitArgv splits a program's full command line argv into the parts of a [driver.Launch]. argv consists of an optional
// wrapper (see withLinksTo), then command, which starts the interpreter, and then the program's numArgs arguments. The
// result is the zero Launch for an executable.
func splitArgv(l lang.Language, command, argv []string, numArgs int) driver.Launch {
	last, end := len(command)-1, len(argv)-numArgs
	if last == 0 { // an executable, which has no interpreter
		return driver.Launch{}
	}
	launch := driver.Launch{Interpreter: command[0], Flags: command[1:last], Main: command[last], Args: argv[end:], Warm: l.WarmStart}
	if end > len(command) {
		launch.Wrapper = argv[:end-len(command)]
	}
	return launch
}
