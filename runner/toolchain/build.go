package toolchain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner"
)

// build runs the recipe's build, if it has one, and returns how to run the result. It updates r to
// what was built, and adds notes and statistics to prepared.
func (p *preparer) build(ctx context.Context, w buildDir, r *recipe, subject string, prepared *Prepared) (runner.Spec, error) {
	tools, err := p.tools.finder.resolve(ctx, subject, r.language.name, r.language.needs)
	if err != nil {
		return runner.Spec{}, err
	}
	if r.language.notRestricted && p.runner.Confinement().Level == runner.LevelRestricted {
		return runner.Spec{}, &UsageError{Subject: subject, What: r.language.name + " programs cannot run at the confinement level restricted",
			Remedy: "use a machine that offers the level full or, for a program that you trust, --confine limits", Machine: true}
	}
	if err := p.addOptional(ctx, tools, r.optional); err != nil {
		return runner.Spec{}, err
	}
	if *r, err = p.withCaches(ctx, w, *r, tools); err != nil {
		return runner.Spec{}, err
	}
	if r.language.build != "" {
		if *r, err = p.compileInAnyStandard(ctx, w, *r, tools, prepared); err != nil {
			return runner.Spec{}, p.withVersion(ctx, err, r.language, tools)
		}
		if err := w.intact(); err != nil {
			return runner.Spec{}, err
		}
	}
	if r.course && r.language.courseNotes != nil {
		prepared.Notes = append(prepared.Notes, r.language.courseNotes(w, filepath.Join(r.origin, r.sources[0]))...)
	}
	launch := func(product string) (runner.Spec, error) {
		marks := marksOf(w, *r, tools)
		marks["{product}"] = product
		spec, err := p.launch(ctx, w, r.language, tools, marks, subject)
		spec.Read = slices.Concat(spec.Read, r.reads, p.options.AllowRead)
		return spec, err
	}
	if r.language.product == nil {
		return launch("")
	}
	product, err := p.chooseProduct(ctx, w, *r, launch, prepared)
	if err != nil {
		return runner.Spec{}, err
	}
	return launch(product)
}

// withVersion adds the compiler's version to a *CompileError. The compiler runs confined, because
// it may come from the user's project.
func (p *preparer) withVersion(ctx context.Context, err error, l language, tools map[string]tool) error {
	var failed *CompileError
	at := slices.IndexFunc(l.needs, func(n need) bool { return n.role == l.compiler() })
	if !errors.As(err, &failed) || at < 0 {
		return err
	}
	compiler := tools[l.compiler()]
	answer, _ := p.tools.finder.once("version "+compiler.path, func() (tool, error) {
		spec := runner.Spec{Argv: append([]string{compiler.path}, l.needs[at].version...), Read: compiler.read, Env: compiler.env}
		outcome, err := p.runner.Run(ctx, spec, nil, BuildLimits())
		if err != nil || outcome.Ending != runner.Exited || outcome.ExitCode != 0 {
			return tool{}, err
		}
		return tool{identity: firstLine(string(outcome.Stdout) + "\n" + string(outcome.Stderr))}, nil
	})
	failed.Version = answer.identity
	return err
}

// chooseProduct picks the build product to run, and lists the others in prepared.
func (p *preparer) chooseProduct(ctx context.Context, w buildDir, r recipe, launch func(string) (runner.Spec, error), prepared *Prepared) (string, error) {
	products, unclear := r.language.product(w)
	if len(products) == 0 {
		return "", unclear
	}
	isNamed := func(product string) bool {
		return strings.EqualFold(simpleName(strings.TrimSuffix(filepath.Base(product), exeSuffix)), r.main)
	}
	if at := slices.IndexFunc(products, isNamed); at >= 0 && r.main != "" {
		return products[at], nil
	}
	if len(products) == 1 || p.options.Rate == nil {
		return products[0], unclear
	}
	best, err := p.bestProduct(ctx, products, launch)
	if err != nil || best < 0 && unclear != nil {
		return "", cmp.Or(err, unclear)
	}
	best = max(best, 0)
	for i, product := range products {
		if i == best {
			prepared.Main = filepath.Base(product)
		} else {
			prepared.Unused = append(prepared.Unused, filepath.Base(product))
		}
	}
	return products[best], nil
}

func (p *preparer) addOptional(ctx context.Context, tools map[string]tool, needs []need) error {
	for _, n := range needs {
		found, err := p.tools.finder.find(ctx, n, tools)
		if err != nil {
			return err
		}
		if found.path != "" {
			tools[n.role] = found
		}
	}
	return nil
}

// compile runs the build, using the shared cache if it needs Go.
func (p *preparer) compile(ctx context.Context, w buildDir, r recipe, tools map[string]tool) (Build, error) {
	compiler, ok := tools["go"]
	if !ok {
		return p.runBuild(ctx, w, r, tools, nil, p.buildLimits())
	}
	warm, err := p.seedGoCache(ctx, compiler, w, r.language)
	if err != nil {
		return Build{}, err
	}
	return p.runBuild(ctx, w, r, tools, warm, p.buildLimits())
}

// runBuild runs the build, which may read its tools and the paths in reads.
func (p *preparer) runBuild(ctx context.Context, w buildDir, r recipe, tools map[string]tool, reads []string, limits runner.Limits) (Build, error) {
	var env []string
	for _, role := range slices.Sorted(maps.Keys(tools)) {
		reads, env = append(reads, tools[role].read...), append(env, tools[role].env...)
	}
	marks := marksOf(w, r, tools)
	if len(r.sources) > 0 {
		marks["{main}"] = "./" + r.sources[0]
	}
	words := expand(r.language.build, marks, inThisFolder(r.sources))
	spec := inFolder(w.dir, append(words, r.hiddenFlags...))
	spec.Env = slices.Concat(env, []string{"PATH=" + searchPath(tools)}, replaceMarks(r.language.buildEnv, marks))
	spec.Read = distinct(slices.Concat(reads, r.reads, r.buildReads, p.options.AllowRead, []string{w.root}))
	spec.Write = []string{w.src, w.out, w.cache}
	outcome, err := p.runner.Run(ctx, spec, nil, limits)
	if err != nil {
		return Build{}, fmt.Errorf("building a program in %s: %w", r.language.name, err)
	}
	if spec.Dir != "" { // no shell has merged the two streams
		outcome.Stderr = append(outcome.Stdout[max(0, int64(len(outcome.Stdout))-limits.Stderr):], outcome.Stderr...)
	}
	if outcome.Ending != runner.Exited || outcome.ExitCode != 0 {
		shown := expand(r.language.build, shownMarks(r, tools), r.sources)
		return Build{}, &CompileError{Language: r.language.name, Command: shown, Output: outcome.Stderr, Outcome: outcome, Limits: limits}
	}
	return Build{Steps: 1, Wall: outcome.Wall, CPU: outcome.CPU, PeakRSS: outcome.PeakRSS, Output: outcome.Stderr}, nil
}

// launch returns how to run a program that has been built.
func (p *preparer) launch(ctx context.Context, w buildDir, l language, tools map[string]tool, marks map[string]string, subject string) (runner.Spec, error) {
	spec := runner.Spec{
		Argv: expand(l.run, marks, nil),
		Env:  replaceMarks(l.runEnv, marks),
		Read: []string{w.src, w.out},
	}
	if err := w.keeps(spec.Argv); err != nil {
		return runner.Spec{}, err
	}
	built := osfile.Within(spec.Argv[0], w.root)
	for _, role := range slices.Sorted(maps.Keys(tools)) {
		// A compiled program may load its compiler's libraries, such as libstdc++.
		if strings.Contains(l.run, "{"+role+"}") || built && (role == "cc" || role == "cxx") {
			spec = p.withTool(spec, tools[role])
		}
	}
	if !built {
		return spec, nil
	}
	if !canExecuteIn(w.root) {
		return runner.Spec{}, &MachineError{
			What:   "neither the folder for temporary files nor the cache folder can execute programs (noexec)",
			Remedy: "set TMPDIR to a folder that can",
		}
	}
	return p.interpreted(ctx, spec, subject)
}

// marksOf returns the values of the placeholders in a language's commands.
func marksOf(w buildDir, r recipe, tools map[string]tool) map[string]string {
	marks := map[string]string{
		"{folder}":  w.dir,
		"{out}":     w.out,
		"{program}": filepath.Join(w.out, "program"+exeSuffix),
		"{cache}":   w.cache,
	}
	if len(r.sources) > 0 {
		marks["{main}"] = filepath.Join(w.dir, r.sources[0])
	}
	for role, t := range tools {
		marks["{"+role+"}"] = t.path
	}
	return marks
}

// shownMarks returns short values of the placeholders, for messages.
func shownMarks(r recipe, tools map[string]tool) map[string]string {
	marks := map[string]string{"{out}": "out", "{program}": "program"}
	if len(r.sources) > 0 {
		marks["{main}"] = r.sources[0]
	}
	for role, t := range tools {
		marks["{"+role+"}"] = filepath.Base(t.path)
	}
	return marks
}

// searchPath returns a PATH with the tools' folders before the system's.
func searchPath(tools map[string]tool) string {
	var folders []string
	for _, role := range slices.Sorted(maps.Keys(tools)) {
		folder := filepath.Dir(tools[role].path)
		if !slices.Contains(folders, folder) {
			folders = append(folders, folder)
		}
	}
	return strings.Join(append(folders, systemPath()), string(filepath.ListSeparator))
}

// expand splits a command at spaces and replaces its placeholders.
func expand(words string, marks map[string]string, sources []string) []string {
	var expanded []string
	for _, word := range strings.Fields(words) {
		if word == "{sources}" {
			expanded = append(expanded, sources...)
			continue
		}
		expanded = append(expanded, replaceMarks([]string{word}, marks)...)
	}
	return expanded
}

func replaceMarks(words []string, marks map[string]string) []string {
	var pairs []string
	for mark, value := range marks {
		pairs = append(pairs, mark, value)
	}
	replacer := strings.NewReplacer(pairs...)
	var replaced []string
	for _, word := range words {
		replaced = append(replaced, replacer.Replace(word))
	}
	return replaced
}

// inThisFolder prefixes the sources with "./", so that a name such as -x.c is not read as a flag.
func inThisFolder(sources []string) []string {
	var relative []string
	for _, source := range sources {
		relative = append(relative, "./"+source)
	}
	return relative
}

func (p *preparer) buildLimits() runner.Limits {
	limits, defaults := p.options.Limits, BuildLimits()
	limits.Wall = cmp.Or(limits.Wall, defaults.Wall)
	limits.CPU = cmp.Or(limits.CPU, defaults.CPU)
	limits.Memory = cmp.Or(limits.Memory, defaults.Memory)
	limits.Stdout = cmp.Or(limits.Stdout, defaults.Stdout)
	limits.Stderr = cmp.Or(limits.Stderr, defaults.Stderr)
	limits.Scratch = cmp.Or(limits.Scratch, defaults.Scratch)
	limits.Processes = cmp.Or(limits.Processes, defaults.Processes)
	return limits
}
