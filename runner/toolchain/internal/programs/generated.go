package programs

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// setuptoolsOutput matches the folder into which setuptools copies a package.
var setuptoolsOutput = regexp.MustCompile(`(?:^|/)build/lib[^/]*/`)

// isGenerated reports whether a tool (tsc, setuptools or the editor extension Code Runner) has made the file name from one
// of the sources. Such a file may be out of date. A JavaScript file beside a TypeScript file of the same name counts only
// if usesTSC is set, because in a project without tsc it may be written by hand.
func isGenerated(name string, sources []string, usesTSC bool) bool {
	stem, extension := fileinfo.Stem(name), path.Ext(name)
	return slices.ContainsFunc(sources, func(source string) bool {
		switch {
		case source == name:
			return false
		case stem == "tempCodeRunnerFile": // the editor extension Code Runner saves the selected text beside the source file
			return path.Dir(source) == path.Dir(name) && path.Ext(source) == extension
		case lang.TypeScript().MatchesFile(source) && slices.Contains([]string{".js", ".mjs", ".cjs"}, extension):
			isOutput := fileinfo.IsOutput(name) || path.Base(path.Dir(name)) == "lib"
			return fileinfo.Stem(source) == stem && (usesTSC && path.Dir(source) == path.Dir(name) || isOutput && !fileinfo.IsTestBackupOrOutput(source))
		}
		at := setuptoolsOutput.FindStringIndex(name)
		return at != nil && !setuptoolsOutput.MatchString(source) && strings.HasSuffix("/"+source, "/"+name[at[1]:])
	})
}
