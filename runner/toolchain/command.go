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
)

// command prepares an explicit command: nothing is copied or compiled.
func (p *preparer) command(ctx context.Context, words []string) (Prepared, error) {
	found, err := p.lookUp(ctx, words[0])
	if err != nil {
		return Prepared{}, err
	}
	spec, err := p.withCompanions(ctx, runner.Spec{Argv: []string{found.path}}, words[0], found)
	if err != nil {
		return Prepared{}, err
	}
	script, args := found.path, words[1:]
	// Pass a script by its absolute path, so that it finds the files beside it.
	if at := slices.IndexFunc(args, func(word string) bool { return !strings.HasPrefix(word, "-") }); at >= 0 && !hasFolder(words[0]) && isFile(args[at]) && !slices.Contains(args[:at], "-m") {
		script, _ = filepath.Abs(args[at]) // it was just found from there
		spec.Argv = slices.Concat(spec.Argv, args[:at], []string{script})
		spec.Read, args = append(spec.Read, readableAround(script)), args[at+1:]
	}
	spec, named := withArguments(spec, args)
	if filepath.Base(found.path) == "mono" {
		spec.Env = append(spec.Env, monoEnv()...)
	}
	items, err := namedFiles(words[1:])
	if err != nil {
		return Prepared{}, err
	}
	if spec, err = p.interpreted(ctx, spec, words[0]); err != nil {
		return Prepared{}, err
	}
	here, _ := os.Getwd() // without it no relative path exists
	if osfile.Within(script, here) && sourceLanguage(script).references.shell {
		needed := referencesOf(script, here, here).paths[1:]
		spec.Read, named = append(spec.Read, needed...), append(named, needed...)
		if spec, err = p.withToolsOf(ctx, spec, script); err != nil {
			return Prepared{}, err
		}
	}
	spec = withLinks(spec, here, named)
	spec.Read = distinct(append(spec.Read, p.options.AllowRead...))
	return Prepared{Spec: spec, Language: "command", SHA256: hashCommand(words, items), ByHand: ShellCommands{Run: words}}, nil
}

// companionOf returns the runtime that a launcher starts and that may be installed elsewhere, or
// "".
func companionOf(command string) string {
	return map[string]string{
		"elixir": "erl", "runghc": "ghc", "npx": "node",
		"clojure": "java", "groovy": "java", "kotlin": "java", "scala": "java",
	}[command]
}

// withCompanions lets the user's command find its runtime, the programs in its folder and its
// environment variables.
func (p *preparer) withCompanions(ctx context.Context, spec runner.Spec, command string, found tool) (runner.Spec, error) {
	tools := map[string]tool{"command": found}
	if name := companionOf(command); name != "" {
		companion, err := p.tools.findNamed(ctx, name)
		if err != nil {
			return spec, err
		}
		if companion.path != "" {
			tools["companion"], spec = companion, p.withTool(spec, companion)
		}
	}
	spec = p.withTool(spec, found.withRuntimeVariables(command))
	// Without a network, npx would retry for a minute.
	spec.Env = append(spec.Env, "PATH="+searchPath(tools), "npm_config_offline=true")
	return spec, nil
}

// lookUp finds the program of a command, by its path or on the search path.
func (p *preparer) lookUp(ctx context.Context, name string) (tool, error) {
	if hasFolder(name) {
		files := commandFiles(name)
		if i := slices.IndexFunc(files, isFile); i >= 0 {
			name = files[i]
		}
		absolute, err := existing([]string{name})
		if err != nil {
			return tool{}, err
		}
		info, err := os.Stat(absolute[0])
		if err != nil || !isExecutable(info) {
			return tool{}, &UsageError{Subject: name, What: "it is not an executable file", Remedy: "name a program, or its interpreter and the file (python3 leader.py)"}
		}
		return tool{path: absolute[0], read: installation(absolute[0])}.withEnvironment(), nil
	}
	found, err := p.tools.findNamed(ctx, name)
	if err != nil || found.path != "" {
		return found, err
	}
	return tool{}, &UsageError{Subject: name, What: "there is no such command on PATH", Remedy: "install it, or give its path (./" + name + ")"}
}

// readableAround returns what to make readable for a path: a folder itself, or a file's folder.
func readableAround(file string) string {
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		return file
	}
	return folderOrFile(filepath.Dir(file), file)
}

// namedFiles hashes the files that the arguments of a command name.
func namedFiles(words []string) ([]hashItem, error) {
	var items []hashItem
	for _, word := range words {
		if strings.HasPrefix(word, "-") || !isFile(word) {
			continue
		}
		item, err := hashFile(word)
		if err != nil {
			return nil, err
		}
		items = append(items, item)
	}
	return items, nil
}

// interpreted prefixes the command of a script with the interpreter of its shebang. It leaves other
// programs unchanged.
func (p *preparer) interpreted(ctx context.Context, spec runner.Spec, subject string) (runner.Spec, error) {
	head, err := headOf(spec.Argv[0])
	if err != nil || kindOf(head) != scriptFile {
		return spec, nil
	}
	line := shebang(head)
	found, err := p.interpreter(ctx, line[0])
	if err != nil {
		return runner.Spec{}, err
	}
	if found.path == "" {
		_, known := interpretedBy(filepath.Base(line[0])) // a known interpreter that is missing is the machine's fault
		return runner.Spec{}, &UsageError{Subject: subject, What: "its first line asks for " + line[0] + ", which is not installed",
			Remedy: "install it, or name an interpreter on PATH, as in #!/usr/bin/env python3", Machine: known}
	}
	spec.Argv = append(append([]string{found.path}, line[1:]...), spec.Argv...)
	return p.withTool(spec, found), nil
}

// interpreter finds the tool that a shebang names, or returns the zero tool. It tries, in order: a
// known tool of that name on the search path, the language's interpreter under another name, a
// system program at that path, and any program of that name on the search path.
//
// The shebang is untrusted and probes run unconfined, so no other path is accepted: it could name a
// program of this or another submission. Of an unknown program only the file becomes readable,
// because its folder may hold the user's private files.
func (p *preparer) interpreter(ctx context.Context, wanted string) (tool, error) {
	name := path.Base(wanted)
	if needCalled(name).probe.answer != nil {
		if found, err := p.tools.findNamed(ctx, name); err != nil || found.path != "" {
			return found, err
		}
	}
	if l, ok := interpretedBy(name); ok {
		if found, err := p.tools.finder.find(ctx, l.needs[0], nil); err != nil || found.path != "" {
			return found, err
		}
	}
	for _, candidate := range append([]string{wanted}, p.tools.finder.onPath(name)...) {
		if found := systemTool(candidate); found.path != "" {
			return found, nil
		}
	}
	return p.tools.finder.alone(name), nil
}

// alone returns the first program of that name on the search path, with only its own file readable.
func (t *toolFinder) alone(name string) tool {
	for _, candidate := range lookIn(t.path, name) {
		return tool{path: candidate, read: []string{candidate}}
	}
	return tool{}
}

// systemTool returns the program at path without running it, or the zero tool if there is none or
// it is outside the system's folders.
func systemTool(path string) tool {
	real, err := filepath.EvalSymlinks(path)
	if err != nil || !filepath.IsAbs(path) {
		return tool{}
	}
	info, err := os.Stat(real)
	if err != nil || !isExecutable(info) || !inSystem(real) {
		return tool{}
	}
	return tool{path: real, read: installation(real)}
}
