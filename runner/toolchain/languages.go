package toolchain

import (
	"slices"
	"strings"

	"isrgrade/internal/driver"
	"isrgrade/internal/sourceline"
)

// language is one row of the table of languages. The first group of fields is required, and
// all others are optional.
//
// Commands are split at spaces. In them and in the environment, these placeholders are replaced:
//
//	{ROLE}     the path of the tool with that role, such as {python}
//	{main}     the main file
//	{sources}  all source files, one argument each
//	{folder}   the folder of the sources
//	{out}      the folder for the build's output
//	{program}  the path that the build must give its executable, in {out}
//	{product}  what the Product function found
//	{cache}    a cache folder that is private to the build
//	{standard} the flags of one of the Standards
type language struct {
	name       string
	extensions []string // lower case, with the dot
	needs      []need   // the tools, the interpreter first
	// run is the command that runs the program. With an interpreter, it ends with the main file
	// or class.
	run string
	// sample is a program that copies one line from its input to its output. It shows whether the
	// tools work.
	sample string

	// Building and running.

	build            string   // the command that compiles the program or checks its syntax
	buildEnv, runEnv []string // NAME=value
	// handBuild and handRun are the commands that a user would type. Their placeholders refer to
	// the original files, and there are two more: {stem}, the main file without its extension,
	// and {./main}, the main file as a command.
	handBuild, handRun string
	standards          standards // the versions of the language to try
	notRestricted      bool      // the runtime aborts at runner.LevelRestricted
	vendoring          string    // tells the user how to include libraries, after a build that needed the network
	// readable converts a source to the encoding that the compiler expects.
	readable func(source []byte) []byte
	// fileName returns the name that a source must have to compile. It applies to a single file
	// and, if RenameAll is set, to every source of a folder.
	fileName  func(name string, source []byte) string
	renameAll bool
	// adapt changes the copy or the row before the build. main is relative to w.Dir, and origin is
	// the folder that was copied.
	adapt func(l language, w *buildDir, main, origin string) (language, error)
	// product returns, after the build, the candidates for {product}. One with a usual main name
	// comes first; if several have none, it returns them with an error.
	product func(w buildDir) ([]string, error)

	// Finding the program in a folder.

	together   bool           // all sources are passed to the build, not only the main file
	deep       bool           // sources may be in subfolders
	mainStems  []string       // names of a main file without extension, besides CommonMainStems
	entry      string         // a regular expression for the line that starts a program, if only one file may have it
	main       string         // the same, if several files may have it
	secondary  bool           // set for the rows of Secondary
	commands   []string       // the names by which a shell script starts the interpreter
	references referenceRules // how a source refers to other files
	module     goStyleModule  // how a manifest changes the build

	// The course "Build Kafka".

	slug        string // the language's name in the course's manifest
	courseBuild string // replaces Build in a course folder
	// courseNotes returns, after the build, why the course's script would reject the entry point
	// at the path original.
	courseNotes func(w buildDir, original string) []string

	// Grading.

	warm        driver.WarmStart // runs a program many times in one process of its runtime
	diagnostics diagnostics      // find the line at which a program is wrong
}

// need describes one tool of a language.
type need struct {
	role       string   // its placeholder in commands
	candidates []string // names on the search path, the best first
	beside     string   // role of a resolved tool in whose folder to look first
	probe      probe    // optional
	install    string   // what to install when there is no candidate
	version    []string // arguments that make it print its version
	settings   []string // files and folders outside its installation that it reads
	bundled    bool     // the tool comes with a candidate, and is not the candidate itself
	otherwise  string   // what to do instead of installing it; may be empty

	// inProject finds the tool among the user's own files, before the search path is tried, and
	// Elsewhere finds it afterwards. Both are optional, and neither runs a program.
	inProject func(folder string) string
	elsewhere func() string
}

// commonMainStems are the usual names of a main file, in lower case and without extension, the
// likeliest first.
var commonMainStems = [...]string{"main", "leader", "app", "program", "solution", "submission"}

// languages returns the table of languages. To add a language, add a row to one of the groups below
// or to Secondary; see docs/contributing.md.
func languages() []language {
	return slices.Concat(primaryLanguages(), secondaryLanguages())
}

// primaryLanguages returns the languages that are looked for first in a folder.
func primaryLanguages() []language {
	return slices.Concat(interpretedLanguages(), nativeLanguages(), jvmLanguages())
}

func interpretedLanguages() []language {
	return []language{
		{
			name:       "Python",
			extensions: []string{".py"},
			needs:      []need{pythonNeed()},
			// Report a syntax error once, not for each case. -I ignores a py_compile.py of the student's.
			build:       "{python} -I -m py_compile {main}",
			run:         "{python} {main}",
			runEnv:      []string{"PYTHONDONTWRITEBYTECODE=1", "PYTHONHASHSEED=0"},
			mainStems:   []string{"__main__"},
			handRun:     "python3 {main}",
			sample:      "print(input())",
			slug:        "python",
			commands:    []string{"python3", "python"},
			references:  referenceRules{imports: pythonImports, root: packageRoot, fromWorkDir: true},
			adapt:       asPythonModule,
			diagnostics: diagnostics{stack: sourceline.PythonStack, loop: sourceline.PythonLoop, editSearch: true},
			warm:        driver.PythonWarm,
		},
		{
			// No syntax check: in some releases, node --check rejects valid modules.
			name:        "JavaScript",
			extensions:  []string{".js", ".mjs", ".cjs"},
			needs:       []need{nodeNeed()},
			run:         "{node} {main}",
			mainStems:   []string{"index"},
			handRun:     "node {main}",
			sample:      "process.stdin.pipe(process.stdout);",
			slug:        "javascript",
			commands:    []string{"node"},
			references:  nodeReferences(javaScriptFiles),
			diagnostics: diagnostics{stack: sourceline.NodeStack, loop: sourceline.NodeLoop},
		},
		{
			name:       "Ruby",
			extensions: []string{".rb"},
			needs:      []need{rubyNeed()},
			build:      "{ruby} -c {main}",
			run:        "{ruby} {main}",
			handRun:    "ruby {main}",
			sample:     "puts gets",
			slug:       "ruby",
			commands:   []string{"ruby"},
			references: referenceRules{fromWorkDir: true},
		},
	}
}

func nativeLanguages() []language {
	return []language{
		{
			name:       "Go",
			extensions: []string{".go"},
			needs:      []need{goNeed()},
			build:      "{go} build -trimpath -o {program} {sources}",
			// Files alone need no module; go would look for one in every folder above.
			buildEnv:    append(goBuildEnv(), "GO111MODULE=off"),
			run:         "{program}",
			together:    true,
			entry:       `^func\s+main\s*\(`,
			fileName:    goFile,
			handRun:     "go run {sources}",
			sample:      "package main\nimport \"fmt\"\nfunc main() { var s string; fmt.Scan(&s); fmt.Println(s) }",
			slug:        "go",
			references:  referenceRules{declaration: declarationOfGo, wholeFolder: true},
			module:      goStyleModule{manifest: "go.mod", buildEnv: goBuildEnv(), files: goModuleFiles, usedBy: importsOwnModule},
			vendoring:   "Run go mod vendor, and hand in the folder vendor too.",
			diagnostics: goDiagnostics(),
		},
		{
			name:        "C",
			extensions:  []string{".c"},
			needs:       []need{ccNeed()},
			build:       "{cc} -O2 -pthread -o {program} {sources} {standard}",
			standards:   cStandards(),
			diagnostics: cDiagnostics("{cc}", "{cc} -pthread -o {program} {sources} {standard}"),
			buildEnv:    []string{"CCACHE_DISABLE=1"},
			run:         "{program}",
			together:    true,
			entry:       entryOfC,
			handBuild:   "cc -O2 -o {stem} {sources} {standard}",
			handRun:     "{program}",
			sample:      "#include <stdio.h>\nint main(void) { char s[80]; return !fgets(s, sizeof s, stdin) || fputs(s, stdout) < 0; }",
			slug:        "c",
			references:  cReferences(),
		},
		{
			name:        "C++",
			extensions:  []string{".cpp", ".cc", ".cxx"},
			needs:       []need{cxxNeed()},
			build:       "{cxx} {standard} -O2 -pthread -o {program} {sources}",
			standards:   cxxStandards(),
			diagnostics: cDiagnostics("{cxx}", "{cxx} {standard} -pthread -o {program} {sources}"),
			buildEnv:    []string{"CCACHE_DISABLE=1"},
			run:         "{program}",
			together:    true,
			entry:       entryOfC,
			handBuild:   "c++ {standard} -O2 -o {stem} {sources}",
			handRun:     "{program}",
			sample:      "#include <iostream>\nint main() { std::cout << std::cin.rdbuf(); }",
			slug:        "cpp",
			references:  cReferences(),
		},
		{
			// rustc uses a C compiler as its linker.
			name:        "Rust",
			extensions:  []string{".rs"},
			needs:       []need{rustcNeed(), ccNeed()},
			build:       "{rustc} {standard} --crate-name program -O -C linker={cc} -o {program} {main}",
			standards:   rustStandards(),
			diagnostics: rustDiagnostics(),
			main:        `\bfn\s+main\s*\(`,
			run:         "{program}",
			handBuild:   "rustc {standard} -O -o {stem} {main}",
			handRun:     "{program}",
			sample:      "fn main() { std::io::copy(&mut std::io::stdin(), &mut std::io::stdout()).unwrap(); }",
			slug:        "rust",
			references:  referenceRules{imports: moduleImports, project: "Cargo.toml"},
			vendoring:   "Run cargo vendor, save the settings that it prints as .cargo/config.toml, and hand in both.",
		},
	}
}

// entryOfC matches the definition of main in C and C++, but not a declaration or a call.
const entryOfC = `^\s*(?:(?:int|void|auto|signed)\s+)?main\s*\([^)]*(?:\)\s*(?:[^;\s].*)?)?$`

// jvmFlags suit short-lived programs: no optimizing compiler, garbage collector threads or
// statistics files.
const jvmFlags = " -Xshare:auto -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xmx256m "

const javac = "{javac} -J-Xshare:auto -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -J-XX:-UsePerfData -encoding UTF-8 -proc:none"

func jvmLanguages() []language {
	return []language{
		{
			name:        "Java",
			extensions:  []string{".java"},
			needs:       []need{javaNeed(), javacNeed()},
			build:       javac + " -d {out} {sources}",
			run:         "{java}" + jvmFlags + "-cp {out} {product}",
			together:    true,
			deep:        true,
			main:        `\bvoid\s+main\s*\(`,
			fileName:    javaFile,
			readable:    javaText,
			product:     mainClass,
			courseNotes: javaCourseNotes,
			diagnostics: javaDiagnostics(),
			warm:        driver.JavaWarm,
			handBuild:   "javac -d {folder} {sources}",
			handRun:     "java -cp {folder} {product}",
			sample:      "public class Main { public static void main(String[] a) { System.out.println(new java.util.Scanner(System.in).nextLine()); } }",
			slug:        "java",
			commands:    []string{"java"},
			references:  referenceRules{declaration: declarationOfVM},
			renameAll:   true,
			courseBuild: javac + " -Xprefer:source -d {out} {sources}", // ignore stale classes
		},
		{
			name:       "Kotlin",
			extensions: []string{".kt"},
			needs:      []need{javaNeed(), kotlincNeed()},
			build:      "{kotlinc} -include-runtime -d {out}/program.jar {sources}",
			buildEnv:   []string{"JAVACMD={java}"},
			run:        "{java}" + jvmFlags + "-jar {out}/program.jar",
			together:   true,
			entry:      `^(?:suspend\s+)?fun\s+main\s*\(`,
			deep:       true,
			handBuild:  "kotlinc -include-runtime -d {stem}.jar {sources}",
			handRun:    "java -jar {stem}.jar",
			sample:     "fun main() { println(readLine()) }",
			slug:       "kotlin",
			references: referenceRules{declaration: declarationOfVM},
		},
	}
}

// goBuildEnv keeps go off the network and away from the user's own settings.
func goBuildEnv() []string {
	return []string{
		"CGO_ENABLED=0", "GOCACHE={cache}", "GOPATH={out}/gopath", "GOENV=off", "GOWORK=off",
		"GOPROXY=off", "GOSUMDB=off", "GOTOOLCHAIN=local", "GOTELEMETRY=off",
		// Stack traces need no DWARF.
		"GOFLAGS=-buildvcs=false -gcflags=all=-dwarf=false -ldflags=-w",
	}
}

// languageOf returns the language of a file by its extension.
func languageOf(name string) (language, bool) {
	return findLanguage(func(l language) bool { return l.owns(name) })
}

// languageNamed returns the row with that name, or the zero row.
func languageNamed(name string) language {
	l, _ := findLanguage(func(l language) bool { return l.name == name })
	return l
}

// findLanguage returns the first row that matches.
func findLanguage(matches func(language) bool) (language, bool) {
	rows := languages()
	if at := slices.IndexFunc(rows, matches); at >= 0 {
		return rows[at], true
	}
	return language{}, false
}

// owns reports whether a file name has one of the language's extensions.
func (l language) owns(name string) bool {
	lower := strings.ToLower(name)
	for _, extension := range l.extensions {
		if strings.HasSuffix(lower, extension) && len(lower) > len(extension) {
			return true
		}
	}
	return false
}

// interpretedBy returns the language whose interpreter has that name, ignoring a version as in
// "python3.11".
func interpretedBy(interpreter string) (language, bool) {
	for _, l := range interpretedLanguages() {
		if l.needs[0].isCalled(interpreter) {
			return l, true
		}
	}
	return language{}, false
}

// needCalled returns the description of the tool with that name. An unknown tool has no probe.
func needCalled(name string) need {
	for _, l := range languages() {
		for _, n := range l.needs {
			if n.isCalled(name) && !n.bundled {
				return n
			}
		}
	}
	return need{role: name}
}

// isCalled reports whether name is one of the candidates, ignoring versions.
func (n need) isCalled(name string) bool {
	return slices.ContainsFunc(n.candidates, func(candidate string) bool {
		return withoutVersion(candidate) == withoutVersion(name)
	})
}

func withoutVersion(name string) string { return strings.TrimRight(name, "0123456789.") }
