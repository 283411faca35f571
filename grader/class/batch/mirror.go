package batch

import (
	"cmp"
	"context"

	"isrgrade/grader/class/platform/mirror"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
)

// UpdateMirror downloads what is new in Moodle into the mirror of the output folder out. [collect.Find] reads it.
func UpdateMirror(ctx context.Context, out string, from mirror.Source) error {
	return folder.Folder(out).Change(func(w *folder.Writer) error {
		state, err := w.Load(w.Journal, session.Scope{}.Upgrader())
		if err = cmp.Or(err, state.Run.CheckMoodle(out, from.Address.String())); err != nil {
			return err
		}
		earlier := mirror.Earlier{Out: out, Submissions: state.Run.Submissions, Gone: state.Run.Gone,
			Rows: state.Store.Rows}
		return mirror.Update(ctx, w.Mirror(), from, earlier)
	})
}
