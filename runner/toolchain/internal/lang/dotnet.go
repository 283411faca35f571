package lang

import (
	"encoding/xml"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file gives the compiler of the .NET SDK what "dotnet build" would give it.

// DotnetEnv returns an environment in which .NET needs neither shared memory, a socket nor the ICU library. It also
// makes the format of numbers independent of the machine.
func DotnetEnv() []string {
	return []string{
		"DOTNET_EnableWriteXorExecute=0", "DOTNET_EnableDiagnostics=0", "DOTNET_gcConcurrent=0", "DOTNET_gcServer=0",
		"DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1", "DOTNET_SYSTEM_GLOBALIZATION_PREDEFINED_CULTURES_ONLY=0",
	}
}

// dotnetNeed describes the SDK. It is marked as bundled, because the command dotnet also exists without an SDK.
func dotnetNeed() installed.Need {
	return installed.Need{
		Role: "dotnet", Candidates: []string{"dotnet"}, Bundled: true, Install: "the .NET SDK",
		Version: []string{"--list-sdks"}, Probe: installed.Probe{Args: []string{"--list-sdks"}, Parse: parseSDKs},
	}
}

// sdkLine matches a line such as "8.0.100 [/usr/lib/dotnet/sdk]". The lines are sorted by version.
var sdkLine = regexp.MustCompile(`(?m)^(\d\S*) \[(.+)\]`)

// newestSDK returns the folder of the newest SDK in the output of "dotnet --list-sdks", or "".
func newestSDK(output string) string {
	lines := sdkLine.FindAllStringSubmatch(output, -1)
	if len(lines) == 0 {
		return ""
	}
	last := lines[len(lines)-1]
	return filepath.Join(last[2], last[1])
}

func parseSDKs(output []byte) (string, []string, error) {
	sdk := newestSDK(string(output))
	if sdk == "" {
		return "", nil, errors.New("dotnet has only a runtime, and no SDK")
	}
	root := filepath.Dir(filepath.Dir(sdk))
	return filepath.Join(root, "dotnet"+fileinfo.ExeSuffix), []string{root}, nil
}

const dotnetOptionsFile = "options.rsp"

// configureDotnet writes the compiler's options and the program's runtime settings. The program is built for the
// framework of the newest SDK, whichever its project names.
func configureDotnet(w workspace.Dir, sources []string, tools map[string]installed.Tool) error {
	sdk := newestSDK(tools["dotnet"].ProbeOutput)
	major, _, _ := strings.Cut(filepath.Base(sdk), ".")
	packs := filepath.Join(filepath.Dir(tools["dotnet"].Path), "packs", "Microsoft.NETCore.App.Ref")
	versions := slices.DeleteFunc(fileinfo.NamesIn(packs), func(name string) bool {
		return !strings.HasPrefix(name, major+".")
	})
	if len(versions) == 0 {
		return &failure.MachineError{
			What:   "the .NET SDK lacks the libraries of version " + major + " in " + packs,
			Remedy: "install the SDK again",
		}
	}
	pack := filepath.Join(packs, versions[0])
	usings := filepath.Join(w.Out, "GlobalUsings.cs")
	// With -optimize, a stack trace would have wrong line numbers.
	var options strings.Builder
	options.WriteString("-unsafe -debug:embedded -nullable:annotations -warn:0 -utf8output\n\"" + usings + "\"\n")
	isLibrary := func(name string) bool { return filepath.Ext(name) == ".dll" }
	for _, library := range fileinfo.FilesBelow(filepath.Join(pack, "ref"), fileinfo.Recursive, isLibrary) {
		options.WriteString(`-reference:"` + library + "\"\n")
	}
	// Editors suggest this attribute for every regular expression. Its generator is slow to load.
	usesGenerator := func(name string) bool {
		return strings.Contains(fileinfo.TextOf(filepath.Join(w.ProgramDir, name)), "GeneratedRegex")
	}
	if slices.ContainsFunc(sources, usesGenerator) {
		generator := filepath.Join(pack, "analyzers", "dotnet", "cs", "System.Text.RegularExpressions.Generator.dll")
		options.WriteString(`-analyzer:"` + generator + "\"\n")
	}
	const settings = `{"runtimeOptions": {"framework": {"name": "Microsoft.NETCore.App", "version": "%s.0.0-0"}}}`
	tools["csc"] = installed.Tool{Path: filepath.Join(sdk, "Roslyn", "bincore", "csc.dll")}
	return errors.Join(
		os.WriteFile(usings, []byte(globalUsings(fileinfo.TextOf(projectAbove(w)))), 0o644),
		os.WriteFile(filepath.Join(w.Out, dotnetOptionsFile), []byte(options.String()), 0o644),
		os.WriteFile(filepath.Join(w.Out, "program.runtimeconfig.json"), fmt.Appendf(nil, settings, major), 0o644),
	)
}

// CSharpProject returns the path of the .csproj file in a folder, or "".
func CSharpProject(folder string) string {
	for _, name := range fileinfo.NamesIn(folder) {
		if strings.HasSuffix(name, ".csproj") {
			return filepath.Join(folder, name)
		}
	}
	return ""
}

// projectAbove returns the path of the project file that the program belongs to, or "".
func projectAbove(w workspace.Dir) string {
	for folder := w.ProgramDir; osfile.Within(folder, w.Src); folder = filepath.Dir(folder) {
		if project := CSharpProject(folder); project != "" {
			return project
		}
	}
	return ""
}

// globalUsings returns the using directives that a project file adds to every source. A program without a readable
// project file gets those of a new project, since students often hand in only Program.cs.
func globalUsings(projectFile string) string {
	var project struct {
		Implicit []string `xml:"PropertyGroup>ImplicitUsings"`
		Usings   []struct {
			Include string `xml:",attr"`
			Remove  string `xml:",attr"`
			Alias   string `xml:",attr"`
			Static  string `xml:",attr"`
		} `xml:"ItemGroup>Using"`
	}
	isOn := func(value string) bool { return slices.Contains([]string{"enable", "true"}, strings.ToLower(value)) }
	var usings []string
	if xml.Unmarshal([]byte(projectFile), &project) != nil || slices.ContainsFunc(project.Implicit, isOn) {
		usings = strings.Fields("System System.Collections.Generic System.IO System.Linq System.Net.Http " +
			"System.Threading System.Threading.Tasks")
	}
	for _, using := range project.Usings {
		switch {
		case using.Include == "":
			usings = slices.DeleteFunc(usings, func(name string) bool { return name == using.Remove })
		case using.Alias != "":
			usings = append(usings, using.Alias+" = "+using.Include)
		case isOn(using.Static):
			usings = append(usings, "static "+using.Include)
		default:
			usings = append(usings, strings.Split(using.Include, ";")...)
		}
	}
	var text strings.Builder
	for _, name := range usings {
		fmt.Fprintf(&text, "global using %s;\n", name)
	}
	return text.String()
}
