package lang

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/installed"
)

// A setting is text that a command or its environment must have, because programs need it in some situation.
type setting struct{ situation, language, want string }

func (s setting) check(t *testing.T, words ...string) {
	t.Helper()
	if got := " " + strings.Join(words, " ") + " "; !strings.Contains(got, " "+s.want+" ") {
		t.Errorf("%s, %s: %q lacks %s", s.language, s.situation, got, s.want)
	}
}

// withTool returns a language, as in "C", or one that another tool builds, as in "C#/Mono".
func withTool(name string) Language {
	name, tool, _ := strings.Cut(name, "/")
	l, _ := Named(name).WithVariant(tool)
	return l
}

func TestTheSettingsThatAProgramNeedsToBuild(t *testing.T) {
	for _, s := range []setting{
		{"the folder has its own py_compile.py", "Python", "-I -m py_compile"},
		{"it has threads", "C", "-pthread"},
		{"it has threads", "C++", "-pthread"},
		{"it must be fast enough", "C", "-O2"},
		{"it must be fast enough", "C++", "-O2"},
		{"it must be fast enough", "Rust", "-O"},
		{"the linker takes from libm only what it already lacks", "C", "{sources} {standard}"},
		{"the compiler is a link to ccache", "C", "CCACHE_DISABLE=1"},
		{"the compiler is a link to ccache", "C++", "CCACHE_DISABLE=1"},
		{"its file has a blank in its name", "Rust", "--crate-name program"},
		{"a comment has an accent", "Java", "-encoding UTF-8"},
		{"an annotation processor lies beside it", "Java", "-proc:none"},
		{"its jar must start by itself", "Kotlin", "-include-runtime"},
		{"it has no go.mod", "Go", "GO111MODULE=off"},
		{"there is no C compiler", "Go", "CGO_ENABLED=0"},
		{"go.mod names another toolchain", "Go", "GOTOOLCHAIN=local"},
		{"there is no network", "Go", "GOPROXY=off"},
		{"the home folder cannot be written", "Go", "GOCACHE={cache}"},
		{"a go.work lies above the copy", "Go", "GOWORK=off"},
		{"it has a part of a repository", "Go", "-buildvcs=false"},
		{"it turns on extglob itself", "Bash", "-O extglob"},
		{"the check must not run it", "Bash", "-n"},
		{"the check must not run it", "Ruby", "-c"},
		{"the check must not run it", "Perl", "-c"},
		{"the check must not run it", "PHP", "-l"},
		{"it has several files", "TypeScript/tsx", "--bundle"},
		{"it imports node:fs", "TypeScript/tsx", "--platform=node"},
		{"it has a decorator", "TypeScript/tsx", "--target=es2022"},
		{"the machine has no ICU", "C#", "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1"},
		{"there is no network", "C#/dotnet build", "--source {cache}"},
		{"there is no network", "C#/dotnet build", "-p:NuGetAudit=false"},
		{"the sandbox has no sockets", "C#/dotnet build", "--disable-build-servers"},
		{"it names several frameworks", "C#/dotnet build", "-p:TargetFrameworks="},
		{"the sandbox hides the user's name", "C#/dotnet build", "NUGET_SCRATCH={cache}/scratch"},
		{"the sandbox has no shared memory", "C#/Mono", "MONO_DISABLE_SHARED_AREA=1"},
	} {
		l := withTool(s.language)
		s.check(t, append([]string{l.Build}, l.BuildEnv...)...)
	}
}

func TestTheSettingsThatAProgramNeedsToRun(t *testing.T) {
	for _, s := range []setting{
		{"it prints a set, and must get the same grade twice", "Python", "PYTHONHASHSEED=0"},
		{"its heap must fit into the memory limit", "Java", "-Xmx256m"},
		{"its heap must fit into the memory limit", "Kotlin", "-Xmx256m"},
		{"it runs on Windows", "Java", "-Dstdout.encoding=UTF-8"},
		{"it has a module beside it", "Lua", "LUA_PATH={folder}/?.lua;;"},
		{"a warning is no reply", "PHP", "-d display_errors=stderr"},
		{"it compares its own path with that of the main file", "TypeScript/tsx", "TS_MAIN={main}"},
		{"the machine has no ICU", "C#", "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1"},
		{"it names a culture", "C#", "DOTNET_SYSTEM_GLOBALIZATION_PREDEFINED_CULTURES_ONLY=0"},
		{"a warning of the runtime is no reply", "C#/Mono", "MONO_LOG_DEST=/dev/null"},
	} {
		l := withTool(s.language)
		s.check(t, append([]string{l.Run}, l.RunEnv...)...)
	}
}

// submissions.md gives the order. Some compilers know C++23 only as 2b.
func TestTheVersionsOfALanguageAreTriedInTheOrderOfTheManual(t *testing.T) {
	for name, want := range map[string][]string{"C++": {"20", "2b", "17", "26"}, "Rust": {"2021", "2024", "2015"}} {
		if got := Named(name).Standards.Defaults; !slices.EqualFunc(got, want, strings.HasSuffix) {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
	for name, want := range map[string]string{"C++/C++23": "2b", "Rust/Rust 2024": "2024"} {
		if got := withTool(name).Standards.Defaults; len(got) != 1 || !strings.HasSuffix(got[0], want) {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// course.md gives the standards.
func TestTheCourseHasItsOwnVersionsOfALanguage(t *testing.T) {
	for name, want := range map[string][2]string{
		"C++": {"-std=c++17", "-std=gnu++2b"}, "Rust": {"", "--edition 2024"}, "C": {"", "-lm"},
	} {
		if s := Named(name).Standards; s.ScriptFlags != want[0] || s.HostedFlags[0] != want[1] {
			t.Errorf("%s: the script has %q, and the hosted grader %q", name, s.ScriptFlags, s.HostedFlags)
		}
	}
}

func TestAnErrorAboutANewFeatureLeadsToItsFlags(t *testing.T) {
	tools := map[string]installed.Tool{"java": {ProbeOutput: "    java.specification.version = 25\n"}}
	for _, s := range []setting{
		{"    1 | import std;", "C++", "-fmodules --compile-std-module"},
		{"    3 | constexpr auto type = ^^int;", "C++", "-std=gnu++26 -freflection"},
		{
			"undefined reference to `handle_contract_violation'", "C++",
			"-Wl,--whole-archive,-lstdc++exp,--no-whole-archive",
		},
		{"(use --enable-preview to enable it)", "Java", "--source 25 --enable-preview"},
	} {
		var flags []string
		for _, f := range Named(s.language).Standards.Features {
			if f.Symptom.MatchString(s.situation) {
				flags = append(flags, f.Flags("", tools)[0])
			}
		}
		s.check(t, flags...)
	}
	java := Named("Java")
	withPreview := java.Standards.Features[0].Adapt(java)
	setting{"it was built with a preview", "Java", "--enable-preview"}.check(t, withPreview.Run)
}

func TestALenientBuildAddsTheHeadersThatStudentsForget(t *testing.T) {
	const headers = "cstdint cstdio cstdlib cstring climits cctype algorithm array functional iterator limits " +
		"memory optional stdexcept string tuple utility"
	wantFlags(t, []string{Named("C++").Standards.NewestLenient}, strings.Fields(headers)...)
	for _, s := range []setting{
		{"it has its own bool", "C", "-std=gnu17"},
		{"it uses bool as in C23", "C", "-include stdbool.h"},
		{"it uses nullptr as in C23", "C", "-Dnullptr=0"},
	} {
		s.check(t, Named("C").Standards.Lenient...)
	}
	setting{"it has its own getline", "C", "-U_REENTRANT"}.check(t, Named("C").Standards.Strict[0])
}

func TestAToolIsFoundUnderEachOfItsUsualNames(t *testing.T) {
	for name, want := range map[string]string{
		"gcc": "cc", "cc": "cc", "clang": "cc", "g++": "cxx", "c++": "cxx", "clang++": "cxx", "nodejs": "node",
		"lua5.4": "lua", "ocaml": "ocaml",
	} {
		if got := NeedNamed(name); got.Role != want {
			t.Errorf("%s has the role %s, want %s", name, got.Role, want)
		}
	}
	if got := NeedNamed("dotnet"); got.Probe.Parse != nil {
		t.Error("the command dotnet is asked for an SDK, which a built program does not need")
	}
}
