// Package programs finds the programs in a folder, ranks them by how likely each is to be the student's solution, and says
// from which sources each is built. It runs nothing.
package programs

import (
	"cmp"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/course"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// Program is one of the programs in a folder.
type Program struct {
	// Name is the program's main file or its project's manifest, as a slash-separated path relative to
	// the folder.
	Name string
	// Default is set for the program that Prepare chooses when it goes only by file names and
	// manifests, without running anything.
	Default bool
	// Minor is set for a file that is probably a test, a module or a part of a project.
	Minor bool
	// Project is set for the only main file of a project, and is that project's Name. This program is built without the
	// project's build tool.
	Project string
	// Own is set for a program that is probably the student's own solution: a project, or a source named main or leader,
	// that is at the top of the folder (see ranked).
	Own bool
	// TestOrBackup is set if the program's path says that it is a test, a copy or build output.
	TestOrBackup bool
	// Prebuilt is set for a binary, and for a program that may use the binaries and object files in its
	// folder. All other programs are built without these files.
	Prebuilt bool

	// projectDir is the program's folder if the program is a project with a manifest or Makefile, or a folder
	// of the course "Build Kafka". It is empty if the program is just a main file.
	projectDir string
}

// Bounds of the search for programs.
const (
	maxSources      = 300     // source files that are considered
	maxBackups      = 16      // backup files, such as leader.c.bak, that are considered
	maxJars         = 16      // .jar files that are considered
	maxSearchedText = 4 << 20 // total bytes that are read from the source files
)

// Find lists the programs in a folder, the likeliest first. For a file it returns that file, if
// it is a program. It runs nothing.
func Find(folder string) []Program {
	if !fileinfo.IsFolder(folder) {
		if _, known := lang.OfFile(folder); known || fileinfo.IsProgramFile(folder) || fileinfo.IsRunnableJar(folder) {
			return ranked([]Program{{Name: filepath.Base(folder), Default: true, Prebuilt: isPrebuilt(folder)}})
		}
		return nil
	}
	s := searchFolder(folder)
	s.addSources()
	if len(s.programs) == 0 {
		for _, name := range s.executables() {
			s.programs = append(s.programs, Program{Name: name})
		}
	}
	if s.addDefault(); len(s.programs) == 0 {
		return s.emptySources
	}
	for i, program := range s.programs {
		s.programs[i].Prebuilt = isPrebuilt(filepath.Join(folder, program.Name))
		// A file that tsc may have generated is marked Minor even if there is no tsconfig.json. It is removed from the
		// list, below, only if there is better evidence that it is generated.
		s.programs[i].Minor = program.Minor || isGenerated(program.Name, s.sources, true /* usesTSC */)
	}
	isCopy := func(p Program) bool {
		project, found := fileinfo.FindUpward(filepath.Dir(filepath.Join(folder, p.Name)), "tsconfig.json")
		return s.isOldBuild(p.Name) || isGenerated(p.Name, s.sources, found && osfile.Within(project, folder))
	}
	return s.withGuessesLast(ranked(slices.DeleteFunc(s.programs, isCopy)))
}

// programSearch holds the state of [Find].
type programSearch struct {
	root         string
	programs     []Program
	emptySources []Program         // empty source files, which are returned only if there is no other program
	backups      []Program         // files such as leader.c.bak that could be a main file
	jars         []string          // the .jar files, relative to root
	skipped      []string          // library and course folders, whose files are not listed as separate programs
	sources      []string          // relative to root
	texts        map[string]string // the content of each source
	textLeft     int               // how many more bytes may be read
	visited      int               // how many files and folders have been visited
}

// searchFolder finds the projects, sources and backups in a folder.
func searchFolder(folder string) *programSearch {
	s := &programSearch{root: folder, texts: map[string]string{}, textLeft: maxSearchedText}
	// Errors are ignored here, because Prepare later reports any file that it cannot read.
	_ = filepath.WalkDir(folder+string(filepath.Separator), s.visit)
	return s
}

// AllSources returns the sources of a folder that may belong to a program, relative to the folder.
func AllSources(folder string) []string { return searchFolder(folder).sources }

// executables returns the sorted names of the executable files below s.root, and then those of the .jar files with a
// main class. It leaves out those in library and course folders (s.skipped).
func (s *programSearch) executables() []string {
	found, _ := fileinfo.ExecutablesBelow(s.root) // Prepare reports a folder that it cannot read
	names := slices.Sorted(maps.Keys(found))
	for _, name := range s.jars {
		if _, isScript := found[name]; !isScript && fileinfo.IsRunnableJar(filepath.Join(s.root, name)) {
			names = append(names, name)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool {
		return slices.ContainsFunc(s.skipped, func(folder string) bool { return folder == "." || strings.HasPrefix(name, folder+"/") })
	})
}

// isOldBuild reports whether a file is probably left from an earlier build: it is a binary in a folder for build output,
// and the submission has sources in a compiled language. Such a binary is not graded, because the sources may have changed
// since it was built.
func (s *programSearch) isOldBuild(name string) bool {
	isIDEFolder := func(folder string) bool {
		return slices.Contains([]string{"bin", "debug", "release"}, strings.ToLower(folder))
	}
	inBuildFolder := fileinfo.IsOutput(name) || slices.ContainsFunc(strings.Split(path.Dir(name), "/"), isIDEFolder)
	inBuildFolder = inBuildFolder || fileinfo.IsFile(filepath.Join(s.root, path.Dir(name), "CMakeCache.txt"))
	return inBuildFolder && slices.ContainsFunc(s.sources, isCompiled) && isPrebuilt(filepath.Join(s.root, name))
}

func (s *programSearch) visit(file string, entry fs.DirEntry, err error) error {
	if s.visited++; s.visited > fileinfo.MaxEntries {
		return fs.SkipAll
	}
	name := fileinfo.Relative(s.root, file)
	switch {
	case err != nil:
		return nil
	case entry.IsDir() && name != "." && s.isLibrary(name):
		s.skipped = append(s.skipped, name)
		return fs.SkipDir
	case entry.IsDir():
		return s.visitFolder(name)
	}
	original := fileinfo.WithoutBackupSuffix(name)
	l, known := lang.OfFile(original)
	switch {
	case strings.EqualFold(path.Ext(name), ".jar") && entry.Type().IsRegular() && len(s.jars) < maxJars:
		s.jars = append(s.jars, name)
	case !known || !entry.Type().IsRegular() || entry.Name()[0] == '.' || lang.IsDeclarationFile(original):
	case original == name && len(s.sources) < maxSources:
		s.sources = append(s.sources, name)
	case original != name && len(s.backups) < maxBackups && fileinfo.HasContent(file) && l.HasMain(fileinfo.TextOf(file)):
		s.backups = append(s.backups, Program{Name: name, Minor: true, TestOrBackup: true})
	}
	return nil
}

// isLibrary reports whether a folder holds generated or third-party code.
func (s *programSearch) isLibrary(name string) bool {
	exists := func(name string) bool { return fileinfo.IsFile(filepath.Join(s.root, name)) }
	base := path.Base(name)
	if base[0] == '.' || osfile.IsDependencyFolder(base) || osfile.TreeOnDisk(s.root).IsGenerated(name) {
		return true
	}
	// Recognize a package from "pip install --target" by the .dist-info folder beside it.
	return exists(name+"/__init__.py") && slices.ContainsFunc(fileinfo.NamesIn(filepath.Join(s.root, path.Dir(name))), func(other string) bool {
		return strings.HasPrefix(strings.ToLower(other), strings.ToLower(base)) && strings.HasSuffix(other, ".dist-info/")
	})
}

// visitFolder adds the folder as a program if it is a course folder or a project.
func (s *programSearch) visitFolder(name string) error {
	folder := filepath.Join(s.root, name)
	if manifest, found, _ := course.Read(folder); found {
		s.programs = append(s.programs, Program{Name: path.Join(name, cmp.Or(manifest.Entrypoint, course.ManifestName)), projectDir: name})
		s.skipped = append(s.skipped, name)
		return fs.SkipDir
	}
	if len(s.programs) >= maxSources {
		return nil
	}
	for _, find := range []recipe.Recognizer{recipe.RecognizeProject, recipe.RecognizeMakefile, recipe.RecognizeCMake} {
		// An error in the project's manifest is ignored, because its source files may still run on their
		// own.
		if r, ok, _ := find(folder); ok {
			s.programs = append(s.programs, Program{Name: path.Join(name, r.MainFile(folder)), Minor: isTestOrOutput(name + "/"), projectDir: name})
			break
		}
	}
	return nil
}

// isTestOrOutput reports whether a path is named like a test, or is in a folder for build output.
func isTestOrOutput(name string) bool { return fileinfo.IsTest(name) || fileinfo.IsOutput(name) }

// addSources adds each source that may be a main file.
func (s *programSearch) addSources() {
	for _, name := range s.sources {
		// Leave tests and build output out of s.texts. A file that another file in s.texts imports is taken for a module,
		// but a test may well import the main file.
		if s.textLeft > 0 && !isTestOrOutput(name) {
			file := filepath.Join(s.root, name)
			s.texts[name] = lang.WithIncludedFiles(file, fileinfo.TextOf(file))
			s.textLeft -= len(s.texts[name])
		}
	}
	var mains []Program
	aliased := s.importedByAlias()
	for _, name := range s.sources {
		l, _ := lang.OfFile(name)
		text, read := s.texts[name]
		if !read && s.textLeft > 0 {
			text = lang.CodeOf(filepath.Join(s.root, name))
			s.textLeft -= len(text)
		}
		if !fileinfo.HasContent(filepath.Join(s.root, name)) {
			s.emptySources = append(s.emptySources, Program{Name: name})
		} else if l.HasMain(text) && !lang.IsTest(text) {
			isModule := l.IsImportedModule(name, s.texts) || slices.Contains(aliased, name)
			mains = append(mains, Program{Name: name, Minor: !read || isModule})
		}
	}
	s.markMinor(mains)
	for _, program := range mains {
		if !slices.ContainsFunc(s.programs, func(other Program) bool { return other.Name == program.Name }) {
			s.programs = append(s.programs, program)
		}
	}
}

// importedByAlias returns the modules of those sources that import by a name such as "#rules". Only package.json says
// which file that is.
func (s *programSearch) importedByAlias() (names []string) {
	for name, text := range s.texts {
		l, _ := lang.OfFile(name)
		if !l.References.UsesNodeModules || !strings.Contains(text, `"#`) && !strings.Contains(text, "'#") {
			continue
		}
		root := osfile.AbsPath(s.root)
		for _, file := range refs.LoadedBy(filepath.Join(root, name), text, root) {
			names = append(names, fileinfo.Relative(root, file))
		}
	}
	return names
}

// markMinor sets Program.Minor for two kinds of files. One is the only main file inside a project, since
// the project is already listed as that program. The other is a shell script in a submission that also
// has a program in another language.
func (s *programSearch) markMinor(mains []Program) {
	hasOtherProgram := len(s.programs) > 0 || slices.ContainsFunc(mains, func(p Program) bool { return !p.Minor && !isShell(p.Name) })
	for i, program := range mains {
		mains[i].Minor = program.Minor || hasOtherProgram && isShell(program.Name)
	}
	for _, project := range s.programs {
		var inside []int
		for i, program := range mains {
			if l, _ := lang.OfFile(program.Name); !program.Minor && l.IsNative() && (project.projectDir == "." || strings.HasPrefix(program.Name, project.projectDir+"/")) {
				inside = append(inside, i)
			}
		}
		if len(inside) == 1 {
			mains[inside[0]].Minor, mains[inside[0]].Project = true, project.Name
		}
	}
}

func isShell(name string) bool {
	l, _ := lang.OfFile(name)
	return l.References.IsShellScript
}

// addDefault adds the program that recipe.Recognize finds by file names to the list, and marks it as the
// default. It adds nothing if that program's build would compile several files with a main function
// together.
func (s *programSearch) addDefault() {
	if _, found := course.Folder(s.root); found && len(s.programs) == 1 {
		s.programs[0].Default = true
		return
	}
	w := workspace.Dir{Src: s.root, ProgramDir: s.root}
	r, err := recipe.Recognize(&w, "")
	if err != nil {
		return
	}
	mains := slices.DeleteFunc(slices.Clone(r.Sources), func(name string) bool { return !r.Language.HasMain(fileinfo.TextOf(filepath.Join(w.ProgramDir, name))) })
	if len(mains) > 1 && r.Language.CompileTogether {
		return
	}
	isSpareModule := func(name string) bool { return fileinfo.IsBackup(name) && !slices.Contains(mains, name) }
	mayBeOriginal := func(name string) bool {
		return r.Language.MatchesFile(name) && !fileinfo.IsTestBackupOrOutput(name) && filepath.Join(s.root, path.Dir(name)) != filepath.Clean(w.ProgramDir)
	}
	if r.Language.HasHeaders() && len(mains) == 1 && slices.ContainsFunc(r.Sources, isSpareModule) && slices.ContainsFunc(s.sources, mayBeOriginal) {
		return
	}
	mentionsMain := func(name string) bool {
		return lang.Mentions(lang.CodeOf(filepath.Join(w.ProgramDir, name)), "main")
	}
	hasProgram := slices.ContainsFunc(s.programs, func(p Program) bool { return !p.Minor && !fileinfo.IsTestBackupOrOutput(p.Name) })
	// C or C++ sources that never mention main are only modules of a program that has already been found.
	if r.Language.HasHeaders() && hasProgram && !slices.ContainsFunc(r.Sources, mentionsMain) {
		return
	}
	name, _ := filepath.Rel(s.root, filepath.Join(w.ProgramDir, r.MainFile(w.ProgramDir)))
	program := Program{Name: filepath.ToSlash(name), Default: true}
	if at := slices.IndexFunc(s.programs, func(other Program) bool { return other.Name == program.Name }); at >= 0 {
		program.projectDir = s.programs[at].projectDir
		s.programs = slices.Delete(s.programs, at, at+1)
	}
	s.programs = append(s.programs, program)
}
