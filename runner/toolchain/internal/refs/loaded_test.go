package refs

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

// besideModules makes a folder with modules and data, and a script in its subfolder app. It returns both paths.
func besideModules(t *testing.T, name, script string) (root, main string) {
	t.Helper()
	const imports = `{"imports": {"#log": "./log.js", "#lib/*.js": "./lib/*.js", "#any/*": "./data.json"}}`
	all := fstest.MapFS{"app/" + name: {Data: []byte(script)}, "app/package.json": {Data: []byte(imports)}}
	const files = "up.js app/log.js app/log.py app/log.lua app/log.pl app/lib/a.js app/lib/a.txt.js " +
		"app/.env app/data.json app/data.txt app/node_modules/pad/index.js"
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
		{"main.js", `require("a.js")`, ""},
		{"main.lua", `require("#log")`, ""},
		{"main.lua", `require("log")`, "app/log.lua"},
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
	_, main = besideModules(t, "main.js", `require("fs").readFileSync(0).join("")`)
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

func TestWhatTheUsersOwnScriptMayReadBesideIt(t *testing.T) {
	for _, test := range []struct {
		situation, script, home, want string
	}{
		{"a file above it", "cat ../up.js", "", "up.js"},
		{"a hidden file, which may hold a password", "cat .env", "", ""},
		{"a folder for its interpreter", "node lib", "", "app/lib"},
		{"a folder that does not exist", "node other", "", ""},
		{"the folder of the script itself", "node ../app", "", ""},
		{"the home folder", "node lib", "app/lib", ""},
	} {
		t.Run(test.situation, func(t *testing.T) {
			root, main := besideModules(t, "run.sh", test.script)
			if test.home != "" {
				t.Setenv("HOME", filepath.Join(root, test.home))
				t.Setenv("USERPROFILE", filepath.Join(root, test.home))
			}
			if got := namesBelow(root, Referenced(main, Anywhere).WithoutMain()); got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

func TestTheSearchForAProgramsFilesIsBounded(t *testing.T) {
	var s Search
	for i := range maxReferenced + 1 {
		s.AddUnlessHidden("a", strconv.Itoa(i))
	}
	if len(s.Paths) != maxReferenced {
		t.Errorf("got %d files", len(s.Paths))
	}
}
