package toolchain

import (
	"cmp"
	"context"

	"golang.org/x/sync/errgroup"

	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/versions"
)

// Finding reports whether the tools of one language are installed. [Tools.Survey] returns one for each
// language.
type Finding struct {
	Language string
	Found    bool
	Tools    []FoundTool // in the order of use
	Missing  string      // what is missing and what to do; empty when Found
	Note     string      // why this version of the runtime cannot be reused for many runs; usually empty
	// Older lists those of the Tools that are older than assignments are written for.
	Older []versions.Release
}

// FoundTool is a compiler or interpreter: its Name, its real Path, and the first line of its Version.
type FoundTool = installed.FoundTool

// VersionCache caches the versions of tools between runs of isrgrade, so that [Tools.Survey] need not start every
// compiler and interpreter. [Prepare] always asks the tools themselves.
type VersionCache = installed.VersionCache

// OpenVersionCache reads the cache in file, or returns an empty one if it cannot. If file is "", the
// cache is never saved.
func OpenVersionCache(file string) *VersionCache { return installed.OpenVersionCache(file) }

// Survey looks for the tools of every language, and for make and CMake. It runs each tool to learn its version,
// unless the version is already in cache.
func (t *Tools) Survey(ctx context.Context, cache *VersionCache) ([]Finding, error) {
	rows := surveyedLanguages()
	findings := make([]Finding, len(rows))
	group, ctx := errgroup.WithContext(ctx)
	// Look for the languages' tools in parallel, because each lookup mostly waits for a tool to run.
	for i, l := range rows {
		group.Go(func() (err error) {
			findings[i], err = t.survey(ctx, cache, l)
			return err
		})
	}
	return findings, group.Wait()
}

// surveyedLanguages returns all languages, and make and CMake as if they were languages.
func surveyedLanguages() []lang.Language {
	return append(lang.All(),
		lang.Language{Name: recipe.MakefileName, Needs: []installed.Need{lang.MakeNeed()}},
		lang.Language{Name: recipe.CMakeName, Needs: []installed.Need{lang.CMakeNeed()}})
}

// survey looks for the tools that a language needs. A tool's role is its name in commands, such as "cc".
func (t *Tools) survey(ctx context.Context, cache *VersionCache, l lang.Language) (Finding, error) {
	finding := Finding{Language: l.Name, Found: true}
	resolved := map[string]installed.Tool{}
	for _, n := range l.Needs {
		candidates := t.finder.Candidates(n, resolved)
		if known, found := cache.Get(n, candidates); found {
			resolved[n.Role] = installed.Tool{Path: known.Path}
			finding.Tools = append(finding.Tools, known)
			continue
		}
		found, err := t.finder.Find(ctx, n, resolved)
		if err != nil {
			return Finding{}, err
		}
		if found.Path == "" {
			finding.Found = false
			finding.Missing = cmp.Or(found.ProbeFailure, n.MissingMessage(l.Name)) + "; " + n.Remedy()
			continue
		}
		resolved[n.Role] = found
		described := FoundTool{Name: n.Role, Path: found.Path, Version: installed.VersionOf(ctx, found.Path, n.Version)}
		cache.Put(n, candidates, described)
		finding.Tools = append(finding.Tools, described)
	}
	if !finding.Found && len(l.Variants) > 0 && l.Variants[0].ReplacesTools {
		other, _ := l.WithVariant(l.Variants[0].Name)
		if found, err := t.survey(ctx, cache, other); err != nil || found.Found {
			return found, err
		}
	}
	finding.Older = olderReleases(l, finding.Tools)
	if finding.Found && l.WarmNote != nil {
		finding.Note = l.WarmNote(finding.Tools[0].Version)
	}
	return finding, nil
}
