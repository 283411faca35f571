package batch

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
	"isrgrade/runner/toolchain/versions"
)

// This file decides which compilers and interpreters a result depends on.

// installedVersions returns the versions of this machine's tools. The file cacheFile saves starting them in later runs.
func installedVersions(ctx context.Context, tools *toolchain.Tools, cacheFile string) (versions journal.Versions, err error) {
	cache := toolchain.OpenVersionCache(cacheFile)
	findings, err := tools.Survey(ctx, cache)
	if err != nil {
		return "", fmt.Errorf("look for compilers and interpreters: %w", err)
	}
	_ = cache.Save() // this is only a cache; if saving fails, the next run is a little slower
	for _, finding := range findings {
		var known []string
		for _, tool := range finding.Tools {
			if tool.Version != "" {
				known = append(known, fmt.Sprintf("%s %q", tool.Name, tool.Version))
			}
		}
		text := strings.Join(known, " with ")
		if !finding.Found {
			text = journal.NotInstalled
		} else if len(known) < len(finding.Tools) {
			text = journal.Unknown
		}
		versions = versions.With(finding.Language, text)
	}
	return versions, nil
}

// languagesUsed returns the languages of the graded program's files. Unless that program passes, it adds those of the
// submission's other programs, one of which may win with other tools.
func languagesUsed(staged intake.Staged, r result.Result) []string {
	paths := staged.PathsOf(r.GradedFile)
	for _, c := range staged.Candidates {
		if program := c.Submission.Program; r.Verdict != result.Accepted && program != nil && !program.Minor {
			paths = append(paths, filepath.Join(c.Part.Path, program.Name))
		}
	}
	used := toolchain.LanguagesOf(paths...)
	if r.Language == "Makefile" && slices.Contains(used, "C") { // a Makefile can give C to the compiler for C++
		used = append(used, "C++")
	}
	return append(used, r.Language)
}

var quoted = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

// becameOlder returns the languages of before that now have a tool with a lower version.
func becameOlder(before, now journal.Versions) (older journal.Versions) {
	current := maps.Collect(now.All)
	for language, tools := range before.All {
		was, is := quoted.FindAllString(tools, -1), quoted.FindAllString(current[language], -1)
		for i := range min(len(was), len(is)) {
			if versions.IsDowngrade(strings.Trim(was[i], `"`), strings.Trim(is[i], `"`)) {
				older = older.With(language, tools)
			}
		}
	}
	return older
}
