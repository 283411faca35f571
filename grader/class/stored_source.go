package class

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"isrgrade/grader/internal/archive"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/sources"
	"isrgrade/grader/internal/statefile"
	"isrgrade/grader/report"
)

// The source for a student's page is stored apart from the result: merge has no
// submissions to read it from, and results.json must not hold it.

// sourcePath digests the content again because a journal may come from anywhere.
func sourcePath(out, content string) string {
	return filepath.Join(out, stateFolder, "sources", statefile.HexDigest(content)+".json")
}

// storedSource returns the source with this content digest, or none if it cannot be read.
func storedSource(out, content string) report.Source {
	var source report.Source
	if err := statefile.ReadJSON(sourcePath(out, content), &source); err != nil {
		return report.Source{}
	}
	return source
}

func copySource(from, to, content string) error {
	return statefile.Copy(sourcePath(from, content), sourcePath(to, content))
}

// storeSources stores the source of each graded submission, unless it is there.
func (s *session) storeSources(ctx context.Context) error {
	for _, entry := range s.entries {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		key := s.keys[entry.ID]
		path := sourcePath(s.plan.Out, key.Content)
		if _, err := os.Lstat(path); err == nil || s.journal.ByID[entry.ID].Digest != key.Digest() {
			continue
		}
		if source, read := entry.source(key.Content); read {
			if err := statefile.WriteJSON(path, source); err != nil {
				return err
			}
		}
	}
	return nil
}

// source reads the submission's source, if it still has this content. A failure only
// leaves the page without it.
func (e Entry) source(content string) (source report.Source, read bool) {
	if now, err := e.digest(); err != nil || now != content {
		return source, false
	}
	err, _ := e.withStaged(func(staged intake.Staged) error {
		for _, part := range staged.Parts {
			sources.Read(&source, part)
		}
		return nil
	})
	return source, err == nil || errors.As(err, new(*archive.RefusedError))
}
