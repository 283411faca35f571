package e2e

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
)

// This file compares releases on right programs whose points depend on which file or which tool isrgrade chooses.

const oneCase = "LAG_MAX 5\nMIN_ISR 1\nREPLICAS 1 2\nt=0 APPEND 3\nt=1 FETCH 2 offset 3\nt=2 STATUS\n"

// lastTwoReleases builds the two releases before this one, and returns their executables by version.
func lastTwoReleases(t *testing.T) map[string]string {
	releases := earlierReleases(t)
	built := map[string]string{}
	for _, release := range releases[len(releases)-2:] {
		built[release.version] = buildRelease(t, release.commit)
	}
	return built
}

// checkedScore returns the score that the given release's check gives a program, or 0 if it refuses it.
func checkedScore(t *testing.T, isrgrade, program string, flags []string) float64 {
	args := slices.Concat([]string{"check", "--format", "json"}, flags, []string{program})
	printed, _ := exec.CommandContext(t.Context(), isrgrade, args...).Output() // a wrong program has the status 1
	var checked struct{ Score float64 }
	_ = json.Unmarshal(printed, &checked) // a refusal prints no result
	return checked.Score
}

// compareRightPrograms requires 100 points for each program of a class, by check and by batch. That is never less than
// an earlier release gives, so those run only to show whether a loss is new.
func compareRightPrograms(t *testing.T, class string) {
	cases := t.TempDir()
	writeFile(t, cases, "1-log/one.trace", oneCase)
	flags := []string{"--cases", cases}
	now := scoresOf(t, binary, class, flags)
	students, err := os.ReadDir(class)
	if err != nil {
		t.Fatal(err)
	}
	var losers []string
	for _, student := range students {
		name := student.Name()
		if checked := checkedScore(t, binary, filepath.Join(class, name), flags); checked != 100 || now[name] != 100 {
			t.Errorf("%s: check gives %v and batch %v, want 100", name, checked, now[name])
			losers = append(losers, name)
		}
	}
	if losers == nil {
		return
	}
	for version, isrgrade := range lastTwoReleases(t) {
		graded := scoresOf(t, isrgrade, class, unconfined(flags))
		for _, name := range losers {
			checked := checkedScore(t, isrgrade, filepath.Join(class, name), unconfined(flags))
			t.Logf("%s: in release %s, check gives %v and batch %v", name, version, checked, graded[name])
		}
	}
}

func allowExecution(t *testing.T, file string) {
	if err := os.Chmod(file, 0o755); err != nil {
		t.Fatal(err)
	}
}

// writeForms writes each form of a right program into a folder whose name ends with suffix, and returns the folders.
func writeForms(t *testing.T, class, suffix string) (folders []string) {
	for _, l := range layouts(t) {
		folder := filepath.Join(class, l.name+suffix)
		for file, text := range l.files {
			writeFile(t, folder, file, strings.Replace(text, "SOURCE", l.source, 1))
		}
		folders = append(folders, folder)
	}
	script := filepath.Join(class, "script"+suffix)
	python := sourceOf(t, "submissions/isr/accepted/leader.py")
	allowExecution(t, writeFile(t, script, "isr", "#!/usr/bin/env python3\n"+python))
	native := filepath.Join(class, "executable"+suffix)
	writeFile(t, native, "README.md", "The program is isr.\n")
	mustRunIn(t, root, "cc", "-o", filepath.Join(native, "isr"), "submissions/isr/accepted/leader.c")
	return append(folders, script, native)
}

func TestEvalReleaseGradesNoHelperScript(t *testing.T) {
	tier.Eval(t)
	needsReleaseTools(t)
	const shell, python = "#!/bin/sh\necho done\n", "#!/usr/bin/env python3\nprint('done')\n"
	class := t.TempDir()
	for name, helper := range map[string]struct {
		file, text   string
		isExecutable bool
	}{
		"shell":      {"build.sh", shell, false},
		"executable": {"build.sh", shell, true},
		"bare":       {"build", shell, false},
		"python":     {"tools/pack.py", python, false},
	} {
		for _, folder := range writeForms(t, class, "-with-"+name) {
			if file := writeFile(t, folder, helper.file, helper.text); helper.isExecutable {
				allowExecution(t, file)
			}
		}
	}
	compareRightPrograms(t, class)
}

// A pair is two tools that can build one language, and right programs of which some work with only one of them.
type pair struct {
	tools    []string
	programs map[string]map[string]string // the files of each
}

func pairsOfTools(t *testing.T) []pair {
	source := func(name string) string { return sourceOf(t, "submissions/isr/accepted/"+name) }
	c, csharp := source("leader.c"), source("leader.cs")
	paused := strings.TrimSuffix(csharp, "    }\n}\n") + "        Console.ReadKey();\n    }\n}\n"
	const project = `<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><OutputType>Exe</OutputType>` +
		`<TargetFramework>net8.0</TargetFramework></PropertyGroup></Project>`
	const cmake = "cmake_minimum_required(VERSION 3.10)\nproject(a C)\nadd_executable(a main.c)\n"
	const cargo = "[package]\nname = \"a\"\nedition = \"2021\"\nversion = \"0.1.0\"\n"
	const needsMacro = "#ifndef READY\n#error\n#endif\n"
	return []pair{
		{[]string{"dotnet", "mcs"}, map[string]map[string]string{
			"csharp":       {"leader.cs": csharp},
			"only-mono":    {"leader.cs": paused},
			"mono-project": {"Program.cs": paused, "App.csproj": project},
			"only-dotnet":  {"leader.cs": csharp + "record Unused(int Id);\n"},
			"only-msbuild": {"Program.cs": "#if NET\n" + csharp + "#endif\n", "App.csproj": project},
		}},
		{[]string{"cc", "make"}, map[string]map[string]string{
			"only-make":   {"main.c": needsMacro + c, "Makefile": "a: main.c\n\tcc -DREADY -o a main.c\n"},
			"broken-make": {"main.c": c, "Makefile": "a: main.c\n\tcl.exe main.c\n"},
		}},
		{[]string{"cc", "cmake"}, map[string]map[string]string{
			"only-cmake":   {"main.c": needsMacro + c, "CMakeLists.txt": cmake + "add_definitions(-DREADY)\n"},
			"broken-cmake": {"main.c": c, "CMakeLists.txt": cmake + "add_definitions(-DA)\nfind_package(No REQUIRED)\n"},
		}},
		{[]string{"rustc", "cargo"}, map[string]map[string]string{
			"cargo":        {"src/main.rs": source("leader.rs"), "Cargo.toml": cargo},
			"broken-cargo": {"src/main.rs": source("leader.rs"), "Cargo.toml": "[package]\n"},
		}},
		{[]string{"node", "tsx"}, map[string]map[string]string{
			"both-scripts": {"leader.js": source("leader.js"), "leader.ts": source("leader.ts")},
		}},
	}
}

func TestEvalReleaseUsesTheToolThatWorks(t *testing.T) {
	tier.Eval(t)
	needsReleaseTools(t)
	for _, p := range pairsOfTools(t) {
		t.Run(strings.Join(p.tools, " and "), func(t *testing.T) {
			for _, tool := range p.tools {
				if _, err := exec.LookPath(tool); err != nil {
					t.Skipf("the comparison needs %s: %v", tool, err)
				}
			}
			class := t.TempDir()
			for name, files := range p.programs {
				for file, text := range files {
					writeFile(t, class, filepath.Join(name, file), text)
				}
			}
			compareRightPrograms(t, class)
		})
	}
}
