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
	// An interpreter gets its script by the real path, where the script's own files lie.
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
	here, _ := os.Getwd() // without it nothing is named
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

// companionOf returns the program that a launcher starts, if it may be installed elsewhere.
func companionOf(command string) string {
	return map[string]string{
		"elixir": "erl", "runghc": "ghc", "npx": "node",
		"clojure": "java", "groovy": "java", "kotlin": "java", "scala": "java",
	}[command]
}

// withCompanions lets the user's command find the programs beside it and its own variables.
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

// lookUp finds the program of a command: by its path, or on the search path.
// A known tool is resolved.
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

// readableAround is a folder itself, or the folder around a file.
func readableAround(file string) string {
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		return file
	}
	return folderOrFile(filepath.Dir(file), file)
}

// namedFiles digests the files that words of a command name.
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

// interpreted puts the interpreter before a script, resolved as the script's
// first line says; other programs stay as they are.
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
		_, known := interpretedBy(filepath.Base(line[0])) // the machine lacks it; else the script asks for what nobody has
		return runner.Spec{}, &UsageError{Subject: subject, What: "its first line asks for " + line[0] + ", which is not here",
			Remedy: "install it, or name an interpreter on PATH, as in #!/usr/bin/env python3", Machine: known}
	}
	spec.Argv = append(append([]string{found.path}, line[1:]...), spec.Argv...)
	return p.withTool(spec, found), nil
}

// interpreter finds what a shebang asks for: a tool of the languages that has that
// name on the search path and says where it is installed, the language's
// interpreter under another name, a program of the system at that path, or else
// what has that name on the search path. A zero tool means that there is none.
//
// The line is hostile and tools are asked outside of all confinement. So no
// other path in it counts: there may lie a program of the same submission, or
// of another one. And what only happens to be on the search path opens its own
// file and not the folder around it, where a user keeps what is private.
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

// alone is the first program of that name on the search path, with nothing of what
// lies around it.
func (t *toolFinder) alone(name string) tool {
	for _, candidate := range lookIn(t.path, name) {
		return tool{path: candidate, read: []string{candidate}}
	}
	return tool{}
}

// systemTool is the program of the system at a path, unasked; a zero tool if
// the path leads to none, or out of the system's folders.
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
