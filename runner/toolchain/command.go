package toolchain

import (
	"context"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// prepareCommand prepares a command line that the user gave explicitly. Nothing is copied or compiled.
func (p *preparer) prepareCommand(ctx context.Context, words []string) (Prepared, error) {
	found, err := p.findCommand(ctx, words[0])
	if err != nil {
		return Prepared{}, err
	}
	spec, err := p.withCommandEnvironment(ctx, runner.Spec{Argv: []string{found.Path}}, words[0], found)
	if err != nil {
		return Prepared{}, err
	}
	script, args := found.Path, words[1:]
	// Pass a script by its absolute path, so that it finds the files beside it.
	at := slices.IndexFunc(args, func(word string) bool { return !strings.HasPrefix(word, "-") })
	if at >= 0 && !fileinfo.IsPath(words[0]) && fileinfo.IsFile(args[at]) && !slices.Contains(args[:at], "-m") {
		script, _ = filepath.Abs(args[at]) // cannot fail, since the file was just found
		spec.Argv = slices.Concat(spec.Argv, args[:at], []string{script})
		spec.Read, args = append(spec.Read, fileinfo.PathToExpose(script)), args[at+1:]
	}
	spec, linked := withArguments(spec, args)
	switch filepath.Base(found.Path) {
	case "mono":
		spec.Env = append(spec.Env, lang.MonoEnv()...)
	case "dotnet":
		spec.Env = append(spec.Env, lang.DotnetEnv()...)
	}
	digest, err := workspace.HashCommand(words)
	if err != nil {
		return Prepared{}, err
	}
	if spec, err = p.withShebangInterpreter(ctx, spec, words[0]); err != nil {
		return Prepared{}, err
	}
	workDir, _ := os.Getwd() // if this fails, no relative path can be resolved anyway
	if osfile.Within(script, workDir) && lang.OfSource(script).References.IsShellScript {
		referenced := refs.Referenced(script, workDir, workDir).WithoutMain()
		spec.Read, linked = append(spec.Read, referenced...), append(linked, referenced...)
		if spec, err = p.withInterpretersOf(ctx, spec, script); err != nil {
			return Prepared{}, err
		}
	}
	spec = withLinks(spec, workDir, linked)
	spec.Read = fileinfo.MinimalPaths(append(spec.Read, p.AllowRead...))
	return Prepared{Spec: spec, Language: "command", SHA256: digest, ByHand: ShellCommands{Run: words}}, nil
}

// runtimeOf returns the name of the runtime that command starts, such as java for scala, or "" if
// there is none. That runtime may be installed in a different folder than the command.
func runtimeOf(command string) string {
	return map[string]string{
		"elixir": "erl", "runghc": "ghc", "npx": "node",
		"clojure": "java", "groovy": "java", "kotlin": "java", "scala": "java",
	}[command]
}

// withCommandEnvironment adds to spec what the user's command needs in the sandbox: the runtime that it
// starts (see runtimeOf), a PATH that includes the command's folder, and its environment variables.
func (p *preparer) withCommandEnvironment(ctx context.Context, spec runner.Spec, command string, found installed.Tool) (runner.Spec, error) {
	tools := map[string]installed.Tool{"command": found}
	if name := runtimeOf(command); name != "" {
		runtime, err := p.tools.findNamed(ctx, name)
		if err != nil {
			return spec, err
		}
		if runtime.Path != "" {
			tools["companion"], spec = runtime, p.WithTool(spec, runtime)
		}
	}
	spec = p.WithTool(spec, found.WithRuntimeVariables(command))
	// Put npm in offline mode; otherwise npx would retry the network for a minute.
	spec.Env = append(spec.Env, "PATH="+installed.SearchPath(tools), "npm_config_offline=true")
	return spec, nil
}

// findCommand finds the program of a command, by its path or on the search path.
func (p *preparer) findCommand(ctx context.Context, name string) (installed.Tool, error) {
	if fileinfo.IsPath(name) {
		files := fileinfo.CommandFiles(name)
		if i := slices.IndexFunc(files, fileinfo.IsFile); i >= 0 {
			name = files[i]
		}
		absolute, err := absolutePaths([]string{name})
		if err != nil {
			return installed.Tool{}, err
		}
		info, err := os.Stat(absolute[0])
		if err != nil || !fileinfo.IsExecutable(info) {
			return installed.Tool{}, &failure.UsageError{Subject: name, What: "it is not an executable file", Remedy: "name a program, or its interpreter and the file (python3 leader.py)"}
		}
		return installed.Tool{Path: absolute[0], Read: fileinfo.InstallationPaths(absolute[0])}.WithEnvironment(), nil
	}
	found, err := p.tools.findNamed(ctx, name)
	if err != nil || found.Path != "" {
		return found, err
	}
	return installed.Tool{}, &failure.UsageError{Subject: name, What: "there is no such command on PATH", Remedy: "install it, or give its path (./" + name + ")"}
}

// withShebangInterpreter prefixes the command of a script with the interpreter of its shebang. It leaves
// other programs unchanged.
func (p *preparer) withShebangInterpreter(ctx context.Context, spec runner.Spec, subject string) (runner.Spec, error) {
	head, err := fileinfo.HeadOf(spec.Argv[0])
	if err != nil || fileinfo.KindOf(head) != fileinfo.ScriptFile {
		return spec, nil
	}
	line := fileinfo.Shebang(head)
	if fileinfo.IsGrader(line[0]) { // It knows the right answers.
		return runner.Spec{}, &failure.UsageError{Subject: subject, What: "its first line asks for isrgrade itself",
			Remedy: "name an interpreter, as in #!/usr/bin/env python3"}
	}
	found, err := p.findInterpreter(ctx, line[0])
	if err != nil {
		return runner.Spec{}, err
	}
	if found.Path == "" {
		// If the missing interpreter is that of a supported language, the machine is at fault and not the submission.
		_, known := lang.InterpretedBy(filepath.Base(line[0]))
		return runner.Spec{}, &failure.UsageError{Subject: subject, What: "its first line asks for " + line[0] + ", which is not installed",
			Remedy: "install it, or name an interpreter on PATH, as in #!/usr/bin/env python3", Machine: known}
	}
	spec.Argv = append(append([]string{found.Path}, line[1:]...), spec.Argv...)
	return p.WithTool(spec, found), nil
}

// findInterpreter finds the tool that a shebang names, or returns the zero Tool. It tries, in order: a
// known tool of that name on the search path, the language's interpreter under another name, a system
// program at the shebang's path, and any program of that name on the search path.
//
// No other path is accepted. The shebang is untrusted and could name a program inside a submission,
// and tools are run outside the sandbox to ask where they are installed. For an unknown program, only
// its own file becomes readable, because its folder may hold the user's private files.
func (p *preparer) findInterpreter(ctx context.Context, wanted string) (installed.Tool, error) {
	name := path.Base(wanted)
	// A tool counts as known if the table of languages has a probe for it, a command that asks the tool where it is
	// installed.
	if lang.NeedNamed(name).Probe.Parse != nil {
		if found, err := p.tools.findNamed(ctx, name); err != nil || found.Path != "" {
			return found, err
		}
	}
	// The first tool that a language needs is its interpreter.
	if l, ok := lang.InterpretedBy(name); ok {
		if found, err := p.tools.finder.Find(ctx, l.Needs[0], nil); err != nil || found.Path != "" {
			return found, err
		}
	}
	for _, candidate := range append([]string{wanted}, p.tools.finder.OnPath(name)...) {
		if found := installed.SystemTool(candidate); found.Path != "" {
			return found, nil
		}
	}
	return p.tools.finder.FindFileOnly(name), nil
}

// tsxProgram converts a command such as "npx -y tsx main.ts" into a submission of the TypeScript file
// that it runs. It reports false for any other command.
func tsxProgram(words []string) (Submission, bool) {
	if len(words) > 0 && words[0] == "npx" {
		words = words[1:]
		for len(words) > 0 && slices.Contains([]string{"-y", "--yes", "--no-install", "--offline"}, words[0]) {
			words = words[1:]
		}
	}
	if len(words) < 2 || strings.Split(filepath.Base(words[0]), "@")[0] != "tsx" || !lang.TypeScript().MatchesFile(words[1]) {
		return Submission{}, false
	}
	return Submission{Path: words[1], Args: words[2:]}, true
}
