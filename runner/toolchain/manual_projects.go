package toolchain

import (
	"cmp"
	"fmt"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// projectCommands returns the commands that build and run a project with its own tool. They are empty for any other
// program, and if the project has no command that works in every shell of this system.
func (b *buildState) projectCommands(spec runner.Spec) ShellCommands {
	folder, product := b.original(b.dir.ProgramDir), spec.Argv[0]
	switch tool := b.buildTool(); {
	case tool == toolMake:
		name := fileinfo.Stem(filepath.ToSlash(b.tools["make"].Path))
		if copyWords, out := b.copyCommand(); out != "" {
			// All copies are equally new, so without -B, make would keep an outdated executable.
			words := append(copyWords, "&&", name, "-B", "-C", out)
			return ShellCommands{Build: words, Run: []string{filepath.Join(out, fileinfo.Relative(b.dir.Src, product))}}
		}
		return ShellCommands{Build: inFolder(folder, name), Run: []string{asCommand(b.original(product))}}
	case tool == toolCMake && runtime.GOOS != "windows": // there, the executable's path depends on the generator
		out := cmp.Or(b.outputPath(), fileinfo.AsArgument(filepath.Join(folder, "build")))
		built := b.original(product)
		if osfile.Within(product, b.dir.Out) {
			built = filepath.Join(out, fileinfo.Relative(b.dir.Out, product))
		}
		compile, _ := b.recipe.NextBuild(b.dir) // it has succeeded for this build
		_, targets, _ := strings.Cut(compile, "{out}")
		_, generator, _ := strings.Cut(b.recipe.Language.Build, "{out}")
		words := slices.Concat(
			[]string{"cmake", "-S", folder, "-B", out}, strings.Fields(generator),
			[]string{"&&", "cmake", "--build", out}, strings.Fields(targets),
		)
		return ShellCommands{Build: words, Run: []string{built}}
	case tool == toolCargo:
		return b.cargoCommands(folder, product)
	case b.recipe.Language.Name == "Go" && fileinfo.IsFolder(b.recipe.SourcePaths(b.dir)[0]):
		pkg := strings.TrimSuffix("./"+b.recipe.Sources[0], "/.")
		return ShellCommands{Run: append(inFolder(folder, "go", "run"), pkg)}
	case b.recipe.Language.Name == "Python":
		return ShellCommands{Run: b.pythonCommand(spec)}
	}
	return ShellCommands{}
}

func (b *buildState) cargoCommands(folder, product string) (commands ShellCommands) {
	run := []string{"cargo", "run", "-q", "--release", "--bin", fileinfo.Stem(filepath.ToSlash(product))}
	copyWords, copied := b.copyCommand()
	switch out := b.outputPath(); {
	case copied != "" && !fileinfo.IsFile(filepath.Join(folder, "Cargo.lock")): // Cargo writes it beside the manifest
		commands.Build, folder = copyWords, copied
	case out != "":
		run = append(run, "--target-dir", out)
	}
	if folder != "." {
		run = append(run, "--manifest-path", filepath.Join(folder, "Cargo.toml"))
	}
	if len(b.args) > 0 {
		run = append(run, "--")
	}
	commands.Run = run
	return commands
}

// copyCommand returns a command that copies a project to [buildState.outputPath], and that path, for a tool that
// writes among the sources. The path is "" if there is none, or if the project needs files outside its folder.
func (b *buildState) copyCommand() (words []string, copied string) {
	out := b.outputPath()
	original, err := filepath.Abs(b.recipe.OriginalDir)
	isWhole := b.dir.ProgramDir == b.dir.Src
	if out == "" || err != nil || osfile.Within(out, original) || !isWhole || runtime.GOOS == "windows" {
		return nil, ""
	}
	return []string{"cp", "-Rf", b.original(b.dir.Src) + "/.", out}, out
}

// pythonCommand returns the command for a module of a package or for a project's script, and otherwise nil.
func (b *buildState) pythonCommand(spec runner.Spec) []string {
	main := b.recipe.SourcePaths(b.dir)[0]
	root, module := filepath.Dir(main), fileinfo.Stem(filepath.ToSlash(main))
	isPath := func(variable string) bool { return strings.HasPrefix(variable, "PYTHONPATH=") }
	at := slices.IndexFunc(spec.Env, isPath)
	isModule := at >= 0 && slices.Contains(spec.Argv, "-m")
	if isModule {
		root = filepath.SplitList(strings.TrimPrefix(spec.Env[at], "PYTHONPATH="))[0]
		module = spec.Argv[len(spec.Argv)-1]
	}
	// The original has another path if the copy was moved into a folder with the name of its package.
	if !isModule && !b.recipe.Language.CallsScript || !fileinfo.IsFile(b.original(main)) {
		return nil
	}
	run := []string{"python3", "-m", module}
	if function := b.recipe.Language.ScriptFunction; b.recipe.Language.CallsScript {
		module = strings.ReplaceAll(fileinfo.Relative(root, strings.TrimSuffix(main, ".py")), "/", ".")
		run = []string{"python3", "-c", fmt.Sprintf("import %s as m; m.%s()", module, function)}
	}
	switch root = b.original(root); {
	case root == ".":
		return run
	case runtime.GOOS == "windows": // PowerShell cannot set a variable for one command
		return nil
	}
	return append([]string{"env", "PYTHONPATH=" + root}, run...)
}

// original returns the path from which a file or folder of the build folder was copied, as an argument of a command.
func (b *buildState) original(copied string) string {
	return fileinfo.AsArgument(filepath.Join(b.recipe.OriginalDir, fileinfo.Relative(b.dir.Src, copied)))
}

// inFolder adds the flag with which make and go change to a folder.
func inFolder(folder string, command ...string) []string {
	if folder == "." {
		return command
	}
	return append(command, "-C", folder)
}
