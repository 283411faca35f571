package submission

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
)

// This file explains why an interpreter has not found a module that is among the student's own files.

var (
	// missingPythonName captures the kind of Python's error, and the last part of the name that was not found.
	missingPythonName = regexp.MustCompile(`(No module named|cannot import name) '(?:[^']*\.)?([^'.]+)'`)
	// missingNodeModule captures the name as it was written, or else the path that Node.js has made of it.
	missingNodeModule = regexp.MustCompile(`(?:Cannot find (?:module|package)|Directory import) '([^']+)'`)
	// nodeImport captures the name in an import or a call of require.
	nodeImport = regexp.MustCompile(`\b(?:from|import|require)\s*\(?\s*["']([^"'\n]+)["']`)
)

// explainOwnModule returns the cause if the program crashed for lack of a module that it has, and otherwise nil.
func (g Grader) explainOwnModule(program grader.Program, submitted string, r result.Result) *result.Hint {
	quoting, found := r.Hints.Quoting()
	if !found || program.Folder == "" {
		return nil
	}
	message, folder := quoting.Quote, program.Folder
	if g.Local && osfile.IsFile(submitted) { // the copy has only the files that the program was seen to load
		folder = filepath.Dir(submitted)
	}
	if match := missingNodeModule.FindStringSubmatch(message); match != nil {
		return explainNodeModule(folder, filepath.ToSlash(match[1]))
	}
	if match := missingPythonName.FindStringSubmatch(message); match != nil {
		return explainPythonModule(folder, program.Launch.Main, message, match[2], match[1] == "No module named")
	}
	return nil
}

// ownFiles returns the files and folders near the top of a folder, without installed libraries and links.
func ownFiles(folder string) (names []string) {
	const maxDepth, maxNames = 3, 2000
	_ = fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || name == "." || !entry.IsDir() && !entry.Type().IsRegular():
			return nil
		case len(names) == maxNames:
			return fs.SkipAll
		case entry.IsDir() && (strings.Count(name, "/") == maxDepth || strings.HasPrefix(entry.Name(), ".")),
			entry.IsDir() && osfile.IsDependencyFolder(entry.Name()):
			return fs.SkipDir
		}
		names = append(names, name)
		return nil
	})
	return names
}

func ownModuleHint(problem, advice string) *result.Hint {
	return &result.Hint{Kind: "own-module", Title: "a module of your own is not found", Problem: problem, Advice: advice}
}

func isScript(file string) bool {
	return slices.Contains([]string{".js", ".cjs", ".mjs"}, path.Ext(file))
}

func explainNodeModule(folder, wanted string) *result.Hint {
	files, base := ownFiles(folder), path.Base(wanted)
	at := slices.IndexFunc(files, func(file string) bool {
		hasName := path.Base(file) == base || path.Base(file) == base+path.Ext(file)
		return isScript(file) && hasName || strings.HasSuffix("/"+file, "/"+base+"/index.js")
	})
	if at < 0 {
		return nil
	}
	file := files[at]
	advice := "give its path from the file that loads it, with the extension"
	if importer := nodeImporter(folder, files, wanted, file); importer != "" {
		advice = fmt.Sprintf("in %s, write %q", importer, importPath(importer, file))
	}
	if isBare := !strings.HasPrefix(wanted, ".") && !path.IsAbs(wanted) && !filepath.IsAbs(wanted); isBare {
		return ownModuleHint(fmt.Sprintf(`without "./", %q names a library, and not your file %s`, wanted, file), advice)
	}
	return ownModuleHint("the path of an import does not lead to your file "+file, advice)
}

// nodeImporter returns the script whose import of target has failed, or "". The string wanted is the name as it was
// written or, for an ECMAScript module, the absolute path that Node.js has made of it.
func nodeImporter(folder string, files []string, wanted, target string) string {
	for _, file := range files {
		if !isScript(file) {
			continue
		}
		for _, match := range nodeImport.FindAllSubmatch(sourceOf(filepath.Join(folder, file)).text, -1) {
			written := string(match[1])
			resolved := path.Join(path.Dir(file), written)
			isFound := strings.HasPrefix(written, ".") && (resolved == target || resolved+path.Ext(target) == target)
			if written == wanted && !isFound || written != wanted && strings.HasSuffix(wanted, "/"+resolved) {
				return file
			}
		}
	}
	return ""
}

// importPath returns the path with which one JavaScript file imports another.
func importPath(importer, file string) string {
	relative, _ := filepath.Rel(path.Dir(importer), file) // cannot fail, since both are inside the folder
	if relative = filepath.ToSlash(relative); strings.HasPrefix(relative, "../") {
		return relative
	}
	return "./" + relative
}

// pythonModuleName returns the name by which a program imports one of its files. Python looks in the folder of the main
// file, or in src for a package, so the name leaves that folder out.
func pythonModuleName(file, main string) string {
	if !strings.HasSuffix(main, ".py") { // the program is run as a module
		main = "src/" + main
	}
	for dir := path.Dir(file); dir != "."; dir = path.Dir(dir) {
		if strings.HasSuffix("/"+path.Dir(filepath.ToSlash(main)), "/"+dir) {
			file = strings.TrimPrefix(file, dir+"/")
			break
		}
	}
	return strings.ReplaceAll(strings.TrimSuffix(file, ".py"), "/", ".")
}

// explainPythonModule looks for a file or folder with the name that Python has not found.
func explainPythonModule(folder, main, message, wanted string, isModule bool) *result.Hint {
	var elsewhere *result.Hint
	for _, file := range ownFiles(folder) {
		stem, isSource := strings.CutSuffix(path.Base(file), ".py")
		// Python names the file if it has found the module, but not the name in it.
		if !strings.EqualFold(stem, wanted) || isSource && strings.Contains(message, path.Base(file)) {
			continue
		}
		definition := regexp.MustCompile(`(?m)^(?:class|def) ` + regexp.QuoteMeta(wanted) + `\b`)
		switch {
		case !isModule && isSource && definition.Match(sourceOf(filepath.Join(folder, file)).text):
			module := pythonModuleName(file, main)
			return ownModuleHint(wanted+" is defined in "+file, "write `from "+module+" import "+wanted+"`")
		case stem != wanted && (isModule || isSource):
			// This fails on every system. In other languages it fails only on Linux, so the build forgives it.
			return &result.Hint{
				Kind:    "miscased-module",
				Title:   "the program imports a module in the wrong letter case",
				Problem: fmt.Sprintf("the program imports %s, but the name is %s", wanted, path.Base(file)),
				Advice:  "Python needs the exact letter case",
			}
		case isModule && isSource:
			elsewhere = ownModuleHint("the import of "+wanted+" does not lead to your file "+file, "")
		}
	}
	return elsewhere
}
