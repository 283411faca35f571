package toolchain

import (
	"context"
	"slices"

	"isrgrade/internal/lists"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/versions"
)

// OlderTools returns the tools of the program's languages that are older than those that assignments are written for.
// It starts each tool to ask for its version, and may also be called after a failed build.
func (p Prepared) OlderTools(ctx context.Context, tools *Tools) []versions.Release {
	var older []versions.Release
	for _, l := range surveyedLanguages() {
		if slices.Contains(p.languages, l.Name) {
			finding, _ := tools.survey(ctx, OpenVersionCache(""), l) // It fails only if ctx has ended.
			older = lists.AppendNew(older, finding.Older...)
		}
	}
	return older
}

// olderReleases returns those of a language's tools that are older than listed.
func olderReleases(l lang.Language, tools []FoundTool) []versions.Release {
	var older []versions.Release
	for _, tool := range tools {
		need := l.Needs[slices.IndexFunc(l.Needs, func(n installed.Need) bool { return n.Role == tool.Name })]
		if release, ok := versions.Parse(need.Listed, tool.Version); ok && release.IsOlder() {
			older = append(older, release)
		}
	}
	return older
}
