package toolchain

import (
	"context"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"isrgrade/runner/internal/tempfolder"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
)

// Tools finds this machine's compilers and interpreters on a search path, and caches them. It is
// safe for concurrent use.
type Tools struct {
	finder         *installed.Finder
	cleanedParents sync.Map     // the set of folders that removeLeftovers has already cleaned
	goCacheMu      sync.Mutex   // held while Go's standard library is compiled, so that it is compiled once
	javaBuilds     atomic.Int64 // the number of Java programs that were built
}

// NewTools returns the tools on path, a list of folders as in the variable PATH.
func NewTools(path string) *Tools { return &Tools{finder: installed.NewFinder(path)} }

// WithTools returns o with its Tools set, if they are nil, to those on PATH. For the user's own submission (Local),
// these are the tools that a shell would start in its folder. The files of other people's submissions select no tools.
func (o Options) WithTools(ctx context.Context, submission Submission) Options {
	if o.Tools != nil {
		return o
	}
	o.Tools = NewTools(os.Getenv("PATH"))
	folder, err := filepath.Abs(submission.Path)
	if !o.Local || err != nil {
		return o
	}
	if course, found := CourseFolder(folder); found && submission.Path != "" {
		folder = course
	} else if !fileinfo.IsFolder(folder) {
		folder = filepath.Dir(folder)
	}
	o.Tools.finder.UseProject(ctx, folder)
	return o
}

// findNamed returns the tool with exactly this name, or the zero tool.
func (t *Tools) findNamed(ctx context.Context, name string) (installed.Tool, error) {
	return t.finder.FindCommand(ctx, name, lang.NeedNamed(name))
}

// removeLeftovers removes the temporary folders that killed isrgrade processes left in parent. It does
// so only once for each parent.
func (t *Tools) removeLeftovers(parent string) {
	if _, done := t.cleanedParents.LoadOrStore(parent, true); !done {
		tempfolder.RemoveLeftovers(parent)
	}
}
