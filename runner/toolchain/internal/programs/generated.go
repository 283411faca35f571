package programs

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

// setuptoolsOutput matches the folder into which setuptools copies a package.
var setuptoolsOutput = regexp.MustCompile(`(?:^|/)build/lib[^/]*/`)

// isGenerated reports whether a tool has made a file from one of the sources. Such a copy may be older than its source.
// JavaScript beside its TypeScript source may also be written by hand, unless the project is configured for tsc.
func isGenerated(name string, sources []string, usesTSC bool) bool {
	stem, extension := fileinfo.Stem(name), path.Ext(name)
	return slices.ContainsFunc(sources, func(source string) bool {
		switch {
		case source == name:
			return false
		case stem == "tempCodeRunnerFile": // Code Runner saves the selected text beside its file
			return path.Dir(source) == path.Dir(name) && path.Ext(source) == extension
		case path.Ext(source) == ".ts" && slices.Contains([]string{".js", ".mjs", ".cjs"}, extension):
			isOutput := fileinfo.IsOutput(name) || path.Base(path.Dir(name)) == "lib"
			return fileinfo.Stem(source) == stem && (usesTSC && path.Dir(source) == path.Dir(name) || isOutput && !fileinfo.IsAside(source))
		}
		at := setuptoolsOutput.FindStringIndex(name)
		return at != nil && !setuptoolsOutput.MatchString(source) && strings.HasSuffix("/"+source, "/"+name[at[1]:])
	})
}
