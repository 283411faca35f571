package refs

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

// besideModules makes a folder with modules and data, and a script in its subfolder app. It returns both paths.
func besideModules(t *testing.T, name, script string) (root, main string) {
	t.Helper()
	const imports = `{"imports": {"#log": "./log.js", "#lib/*.js": "./lib/*.js"}}`
	all := fstest.MapFS{"app/" + name: {Data: []byte(script)}, "app/package.json": {Data: []byte(imports)}}
	const files = "up.js app/log.js app/log.py app/log.lua app/log.pl app/lib/a.js app/lib/a.txt.js " +
		"app/data.json app/data.txt app/node_modules/pad/index.js"
	for file := range strings.FieldsSeq(files) {
		all[file] = new(fstest.MapFile)
	}
	root = t.TempDir()
	if err := os.CopyFS(root, all); err != nil {
		t.Fatal(err)
	}
	return root, filepath.Join(root, "app", name)
}

func namesBelow(root string, files []string) string {
	var names []string
	for _, file := range files {
		names = append(names, fileinfo.Relative(root, file))
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

func TestWhichSourcesAScriptLoads(t *testing.T) {
	for _, test := range []struct{ name, script, want string }{
		{"main.js", `require("./log")`, "app/log.js"},
		{"main.js", `console.log("./log")`, ""},
		{"main.js", `console.log("require(", "./log")`, ""},
		{"main.js", `require("../up")`, "up.js"},
		{"main.js", `require("./data.json")`, "app/data.json"},
		{"main.js", `read("./data.txt")`, ""},
		{"main.py", `open("data.json")`, ""},
		{"main.js", `require("#log")`, "app/log.js"},
		{"main.js", `require("#logs")`, ""},
		{"main.js", `require("#lib/a.js")`, "app/lib/a.js"},
		{"main.js", `require("#lib/a.txt")`, ""},
		{"main.lua", `require("#log")`, ""},
		{"main.pl", `require "$Bin/log.pl";`, "app/log.pl"},
	} {
		root, main := besideModules(t, test.name, test.script)
		if got := namesBelow(root, LoadedBy(main, test.script, root)); got != test.want {
			t.Errorf("%s with %s: got %q, want %q", test.name, test.script, got, test.want)
		}
	}
}

func TestNothingOutsideASubmissionIsTakenForItsFile(t *testing.T) {
	root, main := besideModules(t, "main.js", `require("../up"); require("pad")`)
	if got := Referenced(main, filepath.Dir(main)); len(got.WithoutMain()) > 0 || got.NodeModules != "" {
		t.Errorf("a submission refers to %q and %q", got.Paths, got.NodeModules)
	}
	if got := Referenced(main, Anywhere); got.NodeModules != filepath.Join(root, "app", "node_modules") {
		t.Errorf("the user's own file has the packages %q", got.NodeModules)
	}
	_, main = besideModules(t, "main.js", `require("fs")`)
	if got := Referenced(main, Anywhere).NodeModules; got != "" {
		t.Errorf("a file that loads no package has the packages %q", got)
	}
}

func TestWhichFilesDependOnTheWorkingDirectory(t *testing.T) {
	for _, test := range []struct{ name, script, want string }{
		{"main.lua", `dofile("log.lua")`, "app/log.lua"},
		{"main.lua", `require("log")`, ""},
		{"main.js", `dofile("log.js")`, ""},
	} {
		root, main := besideModules(t, test.name, test.script)
		if got := namesBelow(root, LoadedFromWorkDir(main, root)); got != test.want {
			t.Errorf("%s with %s: got %q, want %q", test.name, test.script, got, test.want)
		}
	}
}
