package lang

import (
	"runtime"
	"slices"
	"sync"

	"isrgrade/runner/driver"
	"isrgrade/runner/source/scan"
	"isrgrade/runner/source/sourceedit"
	"isrgrade/runner/source/sourceline"
	"isrgrade/runner/toolchain/internal/installed"
)

// All returns the table of languages. To add a language, add a row to one of the groups below
// or to Secondary. [Language] explains the fields, and the placeholders in braces, such as {main} for the
// main file and {cc} for the path of that tool.
func All() []Language { return slices.Clone(table()) }

// table returns all languages. The list is built only once, because it is searched for every file of a submission.
var table = sync.OnceValue(func() []Language {
	rows := slices.Concat(Primary(), Secondary())
	// Builds append to BuildEnv and RunEnv. Clip the slices, so that append copies them instead of writing to the shared
	// table.
	for i, l := range rows {
		rows[i].BuildEnv, rows[i].RunEnv = slices.Clip(l.BuildEnv), slices.Clip(l.RunEnv)
	}
	return rows
})

// Primary returns the languages whose source files are looked for first when a folder is searched for a
// program. The languages of [Secondary] are tried only afterwards.
func Primary() []Language {
	return slices.Concat(interpretedLanguages(), nativeLanguages(), jvmLanguages())
}

func interpretedLanguages() []Language {
	return []Language{
		{
			Name:       "Python",
			Extensions: []string{".py"},
			Comments:   hashComments(),
			Literals:   scan.Python,
			Needs:      []installed.Need{pythonNeed()},
			// Check the syntax first, so that an error is reported once and not for each case. The
			// flag -I keeps Python from importing a student's own py_compile.py.
			Build:            "{python} -I -m py_compile {main}",
			Precheck:         pythonPrecheck,
			Run:              "{python} {main}",
			RunEnv:           []string{"PYTHONDONTWRITEBYTECODE=1", "PYTHONHASHSEED=0"},
			MainStems:        []string{"__main__"},
			ManualRun:        "python3 {main}",
			Sample:           "print(input())",
			CourseID:         "python",
			HostedVersion:    "3.14",
			InterpreterNames: []string{"python3", "python"},
			References:       pythonReferences(),
			Adapt:            adaptPython,
			Variants:         []Variant{callOfScript()},
			Diagnostics:      Diagnostics{ParseStack: sourceline.PythonStack, FindLoop: sourceline.PythonLoop, EditsInInterpreter: true},
			WarmStart:        driver.PythonWarm,
		},
		{
			// No syntax check: in some releases, node --check rejects valid modules.
			Name:             "JavaScript",
			Extensions:       []string{".js", ".mjs", ".cjs"},
			Comments:         scan.CComments(),
			Literals:         scan.JavaScript,
			Needs:            []installed.Need{nodeNeed()},
			Run:              "{node} {main}",
			MainStems:        []string{"index"},
			ManualRun:        "node {main}",
			Sample:           "process.stdin.pipe(process.stdout);",
			CourseID:         "javascript",
			InterpreterNames: []string{"node"},
			WarmStart:        driver.NodeWarm,
			WarmNote:         driver.NodeWarmNote,
			References:       nodeReferences(javaScriptFiles),
			Diagnostics:      Diagnostics{ParseStack: sourceline.NodeStack, FindLoop: sourceline.NodeLoop, EditSyntax: sourceedit.JavaScript()},
		},
		{
			Name:             "Ruby",
			Extensions:       []string{".rb"},
			Comments:         hashComments(),
			Needs:            []installed.Need{rubyNeed()},
			Build:            "{ruby} -c {main}",
			Run:              "{ruby} {main}",
			ManualRun:        "ruby {main}",
			Sample:           "puts gets",
			CourseID:         "ruby",
			InterpreterNames: []string{"ruby"},
			References:       References{LoadsFromWorkDir: true},
		},
	}
}

func nativeLanguages() []Language {
	return []Language{
		goLanguage(),
		{
			Name:              "C",
			Extensions:        []string{".c"},
			Headers:           []string{".h", ".hpp"},
			Comments:          scan.CComments(),
			Literals:          scan.C,
			Needs:             []installed.Need{ccNeed()},
			Build:             "{cc} -O2 -pthread -o {program} {sources} {standard}",
			Standards:         cStandards(),
			Diagnostics:       cDiagnostics("{cc}", "{cc} -pthread -o {program} {sources} {standard}", sourceedit.C()),
			BuildEnv:          []string{"CCACHE_DISABLE=1"},
			Run:               "{program}",
			CompileTogether:   true,
			UniqueMainPattern: cMainPattern,
			ManualBuild:       "cc -O2 -o {stem} {sources} {standard}",
			ManualRun:         "{program}",
			Sample:            "#include <stdio.h>\nint main(void) { char s[80]; return !fgets(s, sizeof s, stdin) || fputs(s, stdout) < 0; }",
			CourseID:          "c",
			References:        cReferences(),
		},
		{
			Name:              "C++",
			Extensions:        []string{".cpp", ".cc", ".cxx"},
			Headers:           append([]string{".h", ".hpp"}, moduleExtensions()...),
			Comments:          scan.CComments(),
			Literals:          scan.C,
			Needs:             []installed.Need{cxxNeed()},
			Build:             "{cxx} {standard} -O2 -pthread -o {program} {sources}",
			Standards:         cxxStandards(),
			Variants:          cxxVariants(),
			Diagnostics:       cxxDiagnostics(),
			BuildEnv:          []string{"CCACHE_DISABLE=1"},
			Run:               "{program}",
			CompileTogether:   true,
			UniqueMainPattern: cMainPattern,
			ManualBuild:       "c++ {standard} -O2 -o {stem} {sources}",
			ManualRun:         "{program}",
			Sample:            "#include <iostream>\nint main() { std::cout << std::cin.rdbuf(); }",
			CourseID:          "cpp",
			References:        cReferences(),
		},
		rustLanguage(),
	}
}

func rustLanguage() Language {
	needs, linker := []installed.Need{rustcNeed(), ccNeed()}, " -C linker={cc}"
	if runtime.GOOS == "windows" { // rustc finds the linker by itself: Microsoft's, or the gcc that comes with rustup
		needs, linker = needs[:1], ""
	}
	return Language{
		Name:                  "Rust",
		Extensions:            []string{".rs"},
		Comments:              scan.CComments(),
		Literals:              scan.Rust,
		Needs:                 needs,
		Build:                 "{rustc} {standard} --crate-name program -O" + linker + " -o {program} {main}",
		Standards:             rustStandards(),
		Variants:              rustVariants(),
		Diagnostics:           rustDiagnostics(linker),
		RepeatableMainPattern: `\bfn\s+main\s*\(`,
		Run:                   "{program}",
		ManualBuild:           "rustc {standard} -O -o {stem} {main}",
		ManualRun:             "{program}",
		Sample:                "fn main() { std::io::copy(&mut std::io::stdin(), &mut std::io::stdout()).unwrap(); }",
		CourseID:              "rust",
		References:            References{Imports: moduleImports, ProjectManifest: "Cargo.toml"},
		VendoringAdvice:       "Run cargo vendor, save the settings that it prints as .cargo/config.toml, and hand in both.",
	}
}

func goLanguage() Language {
	return Language{
		Name:       "Go",
		Extensions: []string{".go"},
		Comments:   scan.CComments(),
		Literals:   scan.Go,
		Needs:      []installed.Need{goNeed()},
		Build:      "{go} build -o {program} {sources}",
		// Turn modules off for sources that have no go.mod. Otherwise the go command would look for a go.mod in every
		// parent folder.
		BuildEnv:          append(GoBuildEnv(), "GO111MODULE=off"),
		Run:               "{program}",
		CompileTogether:   true,
		UniqueMainPattern: `^func\s+main\s*\(`,
		RequiredFileName:  goFileName,
		Adapt:             inWorkspace,
		ManualRun:         "go run {sources}",
		Sample:            "package main\nimport \"fmt\"\nfunc main() { var s string; fmt.Scan(&s); fmt.Println(s) }",
		CourseID:          "go",
		References:        References{DeclarationPattern: declarationOfGo, FolderIsPackage: true},
		Module:            Module{Manifest: "go.mod", BuildEnv: GoBuildEnv(), Files: goModuleFiles, UsedBy: importsOwnModule},
		VendoringAdvice:   "Run go mod vendor (in a workspace, go work vendor), and hand in the folder vendor too.",
		Diagnostics:       goDiagnostics(),
	}
}

// cMainPattern matches the definition of main in C and C++, but not a declaration or a call.
const cMainPattern = `^\s*(?:(?:int|void|auto|signed)\s+)?main\s*\([^)]*(?:\)\s*(?:[^;\s].*)?)?$`

// jvmFlags suit short-lived programs: no optimizing compiler, garbage collector threads or
// statistics files. A method is compiled after five times the usual number of calls, since most runs end before that pays.
const jvmFlags = " -Xshare:auto -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xmx256m" +
	" -XX:Tier3InvocationThreshold=1000 -XX:Tier3MinInvocationThreshold=500 -XX:Tier3CompileThreshold=10000" + jvmEncoding

// jvmEncoding makes a program print UTF-8 on Windows too. The properties differ between versions of Java.
const jvmEncoding = " -Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8 "

const javac = "{javac} -J-Xshare:auto -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -J-XX:-UsePerfData -encoding UTF-8 -proc:none" +
	" " + driver.JavacInlineStrings +
	// The encoding properties make javac print its messages in UTF-8, in Java 17 and later.
	" -J-Dfile.encoding=UTF-8 -J-Dsun.stderr.encoding=UTF-8 -J-Dstderr.encoding=UTF-8"

// Jar returns the language of a .jar file that has a main class. It is not in the table, because it has no sources.
func Jar() Language {
	return Language{
		Name: "Java archive", Needs: []installed.Need{javaNeed()},
		Run: "{java}" + jvmFlags + "-jar {main}", ManualRun: "java -jar {main}",
	}
}

func jvmLanguages() []Language {
	return []Language{
		{
			Name:                  "Java",
			Extensions:            []string{".java"},
			Comments:              scan.CComments(),
			Literals:              scan.Java,
			Needs:                 []installed.Need{javaNeed(), javacNeed()},
			Build:                 javac + " {standard} -d {out} {sources}",
			Standards:             javaStandards(),
			Run:                   "{java} " + driver.JavaSameHashes + jvmFlags + "-cp {out} {product}",
			Variants:              []Variant{plainJava()},
			CompileTogether:       true,
			SourcesInSubfolders:   true,
			RepeatableMainPattern: `\bvoid\s+main\s*\(`,
			RequiredFileName:      javaFileName,
			ConvertEncoding:       javaToUTF8,
			FindProducts:          mainClasses,
			CourseProblems:        javaCourseProblems,
			HostedVersion:         "25",
			Diagnostics:           javaDiagnostics(),
			WarmStart:             driver.JavaWarm,
			UsesClassArchive:      true,
			ManualBuild:           "javac {standard} -d {folder} {sources}",
			ManualRun:             "java " + driver.JavaSameHashes + " -cp {folder} {product}",
			Sample:                "public class Main { public static void main(String[] a) { System.out.println(new java.util.Scanner(System.in).nextLine()); } }",
			CourseID:              "java",
			InterpreterNames:      []string{"java"},
			References:            References{DeclarationPattern: declarationOfJavaLike},
			RenameAll:             true,
			CourseBuild:           javac + " -Xprefer:source -d {out} {sources}", // ignore outdated class files
		},
		{
			Name:       "Kotlin",
			Extensions: []string{".kt"},
			Comments:   scan.CComments(),
			Literals:   scan.Kotlin,
			Needs: []installed.Need{
				javaNeed(),
				{Role: "kotlinc", Candidates: []string{"kotlinc"}, Install: "the Kotlin compiler", Version: []string{"-version"}},
			},
			Build:               "{kotlinc} -include-runtime -d {out}/program.jar {sources}",
			BuildEnv:            []string{"JAVACMD={java}"},
			Run:                 "{java}" + jvmFlags + "-jar {out}/program.jar",
			CompileTogether:     true,
			UniqueMainPattern:   `^(?:suspend\s+)?fun\s+main\s*\(`,
			SourcesInSubfolders: true,
			ManualBuild:         "kotlinc -include-runtime -d {stem}.jar {sources}",
			ManualRun:           "java -jar {stem}.jar",
			Sample:              "fun main() { println(readLine()) }",
			CourseID:            "kotlin",
			References:          References{DeclarationPattern: declarationOfJavaLike},
		},
	}
}
