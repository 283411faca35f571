package class

import (
	"context"
	"errors"

	"isrgrade/grader/internal/intake"
	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/result"
)

// storeSources stores the source code of each graded submission, unless it is already stored.
func (b *batch) storeSources(ctx context.Context) error {
	s := b.session
	for _, submission := range s.submissions {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		key := s.keys[submission.ID]
		if !s.hasResult(submission.ID) || submission.keptContent != "" || s.folder.Sources().Has(key.Content) {
			continue
		}
		if source, ok := submission.source(key.Content); ok {
			if err := s.folder.Sources().Write(key.Content, source); err != nil {
				return err
			}
		}
	}
	return nil
}

// source reads the submission's source code, provided that its files still have the given digest. A
// failure is not an error; the student's page then shows no source code.
func (e Submission) source(content string) (source result.Source, ok bool) {
	if now, err := e.digest(); err != nil || now != content || e.isAbsent() {
		return source, false
	}
	err, _ := e.withUnpackedCopy(func(staged intake.Staged) error {
		for _, part := range staged.Parts {
			readSource(&source, part)
		}
		return nil
	})
	return source, err == nil || errors.As(err, new(*archive.RefusedError))
}
