package lang

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/workspace"
)

// tsx returns the tool for TypeScript that Node.js cannot run by itself. A program is compiled once, without type
// checking, by the esbuild that comes with tsx. tsx itself cannot run in the sandbox, because it talks to Node.js over
// a socket.
func tsx() Variant {
	return Variant{Name: "tsx", Adapt: withEsbuild, IsNeeded: needsTsx}
}

func withEsbuild(l Language) Language {
	l.Needs = []installed.Need{nodeNeed(), EsbuildNeed()}
	l.Build = "{esbuild} {main} --bundle --platform=node --target=es2022 --sourcemap --format=cjs" +
		" --outfile={out}/program.cjs --banner:js=" + asSourceFile + commonJSNames
	l.Run, l.ManualRun = "{node} --enable-source-maps {out}/program.cjs", "tsx {main}"
	l.BuildEnv, l.RunEnv = nil, []string{"TS_MAIN={main}"}
	l.Adapt = adaptTypeScript
	// A lone file does not say that it is a module, but only a module may have a top-level await.
	l.LenientForm = asModule
	return l
}

var (
	// unsupportedByNode matches the errors of Node.js about a program that tsx may run. The last line is a decorator.
	unsupportedByNode = regexp.MustCompile(`ERR_UNSUPPORTED_(?:TYPESCRIPT_SYNTAX|DIR_IMPORT|NODE_MODULES_TYPE)|` +
		`ERR_UNKNOWN_FILE_EXTENSION|ERR_IMPORT_ATTRIBUTE_MISSING|ERR_AMBIGUOUS_MODULE_SYNTAX|NODE_OPTIONS|` +
		`not defined in ES module scope|Cannot use import statement outside|Unexpected token 'export'|` +
		`Named export '\w+' not found|module '[^.].*' does not provide an export|` +
		`(?m:^\s*@\w.*\s+\^\s+SyntaxError)`)
	missingExport = regexp.MustCompile(`does not provide an export named '(\w+)'`)
	missingModule = regexp.MustCompile(`Cannot find (?:module|package) '(.+?)'`)
)

// needsTsx reports whether an error of Node.js is about something that only tsx supports, and so need not be a fault of
// the program in folder.
func needsTsx(output, folder string) bool {
	if match := missingExport.FindStringSubmatch(output); match != nil {
		isType := regexp.MustCompile(`\b(?:type|interface)\s+` + match[1] + `\b`)
		if isType.MatchString(TypeScript().CodeBelow(folder)) {
			return true
		}
	}
	match := missingModule.FindStringSubmatch(output)
	if match == nil {
		return unsupportedByNode.MatchString(output)
	}
	// tsx finds a module under another extension, as a folder's index, and by the settings in tsconfig.json.
	stem := fileinfo.Stem(filepath.ToSlash(match[1]))
	files := fileinfo.FilesBelow(folder, fileinfo.Recursive, func(string) bool { return true })
	return slices.ContainsFunc(files, func(file string) bool {
		if filepath.Base(file) == "tsconfig.json" {
			return pathSetting.MatchString(TypeScript().CodeWithStrings(fileinfo.TextOf(file)))
		}
		return strings.HasPrefix(filepath.Base(file), stem+".") || filepath.Base(filepath.Dir(file)) == stem
	})
}

var pathSetting = regexp.MustCompile(`"(?:paths|baseUrl)"\s*:`)

// These statements are prepended to the compiled bundle. They make the program see the path of its
// TypeScript source as its own path, as it would under tsx.
const (
	asSourceFile  = "process.argv[1]=process.env.TS_MAIN;"
	commonJSNames = "__filename=process.argv[1];__dirname=require('path').dirname(__filename);"
)

func adaptTypeScript(l Language, w *workspace.Dir, main, _ string) (Language, error) {
	switch filepath.Ext(main) {
	case ".mts":
		l = asModule(l)
	case ".cts": // always CommonJS
	default:
		l = withModuleType(l, w.ProgramDir)
	}
	return l, defineImportMeta(*w, filepath.Join(w.ProgramDir, main))
}

// withModuleType changes l to build an ES module if the program's package.json asks for one.
func withModuleType(l Language, folder string) Language {
	var manifest struct{ Type string }
	content, err := os.ReadFile(filepath.Join(folder, "package.json"))
	if err != nil || json.Unmarshal(content, &manifest) != nil || manifest.Type != "module" {
		return l
	}
	return asModule(l)
}

func asModule(l Language) Language {
	replacer := strings.NewReplacer("--format=cjs", "--format=esm", ".cjs", ".mjs", commonJSNames, "")
	l.Build, l.Run, l.LenientForm = replacer.Replace(l.Build), replacer.Replace(l.Run), nil
	return l
}

// defineImportMeta rewrites each copied source to use its own definition of import.meta. Otherwise all
// modules in the bundle would share one import.meta, and a module could not check whether it is the
// main one.
func defineImportMeta(w workspace.Dir, main string) error {
	use := regexp.MustCompile(`\bimport\.meta\b`)
	for _, file := range fileinfo.FilesBelow(w.Src, fileinfo.Recursive, TypeScript().MatchesFile) {
		text := fileinfo.TextOf(file)
		if info, err := os.Lstat(file); err != nil || !info.Mode().IsRegular() || !use.MatchString(text) || fileinfo.IsTruncated(text) {
			continue
		}
		address := url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(filepath.ToSlash(file), "/")}
		meta, _ := json.Marshal(map[string]any{"url": address.String(), "filename": file, "dirname": filepath.Dir(file), "main": file == main})
		text = use.ReplaceAllLiteralString(text, "importMeta$$()") + "\n;function importMeta$$() { return " + string(meta) + " }\n"
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			return fmt.Errorf("changing the copy: %w", err)
		}
	}
	return nil
}

// esbuildProbe is a script that tsx runs to print the path of its esbuild. The script locates tsx's
// installation from preflight.cjs, a file of tsx that Node.js is told to preload.
const esbuildProbe = `const from = require("module").createRequire;
const own = process.execArgv.find(word => word.endsWith("preflight.cjs"));
console.log(from(from(own).resolve("esbuild")).resolve("@esbuild/" + process.platform + "-" + process.arch + (process.platform == "win32" ? "/esbuild.exe" : "/bin/esbuild")))`

// EsbuildNeed describes how to find esbuild: through the tsx with which it is bundled.
func EsbuildNeed() installed.Need {
	return installed.Need{
		Role: "esbuild", Candidates: []string{"tsx"}, Bundled: true, Install: "tsx (npm install -g tsx)", Version: []string{"--version"},
		OnlyFor:       "what Node.js cannot run by itself, such as an enum or an import without its file extension",
		Probe:         installed.Probe{Args: []string{"-e", esbuildProbe}, Parse: installed.ParseToolAndFolders},
		FindInProject: esbuildOfProject, FindFallback: esbuildOfNpx, FindFromCandidate: esbuildOfLink,
	}
}

// esbuildOfLink returns the esbuild of a tsx command that is a link into its package, as npm installs it on Unix. It
// returns "" for any other command, such as a wrapper, which has to be asked. Asking starts Node.js twice.
func esbuildOfLink(command string) string {
	script, err := filepath.EvalSymlinks(command)
	if err != nil || !strings.HasSuffix(filepath.ToSlash(script), "/node_modules/tsx/dist/cli.mjs") {
		return ""
	}
	return esbuildOf(script)
}

// esbuildOfProject returns the esbuild of a tsx in the project's node_modules, which is where npx
// looks first. It returns "" if there is none.
func esbuildOfProject(folder string) string {
	for _, name := range []string{"node_modules/tsx", "node_modules/.bin/tsx"} {
		if root, ok := fileinfo.FindUpward(folder, name); ok {
			return esbuildOf(filepath.Join(root, name))
		}
	}
	return ""
}

// esbuildOfNpx returns the esbuild of a tsx that npx has downloaded, or "".
func esbuildOfNpx() string {
	home, _ := os.UserHomeDir() // if this fails, the path is relative and the loop below rejects it
	defaultCache := filepath.Join(home, ".npm")
	if runtime.GOOS == "windows" {
		defaultCache = filepath.Join(os.Getenv("LOCALAPPDATA"), "npm-cache")
	}
	cache := filepath.Join(cmp.Or(os.Getenv("npm_config_cache"), os.Getenv("NPM_CONFIG_CACHE"), defaultCache), "_npx")
	for _, name := range fileinfo.NamesIn(cache) {
		if found := esbuildOf(filepath.Join(cache, name, "node_modules", "tsx")); filepath.IsAbs(found) {
			return found
		}
	}
	return ""
}

// esbuildOf returns the esbuild executable of the tsx package at path, or "". It resolves the
// package's dependencies as Node.js does, but runs nothing.
func esbuildOf(path string) string {
	platform := strings.NewReplacer("amd64", "x64", "windows", "win32").Replace(runtime.GOOS + "-" + runtime.GOARCH)
	binary := "bin/esbuild"
	if runtime.GOOS == "windows" {
		binary = "esbuild.exe"
	}
	for _, name := range []string{"node_modules/esbuild/package.json", "node_modules/@esbuild/" + platform + "/" + binary} {
		resolved, err := filepath.EvalSymlinks(path)
		root, found := fileinfo.FindUpward(resolved, name)
		if err != nil || !found {
			return ""
		}
		path = filepath.Join(root, name)
	}
	return path
}
