package lang

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/workspace"
)

// pythonPrecheck compiles the main file as py_compile does, whose imports take twice as long as Python's start. Its
// code has no spaces, since those separate the words of a command.
const pythonPrecheck = "{python} -I -S -c f=__import__('sys').argv[1];compile(open(f,'rb').read(),f,'exec') {main}"

// pythonPackageRoot returns the folder that contains the top-level package of a Python file. It also reports
// whether the file imports from that package or from one beside it, and so must be run with python -m.
func pythonPackageRoot(file, text string) (string, bool) {
	if !strings.HasSuffix(file, ".py") {
		return "", false
	}
	dir := filepath.Dir(file)
	top := dir
	for fileinfo.IsFile(filepath.Join(filepath.Dir(top), "__init__.py")) && filepath.Dir(top) != top {
		top = filepath.Dir(top)
	}
	root := filepath.Dir(top)
	isBesideTop := func(name string) bool {
		modules, _ := fs.Glob(os.DirFS(root), name+"/*.py")
		return (modules != nil || fileinfo.IsFile(filepath.Join(root, name+".py"))) && importsOwnPackage(text, dir, name)
	}
	imported := withoutWords(pythonModules(text), pythonStandardModules)
	return root, importsOwnPackage(text, dir, filepath.Base(top)) || slices.ContainsFunc(imported, isBesideTop)
}

// importsOwnPackage reports whether the text of a file in dir has a relative import, or imports the package
// with the given name. A module of that name in dir shadows the package.
func importsOwnPackage(text, dir, name string) bool {
	shadowed := fileinfo.IsFile(filepath.Join(dir, name+".py")) || fileinfo.IsFolder(filepath.Join(dir, name))
	return slices.ContainsFunc(pythonImport().FindAllStringSubmatch(text, -1), func(match []string) bool {
		module := cmp.Or(match[1], WordPattern().FindString(match[2]))
		return strings.HasPrefix(match[1], ".") || !shadowed && strings.Split(module, ".")[0] == name
	})
}

// adaptPython prepares the copy of a program to run as it would if its project were installed.
func adaptPython(l Language, w *workspace.Dir, source, origin string) (Language, error) {
	main := filepath.Join(w.ProgramDir, source)
	original := filepath.Join(origin, fileinfo.Relative(w.Src, main))
	l.ScriptFunction = ScriptFunction(original)
	if l.CallsScript {
		if err := appendCall(main, l.ScriptFunction); err != nil {
			return l, err
		}
	}
	l, err := asPythonModule(l, w, source, origin)
	if err != nil {
		return l, err
	}
	return withMetadata(l, *w, osfile.AbsPath(original))
}

// asPythonModule changes l to run the main file, source, with python -m if that file is part of a package.
// The build folder w holds a copy of the folder origin.
func asPythonModule(l Language, w *workspace.Dir, source, origin string) (Language, error) {
	main := filepath.Join(w.ProgramDir, source)
	text := l.Code(fileinfo.TextOf(main))
	root, needed := pythonPackageRoot(main, text)
	// If the package's root is outside the copy, the copied folder is itself the package. Copying has dropped the folder's
	// name, so move the files into a subfolder that has it.
	if !osfile.Within(root, w.Src) {
		origin, _ := filepath.Abs(origin) // on error, the package gets a default name below
		name := filepath.Base(origin)
		if !importsOwnPackage(text, w.ProgramDir, name) {
			return l, nil
		}
		if !isModuleName(name) {
			name = "program"
		}
		if err := w.MoveInto(name); err != nil {
			return Language{}, err
		}
		root, needed, main = w.Src, true, filepath.Join(w.ProgramDir, source)
	}
	parts := strings.Split(fileinfo.Relative(root, strings.TrimSuffix(main, ".py")), "/")
	if !needed || slices.ContainsFunc(parts, func(part string) bool { return !isModuleName(part) }) {
		return l, nil
	}
	module := strings.TrimSuffix(strings.Join(parts, "."), ".__main__")
	l.Run, l.ManualRun = "{python} -m "+module, ""
	// The main file's folder is also on PYTHONPATH, so that a program that falls back on plain imports
	// of its neighbors still finds them.
	l.RunEnv = append(l.RunEnv, "PYTHONPATH="+root+string(filepath.ListSeparator)+filepath.Dir(main))
	return l, nil
}

func isModuleName(name string) bool {
	return name != "" && name[0] != '-' && WordPattern().FindString(name) == name && !strings.ContainsAny(name, "./")
}

// pythonImport matches an import statement. Group 1 is the module after "from", if any, and group 2 is the
// list after "import".
var pythonImport = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?m)(?:^|[;:])[ \t]*(?:lazy[ \t]+)?` +
		`(?:from[ \t]+([\p{L}\p{N}_.]+)[ \t]+)?import[ \t]+(\([^)]*\)|(?:\\\r?\n|[^\n#;])+)`)
})

// pythonImports calls add with the files that a Python source may import. It tries every prefix of a dotted name as a
// module and as a package: for a.b, the files are a.py, a/__init__.py, a/b.py and a/b/__init__.py.
func pythonImports(file, text string, add func(dir string, names ...string)) {
	for _, match := range pythonImport().FindAllStringSubmatch(text, -1) {
		from := strings.TrimLeft(match[1], ".")
		// Each leading dot after the first goes up one folder.
		start := filepath.Join(filepath.Dir(file), strings.Repeat("../", max(0, len(match[1])-len(from)-1)))
		if from != match[1] {
			add(start, "__init__.py")
		}
		for _, name := range append(WordPattern().FindAllString(match[2], -1), "") {
			module := ""
			for part := range strings.FieldsFuncSeq(from+"."+name, func(r rune) bool { return r == '.' }) {
				module = filepath.Join(module, part)
				add(start, module+".py", module+"/__init__.py")
			}
		}
	}
}

func pythonReferences() References {
	return References{Imports: pythonImports, ImportRoot: pythonPackageRoot, LoadsFromWorkDir: true, NeedsExactCase: true}
}
