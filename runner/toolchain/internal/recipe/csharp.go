package recipe

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// recognizeCSharpProject recognizes a folder with a .csproj file. Unlike the projects of [RecognizeProject], it is
// only a list of sources, so a failed build is retried with others, such as those of a class library beside it.
func recognizeCSharpProject(folder string) (Recipe, bool, error) {
	sources := csharpSources(folder)
	if len(sources) == 0 {
		return Recipe{}, false, nil
	}
	r, err := Recipe{Language: lang.Named("C#"), Sources: sources}.keepOneVersion(folder)
	return r, err == nil, err
}

// csharpSources returns the sources of the C# project in a folder, if there is one. Like "dotnet build", it takes those
// of all subfolders, except for build output. It also leaves out the projects inside this one.
func csharpSources(folder string) []string {
	if lang.CSharpProject(folder) == "" {
		return nil
	}
	l := lang.Named("C#")
	l.SourcesInSubfolders = true
	return slices.DeleteFunc(sourcesOf(l, folder), func(name string) bool {
		top, _, isBelow := strings.Cut(name, "/")
		return isBelow && (top == "bin" || top == "obj" || lang.CSharpProject(filepath.Join(folder, top)) != "")
	})
}

var projectReference = regexp.MustCompile(`<ProjectReference\s+Include="([^"]+)"`)

// withProjectSources adds to the sources of a C# program the modules of its project, and of the projects in root that
// this one refers to.
func withProjectSources(sources []string, root string) []string {
	folders := []string{filepath.Dir(sources[0])}
	for i := 0; i < len(folders); i++ {
		for _, name := range csharpSources(folders[i]) {
			file := filepath.Join(folders[i], name)
			if !slices.Contains(sources, file) && !lang.Named("C#").HasMain(fileinfo.TextOf(file)) {
				sources = append(sources, file)
			}
		}
		project := fileinfo.TextOf(lang.CSharpProject(folders[i]))
		for _, match := range projectReference.FindAllStringSubmatch(project, -1) {
			other := filepath.Dir(filepath.Join(folders[i], strings.ReplaceAll(match[1], `\`, "/")))
			if osfile.Within(other, root) && !slices.Contains(folders, other) {
				folders = append(folders, other)
			}
		}
	}
	return sources
}
