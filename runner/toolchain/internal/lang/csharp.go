package lang

import (
	"regexp"
	"strings"

	"isrgrade/runner/source/scan"
	"isrgrade/runner/toolchain/internal/installed"
)

// csharpLanguage returns the table entry for C#. The compiler of the .NET SDK is started directly, because
// "dotnet build" takes several times as long.
func csharpLanguage() Language {
	return Language{
		Name:       "C#",
		Extensions: []string{".cs"},
		Comments:   scan.CComments(),
		Literals:   scan.CSharp,
		Needs:      []installed.Need{dotnetNeed()},
		Build: "{dotnet} {csc} -nologo -noconfig @{out}/" + dotnetOptionsFile +
			" -out:{out}/program.dll {sources}",
		BuildEnv:          DotnetEnv(),
		Run:               "{dotnet} {out}/program.dll",
		RunEnv:            DotnetEnv(),
		Configure:         configureDotnet,
		Variants:          []Variant{dotnetBuild(), mono()},
		CompileTogether:   true,
		FailsIfRestricted: true,
		UniqueMainPattern: `\bstatic\s.*\bMain\s*\(`,
		HasTopLevelCode:   hasTopLevelStatements,
		Sample: "class Program { static void Main() { " +
			"System.Console.WriteLine(System.Console.ReadLine()); } }",
		CourseID:   "csharp",
		References: References{DeclarationPattern: declarationOfJavaLike},
	}
}

var (
	// csharpPreamble matches what may precede both statements and declarations.
	csharpPreamble = regexp.MustCompile(
		`^(?:\x{feff}|\s|#.*|extern\s+alias\s+\w+;|(?:global\s+)?using\s+(?:static\s+[^;=]+|[\w.:]+\s*(?:=[^;]+)?);)*`)
	csharpDeclaration = regexp.MustCompile(`^(?:\[|(?:(?:public|internal|file|static|abstract|sealed|partial|` +
		`readonly|unsafe|ref)\s+)*(?:namespace|class|struct|interface|enum|record|delegate)\b)`)
)

// hasTopLevelStatements reports whether the code of a C# source has statements outside a class. They take the place of
// Main, and must precede all declarations.
func hasTopLevelStatements(code string) bool {
	rest := code[len(csharpPreamble.FindString(code)):]
	return rest != "" && !strings.HasPrefix(rest, "\xff\xfe") && !csharpDeclaration.MatchString(rest)
}

func mono() Variant {
	return Variant{
		Name: "Mono", Note: otherToolNote("Mono"), Adapt: withMono, ReplacesTools: true,
		RejectionRemark: "This machine has no .NET SDK, so Mono was used. " +
			"Mono rejects C# that is newer than version 7, such as top-level statements and implicit usings. " +
			"If the program has any, install the .NET SDK.",
	}
}

// withMono changes the table entry of C# to build and run with Mono.
func withMono(l Language) Language {
	l.Needs, l.Configure = []installed.Need{monoNeed(), mcsNeed()}, nil
	l.Build, l.BuildEnv = "{mcs} -out:{out}/program.exe {sources}", MonoEnv()
	l.Run, l.RunEnv = "{mono} {out}/program.exe", MonoEnv()
	l.ManualBuild, l.ManualRun = "mcs -out:{stem}.exe {sources}", "mono {stem}.exe"
	return l
}

// MonoEnv returns an environment that keeps Mono from publishing its counters in /dev/shm, and from
// warning on standard output that a confined program may not set the priority of a thread.
func MonoEnv() []string {
	return []string{"MONO_DISABLE_SHARED_AREA=1", "MONO_LOG_LEVEL=error", "MONO_LOG_DEST=/dev/null"}
}

// monoSettings returns the files that map the names of Mono's native libraries.
func monoSettings() []string { return []string{"/etc/mono/config", "/etc/mono/4.5"} }

func monoNeed() installed.Need {
	return installed.Need{
		Role: "mono", Candidates: []string{"mono"}, ConfigFiles: monoSettings(),
		Install: "Mono", Version: []string{"--version"},
	}
}

func mcsNeed() installed.Need {
	return installed.Need{
		Role: "mcs", Candidates: []string{"mcs"}, SameFolderAs: "mono", ConfigFiles: monoSettings(),
		Install: "Mono's C# compiler", Version: []string{"--version"}, VersionEnv: MonoEnv(),
	}
}
