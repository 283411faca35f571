//go:build unix

package warm

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/driver"
	"isrgrade/runner/toolchain"
)

func openRunner(t *testing.T, level runner.Level) runner.Runner {
	r, err := runner.Open(t.Context(), runner.Options{Level: level})
	if err != nil {
		t.Skip(err)
	}
	t.Cleanup(func() { r.Close() })
	return r
}

func writeFile(t *testing.T, folder, name, text string) string {
	path := filepath.Join(folder, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

// behaviorOf returns what a report can show of a run.
func behaviorOf(o runner.Outcome) string {
	if o.ExitCode == 0 {
		o.Stderr = nil // debug output often has times and addresses
	}
	return fmt.Sprintf("%s %d %q %q", o.Ending, o.ExitCode, o.Stdout, o.Stderr)
}

// compareWithFresh runs a program warm on two inputs. A fresh process is the oracle for each.
func compareWithFresh(t *testing.T, level runner.Level, launch driver.Launch, spec runner.Spec, want int) {
	r := openRunner(t, level)
	session := NewSession(t.Context(), Hosts{First: openRunner(t, level), Level: r.Confinement().Level}, launch, spec, runner.Limits{})
	// A busy machine must not make a server fail. Only an endless program needs the short limits.
	if want > 0 {
		session.runTimeout = maxLifetime
	}
	session.servers = session.newPool()
	defer session.Close()
	for i, input := range []string{"one\n", "two é\n"} {
		warm, err := session.servers.run([]byte(input), session.runTimeout)
		if (err == nil) != (i < want) {
			t.Fatalf("run %d: the error is %v, want %d warm runs", i, err, want)
		}
		if err != nil {
			return
		}
		fresh, err := r.Run(t.Context(), spec, []byte(input), runner.Limits{})
		if err != nil || behaviorOf(warm) != behaviorOf(fresh) {
			t.Errorf("run %d: warm %d, %q, %q; fresh %d, %q, %q, %v", i, warm.ExitCode, warm.Stdout, warm.Stderr, fresh.ExitCode, fresh.Stdout, fresh.Stderr, err)
		}
	}
}

// findPython returns a function that builds the spec for running a Python file in a folder.
func findPython(t *testing.T) func(folder, file string) runner.Spec {
	found, err := exec.Command("python3", "-c", "import sys; print(sys.executable); print(sys.prefix); print(sys.base_prefix)").Output()
	if err != nil {
		t.Skipf("needs python3: %v", err)
	}
	python := strings.Split(strings.TrimSpace(string(found)), "\n")
	return func(folder, file string) runner.Spec {
		spec := pythonSpec(python[0], file, "--flag")
		spec.Read = []string{folder, python[1], python[2]}
		return spec
	}
}

func TestIntegrationServerWorksAtEveryLevel(t *testing.T) {
	tier.Integration(t)
	command, folder := findPython(t), t.TempDir()
	spec := command(folder, writeFile(t, folder, "main.py", "print(input())"))
	for _, level := range runner.Levels() {
		t.Run(level.String(), func(t *testing.T) { compareWithFresh(t, level, pythonLaunch(spec), spec, 2) })
	}
}

func TestIntegrationPythonChildrenBehaveLikeFreshProcesses(t *testing.T) {
	tier.Integration(t)
	command := findPython(t)
	tests := []struct {
		name, source string
		beside       string // a module next to the program
		warm         int    // how many of two runs are warm
	}{
		{"main", "import sys, __main__\nprint(__name__, __file__, sys.argv, sys.path, sorted(vars(__main__)), hash('a'), input())", "", 2},
		{"atexit", "import atexit, os\natexit.register(print, 'c')\natexit.register(os.write, 1, b'b')\nprint(input())", "", 2},
		{"os.write", "import os\nprint('late')\nos.write(1, os.read(0, 99))\nprint(os.open('/dev/null', 0))", "", 2},
		{"sys.exit", "import sys\nprint(input())\nsys.exit(3)", "", 2},
		{"sys.exit(main())", "import sys\nsys.exit(print(input()))", "", 2},
		{"sys.exit with a float", "import sys\nsys.exit(0.0)", "", 2},
		{"exception and an unclosed file", "out = open(1, 'w')\nout.write(input())\n1 / 0", "", 2},
		{"exception and a destructor", "class A:\n  def __del__(self): print('end')\ndef f(a): 1 / 0\nf(A())", "", 2},
		{"os._exit", "import os\nprint(input())\nos._exit(0)", "", 2},
		{"exception", "def f(): 1 / 0\nprint(input())\ntry: f()\nfinally: [][0]", "", 2},
		{"unclosed files", "out = open(1, 'w')\ndef f(): pass\nout.write(open(0).read())", "", 2},
		{"destructor", "class A:\n  def __del__(self): print(text)\na, text = A(), input()", "", 2},
		{"cached globals", "import typing\nclass A:\n  def __del__(self): print('end')\na: typing.List[A] = A()", "", 2},
		{"closed stdout", "import sys\nprint(input())\nsys.stdout.close()", "", 2},
		{"thread", "import threading\nthreading.Timer(0.01, lambda: print(input())).start()", "", 2},
		{"annotations", "import dataclasses\n@dataclasses.dataclass\nclass A:\n  x: int\nprint(dataclasses.fields(A)[0].type)", "", 2},
		{"module state", "import helper, json\njson.n = getattr(json, 'n', 0) + helper.one\nprint(json.n)", "helper.py", 2},
		{"shadowed module", "import json\nprint(json.one)", "json.py", 2},
		{"shadowed module of the driver", "import signal\nprint(signal.one)", "signal.py", 0},
		{"shadowed module of a module", "try: import copy\nexcept AttributeError: print(input())", "weakref.py", 1},
		{"unfinished generator", "def f():\n  try: yield\n  finally: print('end')\ng = f()\nnext(g)", "", 2},
		{"generator in an expression", "def f():\n  try: yield\n  finally: print('end')\n" +
			"g = (x for x in f())\nnext(g)", "", 2},
		{"unclosed input", "import fileinput\nfile = open(0)\nprint(next(fileinput.input()))", "", 2},
		{"file left behind", "import os\nprint(os.listdir())\nopen('state', 'w')", "", 1},
		{"process", "import os\nos.system('true')", "", 0},
		{"spawned pool", "import multiprocessing as m\nif __name__ == '__main__': m.get_context('spawn').Pool(1).close()", "", 0},
		{"endless loop", "while True: pass", "", 0},
		{"sleep", "import time\ntime.sleep(99)", "", 0},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			folder := t.TempDir()
			if test.beside != "" {
				writeFile(t, folder, test.beside, "one = 1")
			}
			spec := command(folder, writeFile(t, folder, "main.py", test.source))
			compareWithFresh(t, runner.LevelAuto, pythonLaunch(spec), spec, test.warm)
		})
	}
}

// prepareFiles builds a submission, which is given as pairs of a file's name and its text.
func prepareFiles(t *testing.T, tools *toolchain.Tools, files ...string) toolchain.Prepared {
	folder := t.TempDir()
	for pair := range slices.Chunk(files, 2) {
		writeFile(t, folder, pair[0], pair[1])
	}
	submission, options := toolchain.Submission{Path: folder}, toolchain.Options{Tools: tools}
	prepared, err := toolchain.Prepare(t.Context(), openRunner(t, runner.LevelAuto), submission, options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { prepared.Close() })
	return prepared
}

func TestIntegrationPythonPackagesBehaveLikeFreshProcesses(t *testing.T) {
	tier.Integration(t)
	findPython(t)
	tests := []struct {
		name, source string
		beside       string // a module of the package
		warm         int
	}{
		{"main", "import __main__\nprint(__name__, __package__, __spec__.name, __file__, sorted(vars(__main__)))\n" +
			"print(sys.argv, sys.path[1:], sys.path[0] == os.getcwd(), app.started_as, input())", "other.py", 2},
		{"state", "import json\nstate.seen.append(input())\n" +
			"json.n = getattr(json, 'n', 0) + 1\nprint(state.seen, json.n)", "other.py", 2},
		{"fileinput", "import fileinput\nprint(list(fileinput.input()))", "other.py", 2},
		{"exception", "print(input())\nstate.fail()", "other.py", 2},
		{"broken module", "from . import other", "other.py", 2},
		{"exit handler", "import atexit\nx = 1\natexit.register(lambda: print(sys.modules['__main__'].x))",
			"other.py", 2},
		{"unclosed file", "state.out = open(1, 'w')\nstate.out.write(input())", "other.py", 2},
		{"file left behind", "print(os.listdir())\nopen('state', 'w')", "other.py", 1},
		{"process", "os.system('true')", "other.py", 0},
		{"shadowed module", "import json\nprint(json.one)", "json.py", 2},
	}
	tools := toolchain.NewTools(os.Getenv("PATH"))
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			prepared := prepareFiles(t, tools,
				"app/__init__.py", "import sys\nprint('package')\nstarted_as = sys.argv[0]",
				"app/__main__.py", "import os, sys, app\nfrom . import state\n"+test.source,
				"app/state.py", "seen = []\ndef fail(): 1 / 0",
				"app/"+test.beside, map[string]string{"other.py": "one = (", "json.py": "one = 1"}[test.beside])
			if !slices.Contains(prepared.Spec.Argv, "-m") {
				t.Fatalf("the command is %q", prepared.Spec.Argv)
			}
			compareWithFresh(t, runner.LevelAuto, prepared.Launch, prepared.Spec, test.warm)
		})
	}
}

func TestIntegrationJavaRunsBehaveLikeFreshProcesses(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("javac"); err != nil {
		t.Skipf("needs javac: %v", err)
	}
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	type class struct {
		name, body string
		warm       int
	}
	tests := []class{
		{"Static", `System.out.println(++count + args[0] + new Scanner(System.in).nextLine());`, 2},
		{"Unflushed", `System.out.println(1); System.out.write('a'); new PrintWriter(System.out).print(2);`, 2},
		{"Closed", `System.out.println(1); System.in.close(); System.out.close(); System.out.println(2);`, 2},
		{"Threads", `new Timer().schedule(new TimerTask() { public void run() { System.out.println(1); throw new Error(); } }, 50);`, 2},
		{"Crash", `System.out.println(1); Integer.parseInt(new Scanner(System.in).next());`, 2},
		{"LeftFile", `System.out.println(new File("state").createNewFile());`, 1},
		{"Exit", `System.exit(0);`, 0},
		{"Descriptor", `new FileOutputStream(FileDescriptor.out).write('a');`, 0},
		{"Daemon", `new Timer(true);`, 0},
		{"MapOf", `Map.of(1, 2, 3, 4);`, 0},
		{"SetOf", `Set.of(1, 2);`, 0},
		{"SetCopy", `Set.copyOf(List.of(1, 2));`, 0},
		{"ListOf", `Map<Integer, Integer> m = new HashMap<>(); m.keySet().removeAll(List.of(1, 2));`, 2},
		{"IdentityInSet", `var s = new HashSet<Object>(); for (int i = 0; i < 99; i++) { var n = "" + i;` +
			`s.add(new Object() { public String toString() { return n; } }); } IO.println(s);`, 2},
		{"IdentityInRecord", `record R(Main m) {} IO.println(new R(new Main()).hashCode());`, 2},
		{"IdentityOfEnum", `enum Op { A, B, C, D, E } IO.println(new HashSet<>(List.of(Op.values())));`, 2},
		{"IdentityOfArray", `var s = new HashSet<long[]>(); for (long i = 0; i < 9; i++) s.add(new long[] {i});` +
			`for (var a : s) IO.println(a[0]);`, 2},
		{"IdentityMap", `var m = new IdentityHashMap<Object, Integer>();` +
			`for (int i = 0; i < 99; i++) m.put(new Object(), i); IO.println(m.values());`, 2},
		{"IdentityOfClass", `IO.println(new HashSet<>(List.of(Main.class, Exit.class, String.class, Long.class)));`, 2},
		{"IdentityPrinted", `IO.println(new long[1] + " " + new Main());`, 2},
		{"HashByValue", `record R(long id) {} enum Op { A } var m = new HashMap<R, Main>();` +
			`m.put(new R(1L << 40), new Main()); Main own = new Main() { public int hashCode() { return 7; } };` +
			`switch (Op.valueOf("A")) { case A -> IO.println(m.keySet() + " " +` +
			`new HashSet<>(List.of(own)).size()); }`, 2},
		{"UnreadRest", `IO.println(IO.readln("> ")); IO.print(++count);`, 2},
		{"UnreadAtFirst", `if (System.in.available() > 4) { IO.println(IO.readln()); IO.println(IO.readln()); }`, 2},
		{"TwoReaders", `IO.println(IO.readln() + new Scanner(System.in).hasNext());`, 2},
		{"OwnInput", `IO.println(System.in.read()); System.setIn(new ByteArrayInputStream("a\nb".getBytes()));` +
			`IO.println(IO.readln());`, 2},
		{"Reflection", `IO.println(Class.forName("java.lang.IO").getMethod("readln").invoke(null));`, 2},
		{"Private", `IO.println(IO.class.getDeclaredField("br").trySetAccessible());`, 0},
		{"Virtual", `Thread.startVirtualThread(() -> IO.println(1));`, 0},
	}
	// These are whole classes, which differ in their main methods.
	const echo = `{ IO.println(getClass().getName() + IO.readln()); }`
	classes := []class{
		{"Instance", `{ static int count; int own = ++count; void main() { IO.println(own + IO.readln()); } }`, 2},
		{"NoParameters", `{ static void main() { IO.println(IO.readln()); } }`, 2},
		{"Both", `{ public static void main() {} void main(String[] args) ` + echo + ` }`, 2},
		{"PrivateOverload", `{ private static void main(String[] args) {} void main() ` + echo + ` }`, 2},
		{"Inherited", `extends Both { static { IO.println("first"); } }`, 2},
		{"Default", `implements Starts {} interface Starts { default void main() ` + echo + ` }`, 2},
		{"InstanceCrash", `{ void main() { IO.println(new Object() {` +
			`public String toString() { return "" + 1 / 0; } }); } }`, 2},
		{"FieldCrash", `{ int n = Integer.parseInt(IO.readln()); void main() {} }`, 0},
		{"PrivateConstructor", `{ private PrivateConstructor() {} void main() {} }`, 0},
	}
	source := "import java.io.*; import java.util.*; class Main { public static void main(String[] args) {} }\n"
	for _, test := range tests {
		source += "class " + test.name + " { static int count; public static void main(String[] args) throws Exception { " + test.body + " } }\n"
	}
	for _, test := range classes {
		source += "class " + test.name + " " + test.body + "\n"
	}
	prepared := prepareFiles(t, nil, "Main.java", source)
	for _, test := range slices.Concat(tests, classes) {
		t.Run(test.name, func(t *testing.T) {
			spec, launch := prepared.Spec, prepared.Launch
			launch.Main, launch.Args, launch.IsGrade = test.name, []string{"--flag"}, true
			spec.Argv = launch.Argv()
			compareWithFresh(t, runner.LevelAuto, launch, spec, test.warm)
		})
	}
}
