package toolchain

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner"
)

// Rating says how well a program does the exercise.
type Rating int

// The ratings, from worst to best.
const (
	Unrelated Rating = iota // it prints no reply
	Answers                 // it prints replies
	Passes                  // its replies are right
)

// maxCandidates bounds how many further programs of one submission are tried.
const maxCandidates = 8

// candidate is a program in the copy, other than the one that names and manifests point to.
type candidate struct {
	dir    string // relative to buildDir.src
	recipe recipe
}

func (c candidate) name() string {
	return filepath.ToSlash(filepath.Join(c.dir, c.recipe.sources[0]))
}

// attempt is the outcome of preparing one program of a submission.
type attempt struct {
	prepared Prepared
	err      error
	main     string      // relative to the copy; "" if unknown
	others   []candidate // worth trying instead
}

// best replaces the first attempt by another program of the folder that is rated higher.
func (p *preparer) best(ctx context.Context, submission Submission, first attempt) (Prepared, error) {
	best, rating := first, Unrelated
	var err error
	if first.err == nil && len(first.others) > 0 {
		rating, err = p.options.Rate(ctx, first.prepared.Spec)
	}
	for _, other := range first.others {
		if err != nil || rating == Passes {
			break
		}
		next := p.attempt(ctx, submission, func(w *buildDir) (recipe, string, error) { return handInCandidate(w, submission.Path, other) })
		if next.err != nil {
			err = ownFault(next.err)
			continue
		}
		next.main = other.name()
		var rated Rating
		if rated, err = p.options.Rate(ctx, next.prepared.Spec); rated > rating {
			best, next, rating = next, best, rated
		}
		_ = next.prepared.Close() // what is left says nothing of the program
	}
	if err != nil {
		_ = best.prepared.Close()
		return Prepared{}, err
	}
	if best.main != first.main {
		names := []string{first.main}
		for _, other := range first.others {
			names = append(names, other.name())
		}
		slices.Sort(names)
		best.prepared.Main = best.main
		best.prepared.Unused = slices.DeleteFunc(slices.Compact(names), func(name string) bool { return name == "" || name == best.main })
	}
	return best.prepared, best.err
}

// ownFault gives err unless the submission or a missing or broken tool caused it.
func ownFault(err error) error {
	if errors.As(err, new(*CompileError)) || errors.As(err, new(*UsageError)) || errors.As(err, new(*MachineError)) {
		return nil
	}
	return err
}

func handInCandidate(w *buildDir, path string, c candidate) (recipe, string, error) {
	items, err := copyFolder(path, w.src, handInBounds())
	if err != nil {
		return recipe{}, "", err
	}
	w.dir = filepath.Join(w.src, c.dir)
	r := c.recipe
	r.origin = path
	r, err = r.compilable(*w)
	return r, hashFolder(items), err
}

// bestProduct picks, of the things that one build made, the first with the highest rating.
// It gives -1 if none answers.
func (p *preparer) bestProduct(ctx context.Context, products []string, launch func(string) (runner.Spec, error)) (int, error) {
	best, rating := -1, Unrelated
	for i := 0; i < min(len(products), maxCandidates+1) && rating != Passes; i++ {
		spec, err := launch(products[i])
		rated := Unrelated
		if err == nil {
			rated, err = p.options.Rate(ctx, spec)
		}
		if ownFault(err) != nil {
			return -1, err
		}
		if rated > rating {
			best, rating = i, rated
		}
	}
	return best, nil
}

// worthTrying keeps the candidates that may do better than r, whose build ended with err.
// A compile error is reported as it is, unless that build held several programs.
func worthTrying(all []candidate, dir string, r recipe, err error) []candidate {
	var usage *UsageError
	if ownFault(err) != nil || errors.As(err, &usage) && usage.Machine || errors.As(err, new(*MachineError)) || r.language.name != "" && len(r.sources) == 0 {
		return nil
	}
	var inside, outside []candidate
	for _, c := range all {
		name, _ := filepath.Rel(dir, c.name())
		name = filepath.ToSlash(name)
		if slices.Contains(r.sources, name) || c.recipe.language.name == "Go" && slices.Contains(r.sources, filepath.ToSlash(filepath.Dir(name))) {
			inside = append(inside, c)
		} else {
			outside = append(outside, c)
		}
	}
	kept := outside
	if errors.As(err, new(*CompileError)) {
		if kept = inside; len(inside) < 2 {
			return nil
		}
	}
	return kept[:min(len(kept), maxCandidates)]
}

// candidates lists the programs in w.dir, in its folder src, in its Python packages and
// in its Go module, those with the name of a main file first.
func candidates(w buildDir) []candidate {
	var all []candidate
	add := func(folder string, recipes ...recipe) {
		dir, _ := filepath.Rel(w.src, folder)
		for _, r := range recipes {
			c := candidate{dir: dir, recipe: r}
			if !slices.ContainsFunc(all, func(other candidate) bool { return other.name() == c.name() }) && len(all) < 8*maxCandidates {
				all = append(all, c)
			}
		}
	}
	for _, folder := range []string{w.dir, filepath.Join(w.dir, "src")} {
		for _, l := range languages() {
			add(folder, programsIn(folder, l)...)
		}
		for _, name := range namesIn(folder) {
			if strings.HasSuffix(name, "/") && !testName.MatchString(name) && isFile(filepath.Join(folder, name, "__main__.py")) {
				python, _ := languageOf("main.py")
				add(filepath.Join(folder, name), recipe{language: python, sources: []string{"__main__.py"}})
			}
		}
	}
	if isFile(filepath.Join(w.dir, "go.mod")) {
		for _, name := range slices.DeleteFunc(mainPackages(w.dir), func(name string) bool { return name == "." }) {
			add(w.dir, recipe{language: goWithModule(), sources: []string{name}})
		}
	}
	rank := func(c candidate) int {
		if _, ok := mostTelling(c.recipe.sources[:1], c.recipe.language.mainStems, stem); ok {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(all, func(a, b candidate) int { return cmp.Compare(rank(a), rank(b)) })
	return all
}

// programsIn lists a recipe for each file of a language at which a program may begin.
func programsIn(folder string, l language) []recipe {
	if l.name == "Go" && isFile(filepath.Join(folder, "go.mod")) {
		l = goWithModule()
	}
	sources := withoutCopies(sourcesOf(l, folder))
	if len(sources) > maxSources {
		return nil
	}
	texts := map[string]string{}
	for _, name := range sources {
		texts[name] = textOf(filepath.Join(folder, name))
	}
	var mains, parts []string
	for _, name := range sources {
		if l.isMain(name, texts) {
			mains = append(mains, name)
		} else if l.together {
			parts = append(parts, name)
		}
	}
	var recipes []recipe
	for _, main := range mains {
		if !testName.MatchString(stem(main)) {
			recipes = append(recipes, recipe{language: l, sources: append([]string{main}, parts...)})
		}
	}
	return recipes
}

// maxSources bounds the files of one language among which programs are looked for.
const maxSources = 100

// isMain reports whether a program may begin in the source called name.
func (l language) isMain(name string, texts map[string]string) bool {
	switch {
	case l.together:
		return l.hasEntry(texts[name])
	case l.name == "Rust":
		return strings.Contains(texts[name], "fn main")
	case l.name == "Bash" || name == "__init__.py" || name == "setup.py" || strings.Contains(name, ".config."):
		return false
	}
	return strings.Contains(texts[name], "__main__") || !isLoaded(name, texts)
}

// hasEntry reports whether a source of a language that is compiled together has a main function.
func (l language) hasEntry(text string) bool {
	return begins(regexp.MustCompile(cmp.Or(l.entry, `\bvoid\s+main\s*\(`)), text)
}
