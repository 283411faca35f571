package lang

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file builds a program in C# with "dotnet build". A project can run any command, as a Makefile can.

func dotnetBuild() Variant {
	const name = "dotnet build"
	return Variant{
		Name: name, Note: otherToolNote(name), Adapt: withDotnetBuild,
		ReplacesTools: true, ChoosesSources: true, SourceError: ": error CS",
	}
}

// withDotnetBuild changes the table entry of C# to use "dotnet build". The SDK's own dotnet.dll is named, so that a
// global.json cannot ask for another SDK. The source of packages is an empty folder, and all that would need a package
// or a server is turned off.
func withDotnetBuild(l Language) Language {
	l.Configure = configureDotnetBuild
	l.Build = "{dotnet} {sdk} build {project} --output {out} --source {cache} --no-incremental " +
		"--disable-build-servers --verbosity quiet -clp:NoSummary;ShowProjectFile=false -p:GenerateFullPaths=false " +
		"-p:BeforeTargetFrameworkInferenceTargets={out}/" + overridesFile + " -p:TargetFrameworks= " +
		"-p:BuildInParallel=false -p:RestoreBuildInParallel=false -p:NuGetAudit=false -p:RunAnalyzers=false"
	l.BuildEnv = slices.Concat(l.BuildEnv, []string{
		"DOTNET_NOLOGO=1", "DOTNET_CLI_TELEMETRY_OPTOUT=1", "DOTNET_GENERATE_ASPNET_CERTIFICATE=false",
		"DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=1", "DOTNET_SKIP_WORKLOAD_INTEGRITY_CHECK=1",
		"DOTNET_ADD_GLOBAL_TOOLS_TO_PATH=0", "MSBuildEnableWorkloadResolver=false",
		"NUGET_SCRATCH={cache}/scratch", // NuGet would wait forever for the user's name, which the sandbox hides.
		"DOTNET_TC_CallCounting=0",      // Optimizing MSBuild's own code costs more time than it saves.
	})
	return l
}

const overridesFile = "overrides.targets"

// overrides is read after each project. It selects the SDK's own framework, since any other would be downloaded, but
// keeps the version of C# that goes with the project's framework.
const overrides = `<Project>
  <PropertyGroup>
    <LangVersion Condition="'$(LangVersion)' == '' and '$(TargetFramework)' == 'net6.0'">10</LangVersion>
    <LangVersion Condition="'$(LangVersion)' == '' and '$(TargetFramework)' == 'net7.0'">11</LangVersion>
    <LangVersion Condition="'$(LangVersion)' == '' and '$(TargetFramework)' == 'net8.0'">12</LangVersion>
    <LangVersion Condition="'$(LangVersion)' == '' and '$(TargetFramework)' == 'net9.0'">13</LangVersion>
    <TargetFramework>net$(BundledNETCoreAppTargetFrameworkVersion)</TargetFramework>
    <AssemblyName Condition="'$(OutputType)' == 'Exe'">program</AssemblyName>
    <RuntimeIdentifier />
    <SelfContained>false</SelfContained>
    <UseAppHost>false</UseAppHost>
    <PublishAot>false</PublishAot>
    <PublishSingleFile>false</PublishSingleFile>
    <PublishTrimmed>false</PublishTrimmed>
    <TreatWarningsAsErrors>false</TreatWarningsAsErrors>
  </PropertyGroup>
</Project>
`

// newProject is the project for sources that have none. Its argument lists them.
const newProject = `<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType>
    <ImplicitUsings>enable</ImplicitUsings>
    <AllowUnsafeBlocks>true</AllowUnsafeBlocks>
    <EnableDefaultItems>false</EnableDefaultItems>
  </PropertyGroup>
  <ItemGroup>%s</ItemGroup>
</Project>
`

var (
	// fileDirective matches the lines with which a single source takes the place of a project, from .NET 10 on.
	fileDirective = regexp.MustCompile(`(?m)^\x{feff}?#[:!]`)
	conditional   = regexp.MustCompile(`(?m)^\x{feff}?\s*#\s*if\b`)
	// specialInProject matches the characters that XML or MSBuild would interpret in the name of a file.
	specialInProject = regexp.MustCompile(`[%;*?$@'"&<>]`)
)

// configureDotnetBuild chooses the project, and writes one if there is none.
func configureDotnetBuild(w workspace.Dir, sources []string, tools map[string]installed.Tool) error {
	project, main := projectAbove(w), filepath.Join(w.ProgramDir, sources[0])
	hasConditional := func(name string) bool {
		return conditional.MatchString(fileinfo.TextOf(filepath.Join(w.ProgramDir, name)))
	}
	switch {
	case project != "":
	case fileDirective.MatchString(fileinfo.TextOf(main)):
		project = main
	case slices.ContainsFunc(sources, hasConditional):
		project = filepath.Join(w.ProgramDir, "program.csproj")
		if err := os.WriteFile(project, projectOf(sources), 0o644); err != nil {
			return err
		}
	default:
		return &failure.UsageError{What: "dotnet build would compile the same code as the direct build"}
	}
	tools["project"] = installed.Tool{Path: project}
	tools["sdk"] = installed.Tool{Path: filepath.Join(newestSDK(tools["dotnet"].ProbeOutput), "dotnet.dll")}
	return os.WriteFile(filepath.Join(w.Out, overridesFile), []byte(overrides), 0o644)
}

func projectOf(sources []string) []byte {
	var items strings.Builder
	escape := func(character string) string { return fmt.Sprintf("%%%02X", character[0]) }
	for _, name := range sources {
		fmt.Fprintf(&items, `<Compile Include="%s" />`, specialInProject.ReplaceAllStringFunc(name, escape))
	}
	return fmt.Appendf(nil, newProject, items.String())
}
