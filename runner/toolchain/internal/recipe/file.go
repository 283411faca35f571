package recipe

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// RecognizeFile returns how to build and run the only file of the build folder w, going by its extension,
// its shebang or its first bytes. Errors name the subject, the path as the user gave it.
func RecognizeFile(w workspace.Dir, subject, name string) (Recipe, error) {
	file := filepath.Join(w.Src, name)
	head, err := fileinfo.HeadOf(file)
	if err != nil {
		return Recipe{}, fmt.Errorf("reading the copy: %w", err)
	}
	if fileinfo.IsRunnableJar(file) {
		return Recipe{Language: lang.Jar(), Sources: []string{name}}, nil
	}
	// In a secondary language, such as Bash or Perl, a shebang takes precedence over the extension.
	if l, ok := lang.OfFile(name); ok && !(l.Secondary && fileinfo.IsProgram(head)) {
		r := Recipe{Language: l, Sources: []string{name}}
		if err := r.ConvertEncoding(w); err != nil {
			return Recipe{}, err
		}
		return renameForCompiler(w, r)
	}
	r := Recipe{Language: lang.OfProgram(head), Sources: []string{name}}
	switch fileinfo.KindOf(head) {
	case fileinfo.ScriptFile:
		return r, nil
	case fileinfo.ForeignFile:
		return Recipe{}, &failure.UsageError{Subject: subject, What: "it is a program for another kind of machine",
			Remedy: "hand in its source, or build it for this machine"}
	case fileinfo.NativeFile:
		return r, checkExecutable(file, subject)
	}
	if err := checkNameEnd(subject, name); err != nil {
		return Recipe{}, err
	}
	return Recipe{}, &failure.UsageError{Subject: subject, What: "it is neither a program nor a source file of a known language",
		Remedy: "hand in a file with one of the extensions " + strings.Join(lang.AllExtensions(), " ") + ", an executable, or a script that begins with #!"}
}

// checkNameEnd returns an error if a space follows the extension of a source file. No listing would show that space.
func checkNameEnd(subject, name string) error {
	trimmed := strings.TrimSpace(name)
	if _, isSource := lang.OfFile(trimmed); !isSource || strings.HasSuffix(name, trimmed) {
		return nil
	}
	return &failure.UsageError{Subject: subject, What: fmt.Sprintf("the name %q ends with a space", name),
		Remedy: fmt.Sprintf("rename the file to %q", trimmed)}
}

func checkExecutable(file, subject string) error {
	info, err := os.Stat(file)
	if err != nil {
		return fmt.Errorf("reading the copy: %w", err)
	}
	if !fileinfo.IsExecutable(info) && fileinfo.ExeSuffix != "" {
		return &failure.UsageError{Subject: subject, What: "it is a program without the extension " + fileinfo.ExeSuffix, Remedy: "rename it"}
	}
	if !fileinfo.IsExecutable(info) {
		return &failure.UsageError{Subject: subject, What: "it is a program without the permission to be executed",
			Remedy: "give it that permission (chmod +x)"}
	}
	return nil
}

// FromMain returns the recipe that builds a main file with the sources that a CMakeLists.txt in or below root lists for it
// (see [SourcesListedByCMake]). If there is no such list, it returns the result of [FromUsedSources].
func FromMain(file, root string) Recipe {
	if sources := SourcesListedByCMake(file, root); sources != nil {
		return Recipe{Language: lang.OfCSources(sources), IsListedByCMake: true}.withSources(sources)
	}
	return FromUsedSources(file, root)
}

// FromUsedCAndCXXSources is like [FromUsedSources] for a main file in C or C++, but looks for the sources that it uses in both languages.
func FromUsedCAndCXXSources(file, root string) Recipe {
	sources := refs.UsedSources(root, file, lang.Mixed())
	return Recipe{Language: lang.OfCSources(sources)}.withSources(sources)
}

// FromUsedSources returns the recipe that builds a main file with the sources below root whose declarations it uses.
func FromUsedSources(file, root string) Recipe {
	l, known := lang.OfFile(file)
	// If the file's extension is unknown or that of a secondary language, such as Bash, a shebang decides how the file is
	// run.
	if head, _ := fileinfo.HeadOf(file); (l.Secondary || !known) && fileinfo.IsProgram(head) {
		l = lang.OfProgram(head)
	}
	if fileinfo.IsRunnableJar(file) {
		l = lang.Jar()
	}
	if module, found := l.ModuleAbove(filepath.Dir(file)); found && osfile.Within(module, root) {
		l = l.InModule()
	}
	sources := []string{file}
	if l.CompileTogether {
		sources = refs.UsedSources(root, file, l)
	}
	if l.Name == "C#" {
		sources = withProjectSources(sources, root)
	}
	return Recipe{Language: l}.withSources(sources)
}

// withSources returns r with its sources set to files. The first element is the main file, and the
// others are the sources that it uses.
func (r Recipe) withSources(files []string) Recipe {
	r.Sources = nil
	for _, file := range files {
		r.Sources = append(r.Sources, fileinfo.Relative(filepath.Dir(files[0]), file))
	}
	r.RequestedProduct, r.Language = fileinfo.Stem(r.Sources[0]), r.Language.WithIncludeFolders()
	return r
}

// WithHeaders lets the compiler of a program in C or C++ find its headers anywhere in the copy w. If a source is
// outside the main file's folder, it moves the build to the top of the copy, so that messages name every file
// from there.
func (r Recipe) WithHeaders(w *workspace.Dir) Recipe {
	if !r.Language.HasHeaders() {
		return r
	}
	sources := r.SourcePaths(*w)
	headers, folders := refs.Headers(w.Src, sources)
	if slices.ContainsFunc(slices.Concat(sources, headers), func(file string) bool { return !osfile.Within(file, w.ProgramDir) }) {
		w.ProgramDir = w.Src
	}
	for i, folder := range folders {
		folders[i].Path = fileinfo.Relative(w.ProgramDir, folder.Path)
	}
	r.Sources, r.IncludeFolders = nil, folders
	for _, source := range sources {
		r.Sources = append(r.Sources, fileinfo.Relative(w.ProgramDir, source))
	}
	return r
}

// SourcePaths returns the absolute paths of the sources in the copy w.
func (r Recipe) SourcePaths(w workspace.Dir) []string {
	var paths []string
	for _, name := range r.Sources {
		paths = append(paths, filepath.Join(w.ProgramDir, name))
	}
	return paths
}

// IncludeFlags returns the compiler flags, such as -I, for r.IncludeFolders. Each folder is prefixed with programDir, the
// path of the program's folder as the compiler sees it.
func (r Recipe) IncludeFlags(programDir string) []string {
	var flags []string
	for _, folder := range r.IncludeFolders {
		flags = append(flags, folder.Flag, filepath.Join(programDir, folder.Path))
	}
	return flags
}

// SourceOfClass returns the source that has the main function of a class, relative to w.Src, or "" if there is none.
func (r Recipe) SourceOfClass(w workspace.Dir, class string) string {
	if class == "" || fileinfo.IsPath(class) {
		return ""
	}
	name := lang.SimpleName(class)
	sources := slices.DeleteFunc(r.SourcePaths(w), func(source string) bool { return !r.Language.HasMain(fileinfo.TextOf(source)) })
	for _, has := range []func(source string) bool{
		func(source string) bool {
			return strings.HasSuffix(filepath.ToSlash(source), "/"+strings.ReplaceAll(class, ".", "/")+filepath.Ext(source))
		},
		func(source string) bool { return strings.EqualFold(fileinfo.Stem(filepath.ToSlash(source)), name) },
		func(source string) bool { return strings.Contains(lang.CodeOf(source), "class "+name+" ") },
	} {
		if at := slices.IndexFunc(sources, has); at >= 0 {
			return fileinfo.Relative(w.Src, sources[at])
		}
	}
	return ""
}
