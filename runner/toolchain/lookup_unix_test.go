//go:build unix

package toolchain

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/course"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
)

// pathWith returns a folder of tools that print their own path, and then the folder in which they were asked.
func pathWith(t *testing.T, names string) string {
	t.Helper()
	root := t.TempDir()
	for name := range strings.FieldsSeq(names) {
		err := os.WriteFile(filepath.Join(root, name), []byte("#!/bin/sh\necho \"$0\"\necho \"in $(pwd -P)\"\n"), 0o755)
		if err != nil {
			t.Fatal(err)
		}
	}
	return root
}

func TestWhichInterpreterAShebangGets(t *testing.T) {
	p := preparer{tools: NewTools(pathWith(t, "python3 python3.98"))}
	for wanted, want := range map[string]string{"/opt/python3.98": "python3.98", "/opt/python3.99": "python3"} {
		if got, err := p.findInterpreter(t.Context(), wanted); err != nil || filepath.Base(got.Path) != want {
			t.Errorf("%s: got %s (%v), want %s", wanted, got.Path, err, want)
		}
	}
}

// A missing tool could cost a student the points, so an interrupted search must not look like one.
func TestAnInterruptedSearchForAToolIsAnError(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	with := func(names string) *preparer { return &preparer{tools: NewTools(pathWith(t, names))} }
	_, command := with("python3").findCommand(ctx, "python3")
	_, named := with("python3.99").findInterpreter(ctx, "python3.99")
	_, other := with("python3").findInterpreter(ctx, "python3.99")
	_, survey := with("mono").tools.survey(ctx, installed.OpenVersionCache(""), lang.Named("C#"))
	for situation, err := range map[string]error{
		"a command": command, "a shebang": named, "a shebang of another version": other, "Mono": survey,
	} {
		if !errors.Is(err, context.Canceled) {
			t.Errorf("%s: got %v", situation, err)
		}
	}
}

func TestDoctorListsTheToolsThatWouldBuildCSharp(t *testing.T) {
	for roles, want := range map[string]string{"dotnet mono mcs": "dotnet", "mono mcs": "mono", "": ".NET SDK"} {
		cache := installed.OpenVersionCache("")
		found, err := machineWith(t, roles).tools.survey(t.Context(), cache, lang.Named("C#"))
		got := found.Missing
		if found.Found {
			got = found.Tools[0].Name
		}
		if err != nil || !strings.Contains(got, want) {
			t.Errorf("with %q: got %+v (%v), want %s", roles, found, err, want)
		}
	}
}

func TestACourseFolderChoosesTheVersionOfAToolUnlessACommandIsChecked(t *testing.T) {
	root := osfile.RealPath(folderOf(t, texts{"hw/" + course.ManifestName: `{"entrypoint": "main.py"}`}))
	t.Setenv("PATH", pathWith(t, "python3"))
	t.Chdir(root)
	for path, want := range map[string]string{".": filepath.Join(root, "hw"), "": root} { // "" is for a command
		tools := Options{Local: true}.WithTools(t.Context(), Submission{Path: path}).Tools
		got, err := tools.findNamed(t.Context(), "python3")
		if err != nil || !strings.HasSuffix(got.ProbeOutput, "in "+want+"\n") {
			t.Errorf("%q: the tool said %q (%v), want %s", path, got.ProbeOutput, err, want)
		}
	}
}

func TestAProgramMayReadOnlyTheToolsThatItNeedsToRun(t *testing.T) {
	for _, test := range []struct{ situation, name, want string }{
		{"a compiled program may load libraries of the C compiler", "main.rs", "cc"},
		{"a script needs its interpreter", "main.pl", "perl"},
	} {
		m := machineWith(t, "rustc cc perl")
		c := m.compile(t, Submission{Path: filepath.Join(folderOf(t, texts{test.name: "a"}), test.name)}, false)
		if c.err != nil {
			t.Fatal(c.err)
		}
		c.build.tools["cc"], _ = m.tools.finder.Find(t.Context(), lang.Named("C").Needs[0], nil)
		p, err := c.Prepare(t.Context(), "")
		var got []string
		for _, path := range p.Spec.Read {
			if filepath.Dir(path) == m.root {
				got = append(got, filepath.Base(path))
			}
		}
		if err != nil || strings.Join(got, " ") != test.want {
			t.Errorf("%s: it may read %q (%v)", test.situation, got, err)
		}
	}
}

func TestEveryLanguageOfAProjectIsTriedOnTheMachine(t *testing.T) {
	m := machineWith(t, "cc")
	m.reply = func(buildStep) string { return "cc: fatal error: cannot execute 'cc1'" }
	options := Options{Tools: m.tools, BuildRoot: t.TempDir()}
	if err := checkMachine(t.Context(), m, []string{"command", "C"}, options, runner.Limits{}); err == nil {
		t.Error("a broken compiler is not noticed after a shell that works")
	}
}

func TestAPrintedBuildDoesNotWriteThroughALink(t *testing.T) {
	self, err := os.Executable()
	t.Chdir(t.TempDir())
	if err = errors.Join(err, os.Symlink(self, "isr")); err != nil {
		t.Fatal(err)
	}
	if got := outputName("isr"); got != "isr-2" {
		t.Errorf("got %s", got)
	}
}
