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
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/machine"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// command prepares a command line that the user gave explicitly. Nothing is copied or compiled.
func (p *preparer) command(ctx context.Context, words []string) (Prepared, error) {
	found, err := p.lookUp(ctx, words[0])
	if err != nil {
		return Prepared{}, err
	}
	spec, err := p.withCompanions(ctx, runner.Spec{Argv: []string{found.Path}}, words[0], found)
	if err != nil {
		return Prepared{}, err
	}
	script, args := found.Path, words[1:]
	// Pass a script by its absolute path, so that it finds the files beside it.
	if at := slices.IndexFunc(args, func(word string) bool { return !strings.HasPrefix(word, "-") }); at >= 0 && !fileinfo.HasFolder(words[0]) && fileinfo.IsFile(args[at]) && !slices.Contains(args[:at], "-m") {
		script, _ = filepath.Abs(args[at]) // cannot fail, since the file was just found
		spec.Argv = slices.Concat(spec.Argv, args[:at], []string{script})
		spec.Read, args = append(spec.Read, fileinfo.ReadableAround(script)), args[at+1:]
	}
	spec, named := withArguments(spec, args)
	if filepath.Base(found.Path) == "mono" {
		spec.Env = append(spec.Env, lang.MonoEnv()...)
	}
	items, err := workspace.HashFiles(words[1:])
	if err != nil {
		return Prepared{}, err
	}
	if spec, err = p.interpreted(ctx, spec, words[0]); err != nil {
		return Prepared{}, err
	}
	here, _ := os.Getwd() // if this fails, no relative path can be resolved anyway
	if osfile.Within(script, here) && lang.OfSource(script).References.Shell {
		needed := refs.From(script, here, here).Paths[1:]
		spec.Read, named = append(spec.Read, needed...), append(named, needed...)
		if spec, err = p.withToolsOf(ctx, spec, script); err != nil {
			return Prepared{}, err
		}
	}
	spec = withLinks(spec, here, named)
	spec.Read = fileinfo.Distinct(append(spec.Read, p.options.AllowRead...))
	return Prepared{Spec: spec, Language: "command", SHA256: workspace.HashCommand(words, items), ByHand: ShellCommands{Run: words}}, nil
}

// companionOf returns the name of the runtime that command starts, such as java for scala, or "" if
// there is none. That runtime may be installed in a different folder than the command.
func companionOf(command string) string {
	return map[string]string{
		"elixir": "erl", "runghc": "ghc", "npx": "node",
		"clojure": "java", "groovy": "java", "kotlin": "java", "scala": "java",
	}[command]
}

// withCompanions adds to spec what the user's command needs in the sandbox: the runtime that it starts
// (see companionOf), a PATH that includes the command's folder, and its environment variables.
func (p *preparer) withCompanions(ctx context.Context, spec runner.Spec, command string, found machine.Tool) (runner.Spec, error) {
	tools := map[string]machine.Tool{"command": found}
	if name := companionOf(command); name != "" {
		companion, err := p.tools.findNamed(ctx, name)
		if err != nil {
			return spec, err
		}
		if companion.Path != "" {
			tools["companion"], spec = companion, p.withTool(spec, companion)
		}
	}
	spec = p.withTool(spec, found.WithRuntimeVariables(command))
	// Put npm in offline mode; otherwise npx would retry the network for a minute.
	spec.Env = append(spec.Env, "PATH="+machine.SearchPath(tools), "npm_config_offline=true")
	return spec, nil
}

// lookUp finds the program of a command, by its path or on the search path.
func (p *preparer) lookUp(ctx context.Context, name string) (machine.Tool, error) {
	if fileinfo.HasFolder(name) {
		files := fileinfo.CommandFiles(name)
		if i := slices.IndexFunc(files, fileinfo.IsFile); i >= 0 {
			name = files[i]
		}
		absolute, err := existing([]string{name})
		if err != nil {
			return machine.Tool{}, err
		}
		info, err := os.Stat(absolute[0])
		if err != nil || !fileinfo.IsExecutable(info) {
			return machine.Tool{}, &failure.UsageError{Subject: name, What: "it is not an executable file", Remedy: "name a program, or its interpreter and the file (python3 leader.py)"}
		}
		return machine.Tool{Path: absolute[0], Read: fileinfo.Installation(absolute[0])}.WithEnvironment(), nil
	}
	found, err := p.tools.findNamed(ctx, name)
	if err != nil || found.Path != "" {
		return found, err
	}
	return machine.Tool{}, &failure.UsageError{Subject: name, What: "there is no such command on PATH", Remedy: "install it, or give its path (./" + name + ")"}
}

// interpreted prefixes the command of a script with the interpreter of its shebang. It leaves other
// programs unchanged.
func (p *preparer) interpreted(ctx context.Context, spec runner.Spec, subject string) (runner.Spec, error) {
	head, err := fileinfo.HeadOf(spec.Argv[0])
	if err != nil || fileinfo.KindOf(head) != fileinfo.ScriptFile {
		return spec, nil
	}
	line := fileinfo.Shebang(head)
	found, err := p.interpreter(ctx, line[0])
	if err != nil {
		return runner.Spec{}, err
	}
	if found.Path == "" {
		_, known := lang.InterpretedBy(filepath.Base(line[0])) // if a known interpreter is missing, blame the machine
		return runner.Spec{}, &failure.UsageError{Subject: subject, What: "its first line asks for " + line[0] + ", which is not installed",
			Remedy: "install it, or name an interpreter on PATH, as in #!/usr/bin/env python3", Machine: known}
	}
	spec.Argv = append(append([]string{found.Path}, line[1:]...), spec.Argv...)
	return p.withTool(spec, found), nil
}

// interpreter finds the tool that a shebang names, or returns the zero Tool. It tries, in order: a
// known tool of that name on the search path, the language's interpreter under another name, a system
// program at the shebang's path, and any program of that name on the search path.
//
// No other path is accepted. The shebang is untrusted and could name a program inside a submission,
// and tools are run outside the sandbox to ask where they are installed. For an unknown program, only
// its own file becomes readable, because its folder may hold the user's private files.
func (p *preparer) interpreter(ctx context.Context, wanted string) (machine.Tool, error) {
	name := path.Base(wanted)
	if lang.NeedNamed(name).Probe.Parse != nil {
		if found, err := p.tools.findNamed(ctx, name); err != nil || found.Path != "" {
			return found, err
		}
	}
	if l, ok := lang.InterpretedBy(name); ok {
		if found, err := p.tools.finder.Find(ctx, l.Needs[0], nil); err != nil || found.Path != "" {
			return found, err
		}
	}
	for _, candidate := range append([]string{wanted}, p.tools.finder.OnPath(name)...) {
		if found := machine.SystemTool(candidate); found.Path != "" {
			return found, nil
		}
	}
	return p.tools.finder.FindBare(name), nil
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
	if len(words) < 2 || strings.Split(filepath.Base(words[0]), "@")[0] != "tsx" || !lang.TypeScript().Owns(words[1]) {
		return Submission{}, false
	}
	return Submission{Path: words[1], Args: words[2:]}, true
}
