package batch

import (
	"context"
)

// storeSources stores the source code of each graded submission, unless it is already stored.
func (b *batch) storeSources(ctx context.Context) error {
	s := b.session
	for _, submission := range s.Submissions {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		key := s.Keys[submission.ID]
		if !s.HasResult(submission.ID) || submission.KeptContent != "" || s.Folder.Sources().Has(key.Content) {
			continue
		}
		if source, ok := submission.Source(key.Content); ok {
			if err := s.Folder.Sources().Write(key.Content, source); err != nil {
				return err
			}
		}
	}
	return nil
}
