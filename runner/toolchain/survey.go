package toolchain

import (
	"cmp"
	"context"
	"strings"

	"golang.org/x/sync/errgroup"
)

// Finding is the result of a survey for one language.
type Finding struct {
	Language string
	Found    bool
	Tools    []FoundTool // in the order of use
	Missing  string      // what is missing and what to do; empty when Found
}

// FoundTool is a compiler or interpreter, with its real path and the first line of its version.
type FoundTool struct {
	Name    string
	Path    string
	Version string
}

// Survey looks for the tools of every language, and for make. It does not run a tool whose version
// is in memory.
func (t *Tools) Survey(ctx context.Context, memory *Memory) ([]Finding, error) {
	rows := append(languages(), language{name: makefileName, needs: []need{makeNeed()}})
	findings := make([]Finding, len(rows))
	group, ctx := errgroup.WithContext(ctx)
	for i, l := range rows { // in parallel, because each waits for processes
		group.Go(func() (err error) {
			findings[i], err = t.survey(ctx, memory, l)
			return err
		})
	}
	return findings, group.Wait()
}

func (t *Tools) survey(ctx context.Context, memory *Memory, l language) (Finding, error) {
	finding := Finding{Language: l.name, Found: true}
	resolved := map[string]tool{}
	for _, n := range l.needs {
		candidates := t.finder.candidates(n, resolved)
		if known, found := memory.recall(n, candidates); found {
			resolved[n.role] = tool{path: known.Path}
			finding.Tools = append(finding.Tools, known)
			continue
		}
		found, err := t.finder.find(ctx, n, resolved)
		if err != nil {
			return Finding{}, err
		}
		if found.path == "" {
			finding.Found = false
			finding.Missing = cmp.Or(found.failure, n.missing(l.name)) + "; " + n.remedy()
			continue
		}
		resolved[n.role] = found
		answered := FoundTool{Name: n.role, Path: found.path, Version: versionOf(ctx, found.path, n.version)}
		memory.learn(n, candidates, answered)
		finding.Tools = append(finding.Tools, answered)
	}
	return finding, nil
}

// versionOf returns the first line that a tool prints when run with args, or "".
func versionOf(ctx context.Context, path string, args []string) string {
	stdout, stderr, err := query(ctx, "/", path, args)
	if err != nil {
		return ""
	}
	return firstLine(string(stdout) + "\n" + string(stderr))
}

// firstLine returns the first line of text that is not blank.
func firstLine(text string) string {
	for line := range strings.Lines(text) {
		if text := strings.TrimSpace(line); text != "" {
			return text
		}
	}
	return ""
}
