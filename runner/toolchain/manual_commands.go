package toolchain

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// ShellCommands are the commands that a user would type in the current directory to build and run a
// program. Their words are not quoted.
type ShellCommands struct {
	Build []string // empty when there is nothing to build; the word && separates two commands
	Run   []string // empty when the commands are not known
}

// manualCommands returns the commands that a user would type to build and run the original files of a program, rather
// than their copies in the build folder. The argument spec runs the copy.
func (b *buildState) manualCommands(spec runner.Spec) ShellCommands {
	commands := b.projectCommands(spec)
	if commands.Run == nil && !b.recipe.Language.CallsScript {
		commands = b.fileCommands(spec)
	}
	if at := slices.Index(commands.Run, "python3"); at >= 0 && b.writesBytecode() {
		commands.Run = slices.Insert(commands.Run, at+1, "-B")
	}
	if commands.Run != nil {
		commands.Run = slices.Concat(commands.Run, b.args)
	}
	return commands
}

// writesBytecode reports whether Python would leave __pycache__ among the sources, although it should leave nothing.
func (b *buildState) writesBytecode() bool {
	if b.outputPath() == "" {
		return false
	}
	modules := 0
	_ = filepath.WalkDir(b.dir.Src, func(path string, _ fs.DirEntry, _ error) error { // the function returns no error
		if filepath.Ext(path) == ".py" {
			modules++
		}
		return nil
	})
	return modules > 1
}

// outputPath returns a path in [Options.ManualOutput] that only this program uses, or "" if that is not set. Nothing
// need exist there yet.
func (b *buildState) outputPath() string {
	parent := b.preparer.manualOutput
	original, err := filepath.Abs(b.recipe.OriginalDir)
	if parent == "" || err != nil {
		return ""
	}
	digest := sha256.Sum256(fmt.Append(nil, original, b.recipe.Sources, b.buildTool()))
	return filepath.Join(parent, hex.EncodeToString(digest[:4]))
}

// fileCommands fills in the placeholders of the language's ManualBuild and ManualRun; see [lang.Language].
func (b *buildState) fileCommands(spec runner.Spec) ShellCommands {
	w, r, l := b.dir, b.recipe, b.recipe.Language
	if l.ManualRun == "" || len(r.Sources) == 0 {
		return ShellCommands{}
	}
	folder := filepath.Join(r.OriginalDir, strings.TrimPrefix(w.ProgramDir, w.Src))
	var sources []string
	for _, source := range r.InBuildOrder() {
		original := filepath.Join(folder, source)
		// There is no such original file if its copy was renamed for the compiler.
		if !fileinfo.IsFile(original) {
			return ShellCommands{}
		}
		sources = append(sources, fileinfo.AsArgument(original))
	}
	stem := outputName(strings.TrimSuffix(sources[0], filepath.Ext(sources[0])))
	classes := fileinfo.AsArgument(folder)
	if out := b.outputPath(); out != "" {
		stem = out
		classes = out + "-classes"
	}
	values := map[string]string{
		"{main}":    sources[0],
		"{./main}":  asCommand(sources[0]),
		"{folder}":  classes,
		"{stem}":    stem,
		"{program}": asCommand(stem),
		"{product}": spec.Argv[len(spec.Argv)-1], // the Java class to run
	}
	commands := ShellCommands{Build: build.Expand(l.ManualBuild, values, sources), Run: build.Expand(l.ManualRun, values, sources)}
	commands.Build = append(commands.Build, r.IncludeFlags(folder)...)
	// The file is started directly: it is an executable, or a script in an unknown language.
	if l.ManualRun == "{./main}" {
		commands.Run = withInterpreter(commands.Run[0])
	}
	return commands
}

// outputName returns a name for a compiler's output that replaces nothing but an earlier executable. It prefers stem.
func outputName(stem string) string {
	name := stem
	for number := 2; !isReplaceable(name); number++ {
		name = stem + "-" + strconv.Itoa(number)
	}
	return name
}

// isReplaceable reports whether there is no such file, or it is a compiled executable.
func isReplaceable(file string) bool {
	info, err := os.Lstat(file)
	if err != nil || !info.Mode().IsRegular() {
		return err != nil
	}
	head, _ := fileinfo.HeadOf(file)
	return fileinfo.KindOf(head) == fileinfo.NativeFile
}

// withInterpreter prefixes a script that is not executable with the interpreter of its shebang.
func withInterpreter(program string) []string {
	info, err := os.Stat(program)
	if err != nil || fileinfo.IsExecutable(info) {
		return []string{program}
	}
	head, err := fileinfo.HeadOf(program)
	if err != nil || fileinfo.KindOf(head) != fileinfo.ScriptFile {
		return []string{program}
	}
	return append(fileinfo.Shebang(head), program)
}

// asCommand prefixes path with "./" if a shell would otherwise look it up in PATH.
func asCommand(path string) string {
	if fileinfo.IsPath(path) {
		return path
	}
	return "./" + path
}
