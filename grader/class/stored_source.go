package class

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"isrgrade/grader/internal/admin/sources"
	"isrgrade/grader/internal/admin/statefile"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/report"
)

// A student's page shows the submitted source code. That code is stored in the output folder, because
// Merge writes the pages without access to the submissions. It is stored separately from the result,
// because results.json must not contain it.

// sourcePath returns the file that stores the source code of a submission, given the digest of its
// content. The digest is hashed again because it is read from a file of stored results, which could
// have been edited to hold an unsafe path.
func sourcePath(out, content string) string {
	return filepath.Join(out, stateFolder, "sources", statefile.HexDigest(content)+".json")
}

// storedSource returns the stored source code of the submission with the given content digest. The
// result is empty if it cannot be read.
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

// storeSources stores the source code of each graded submission, unless it is already stored.
func (s *session) storeSources(ctx context.Context) error {
	for _, entry := range s.entries {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		key := s.keys[entry.ID]
		path := sourcePath(s.plan.Out, key.Content)
		if _, err := os.Lstat(path); err == nil || !s.hasResult(entry.ID) {
			continue
		}
		if source, ok := entry.source(key.Content); ok {
			if err := statefile.WriteJSON(path, source); err != nil {
				return err
			}
		}
	}
	return nil
}

// source reads the submission's source code, provided that its files still have the given digest. A
// failure is not an error; the student's page then shows no source code.
func (e Entry) source(content string) (source report.Source, ok bool) {
	if now, err := e.digest(); err != nil || now != content || e.isAbsent() {
		return source, false
	}
	err, _ := e.withUnpackedCopy(func(staged intake.Staged) error {
		for _, part := range staged.Parts {
			sources.Read(&source, part)
		}
		return nil
	})
	return source, err == nil || errors.As(err, new(*archive.RefusedError))
}
