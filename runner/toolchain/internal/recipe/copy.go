package recipe

import (
	"fmt"
	"path/filepath"

	"isrgrade/internal/osfile"
	"isrgrade/runner/internal/tempfolder"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// CopyFunc copies a program into the build folder w. It returns the Recipe, which says how to build and run
// the program, and the SHA-256 digest of the copied files.
type CopyFunc func(w *workspace.Dir) (Recipe, string, error)

// CopyFolder copies a folder into the build folder, and returns its recipe and digest. The
// digest is empty if the folder could not be copied.
func CopyFolder(w *workspace.Dir, path string) (Recipe, string, error) {
	items, err := workspace.CopyFolder(osfile.AbsPath(path), w.Src)
	if err != nil {
		return Recipe{}, "", err
	}
	r, err := Recognize(w, path)
	r.OriginalDir = path
	if r.IsListedByCMake || len(r.Sources) > 0 && hasIncludeFolders(r.SourcePaths(*w)[0], w.Src) {
		r = r.WithHeaders(w)
	}
	return r, workspace.HashFolder(items), err
}

// WithReferences extends the copy of a single source file with the files that it imports or otherwise refers to, and
// returns the new recipe and digest. If there are no such files, the copy and the digest stay as they are. Use it only for
// the user's own files, because a hostile file could refer to another student's submission. The extra files count
// as referred to.
func WithReferences(w *workspace.Dir, r Recipe, digest, file string, extra []string) (Recipe, string, error) {
	found := refs.Referenced(file, refs.Anywhere)
	found.Extend(extra)
	if found.NodeModules != "" {
		r.NodeModules = found.NodeModules
		r.ReadPaths = append(r.ReadPaths, found.NodeModules)
	}
	// These files change how even a program of one file runs, as they do in the folder that is handed in.
	isAlone := len(found.Paths) == 1
	for _, name := range r.Language.References.ConfigFiles {
		folder, ok := fileinfo.FindUpward(filepath.Dir(file), name)
		if ok && (!isAlone || !fileinfo.IsTooBroadToExpose(folder)) {
			found.AddUnlessHidden(name, filepath.Join(folder, name))
		}
	}
	if len(found.Paths) == 1 { // only the file itself
		return r, digest, nil
	}
	return r.recopy(w, found.Paths, []string{file})
}

// WithSiblings is used when a single file of the user's own does not compile alone. It returns a function that copies the
// file together with its project, or with the nearby sources that it uses. It reports false if there is no such project or
// source.
func WithSiblings(file string, l lang.Language) (CopyFunc, bool) {
	dir, manifest := filepath.Dir(file), l.References.ProjectManifest
	if root, ok := fileinfo.FindUpward(dir, manifest); ok && manifest != "" && !fileinfo.IsTooBroadToExpose(root) && osfile.Within(file, filepath.Join(root, "src")) {
		return func(w *workspace.Dir) (Recipe, string, error) {
			r, digest, err := CopyFolder(w, root)
			r.RequestedProduct = fileinfo.Stem(filepath.ToSlash(file))
			return r, digest, err
		}, true
	}
	if !l.CompileTogether {
		return nil, false
	}
	if project, ok := CMakeProject(file, ""); ok {
		dir = project
	}
	declared := SourcesListedByCMake(file, dir)
	sources := declared
	if declared == nil {
		sources = refs.UsedSources(dir, file, l)
	}
	if l.HasHeaders() {
		l = lang.OfCSources(sources)
	}
	paths, _ := refs.Headers(dir, sources)
	for _, source := range sources {
		paths = append(paths, refs.Referenced(source, refs.Anywhere).Paths...)
	}
	if root, ok := l.ModuleAbove(dir); ok {
		l = l.InModule()
		paths = append(append(paths, l.Module.Files(root)...), filepath.Join(root, l.Module.Manifest))
	} else if len(fileinfo.MinimalPaths(paths)) == len(fileinfo.MinimalPaths(refs.Referenced(file, refs.Anywhere).Paths)) {
		// The failed build already had all these files, so a second build would fail in the same way.
		return nil, false
	}
	return func(w *workspace.Dir) (Recipe, string, error) {
		r, digest, err := Recipe{Language: l}.recopy(w, paths, sources)
		r.IsListedByCMake, r.SearchedDir = declared != nil, dir
		return r, digest, err
	}, true
}

// recopy discards the current copy and copies paths instead, keeping their layout relative to
// their common parent folder. It returns the recipe that builds sources, whose first element is the
// main file, and the digest of the copy.
func (r Recipe) recopy(w *workspace.Dir, paths, sources []string) (Recipe, string, error) {
	paths = fileinfo.MinimalPaths(paths)
	root := filepath.Dir(sources[0])
	for _, path := range paths {
		for !osfile.Within(path, root) && filepath.Dir(root) != root {
			root = filepath.Dir(root)
		}
	}
	// Unlike os.RemoveAll, this waits for a virus scanner that has opened the new copy, and works under Wine.
	if err := tempfolder.RemoveAll(w.Src); err != nil {
		return Recipe{}, "", fmt.Errorf("emptying the copy: %w", err)
	}
	items, err := workspace.CopyPaths(root, paths, w.Src)
	if err != nil {
		return Recipe{}, "", err
	}
	inner, _ := filepath.Rel(root, filepath.Dir(sources[0]))
	w.ProgramDir, r.OriginalDir = filepath.Join(w.Src, inner), fileinfo.RelativeToWorkDir(root)
	r, err = r.withSources(sources).ConvertAndRename(*w)
	return r.WithHeaders(w), workspace.HashFolder(items), err
}
