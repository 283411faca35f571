package toolchain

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
)

// typeScript returns a row that compiles once with tsx's esbuild, without checking types. tsx
// itself cannot run confined, because it talks to Node.js over a socket.
func typeScript() language {
	return language{
		name:       "TypeScript",
		extensions: []string{".ts"},
		needs:      []need{nodeNeed(), esbuildNeed()},
		build: "{esbuild} {main} --bundle --platform=node --target=es2022 --sourcemap --format=cjs --outfile={out}/program.cjs" +
			" --banner:js=" + asSourceFile + commonJSNames,
		run:        "{node} --enable-source-maps {out}/program.cjs",
		runEnv:     []string{"TS_MAIN={main}"},
		mainStems:  []string{"index"},
		handRun:    "tsx {main}",
		sample:     "const out: NodeJS.WriteStream = process.stdout;\nprocess.stdin.pipe(out);",
		slug:       "typescript",
		references: nodeReferences(typeScriptFiles),
		adapt:      adaptTypeScript,
	}
}

// These make the bundle see the path of its source, as it does under tsx.
const (
	asSourceFile  = "process.argv[1]=process.env.TS_MAIN;"
	commonJSNames = "__filename=process.argv[1];__dirname=require('path').dirname(__filename);"
)

func adaptTypeScript(l language, w *buildDir, main, _ string) (language, error) {
	return withModuleType(l, w.dir), defineImportMeta(*w, filepath.Join(w.dir, main))
}

// withModuleType builds an ES module if the program's package.json asks for one.
func withModuleType(l language, folder string) language {
	var manifest struct{ Type string }
	content, err := os.ReadFile(filepath.Join(folder, "package.json"))
	if err != nil || json.Unmarshal(content, &manifest) != nil || manifest.Type != "module" {
		return l
	}
	asModule := strings.NewReplacer("--format=cjs", "--format=esm", ".cjs", ".mjs", commonJSNames, "")
	l.build, l.run = asModule.Replace(l.build), asModule.Replace(l.run)
	return l
}

// defineImportMeta defines import.meta separately in each copied source. A bundle has at most one,
// so a module could not check whether it is the main one.
func defineImportMeta(w buildDir, main string) error {
	use := regexp.MustCompile(`\bimport\.meta\b`)
	for _, file := range filesBelow(w.src, true, func(name string) bool { return strings.HasSuffix(name, ".ts") }) {
		text := textOf(file)
		if info, err := os.Lstat(file); err != nil || !info.Mode().IsRegular() || !use.MatchString(text) || len(text) == maxSourceText {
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

// findEsbuild is run by tsx, which has Node.js preload one of its own files.
const findEsbuild = `const from = require("module").createRequire;
const own = process.execArgv.find(word => word.endsWith("preflight.cjs"));
console.log(from(from(own).resolve("esbuild")).resolve("@esbuild/" + process.platform + "-" + process.arch + (process.platform == "win32" ? "/esbuild.exe" : "/bin/esbuild")))`

func esbuildNeed() need {
	return need{
		role: "esbuild", candidates: []string{"tsx"}, bundled: true, install: "tsx (npm install -g tsx)", version: []string{"--version"},
		probe:     probe{args: []string{"-e", findEsbuild}, answer: toolThenFolders},
		inProject: esbuildOfProject, elsewhere: esbuildOfNpx,
	}
}

// esbuildOfProject looks for tsx where npx looks first.
func esbuildOfProject(folder string) string {
	for _, name := range []string{"node_modules/tsx", "node_modules/.bin/tsx"} {
		if root, ok := above(folder, name); ok {
			return esbuildOf(filepath.Join(root, name))
		}
	}
	return ""
}

// esbuildOfNpx looks for a tsx that npx has downloaded.
func esbuildOfNpx() string {
	home, _ := os.UserHomeDir() // without one there is no cache
	usual := filepath.Join(home, ".npm")
	if runtime.GOOS == "windows" {
		usual = filepath.Join(os.Getenv("LOCALAPPDATA"), "npm-cache")
	}
	cache := filepath.Join(cmp.Or(os.Getenv("npm_config_cache"), os.Getenv("NPM_CONFIG_CACHE"), usual), "_npx")
	for _, name := range namesIn(cache) {
		if found := esbuildOf(filepath.Join(cache, name, "node_modules", "tsx")); filepath.IsAbs(found) {
			return found
		}
	}
	return ""
}

// esbuildOf follows the dependencies of the package at path as Node.js does, without running it.
func esbuildOf(path string) string {
	platform := strings.NewReplacer("amd64", "x64", "windows", "win32").Replace(runtime.GOOS + "-" + runtime.GOARCH)
	binary := "bin/esbuild"
	if runtime.GOOS == "windows" {
		binary = "esbuild.exe"
	}
	for _, name := range []string{"node_modules/esbuild/package.json", "node_modules/@esbuild/" + platform + "/" + binary} {
		real, err := filepath.EvalSymlinks(path)
		root, found := above(real, name)
		if err != nil || !found {
			return ""
		}
		path = filepath.Join(root, name)
	}
	return path
}

// tsxProgram returns the program of a command such as npx -y tsx main.ts.
func tsxProgram(words []string) (Submission, bool) {
	if len(words) > 0 && words[0] == "npx" {
		words = words[1:]
		for len(words) > 0 && slices.Contains([]string{"-y", "--yes", "--no-install", "--offline"}, words[0]) {
			words = words[1:]
		}
	}
	if len(words) < 2 || strings.Split(filepath.Base(words[0]), "@")[0] != "tsx" || !typeScript().owns(words[1]) {
		return Submission{}, false
	}
	return Submission{Path: words[1], Args: words[2:]}, true
}
