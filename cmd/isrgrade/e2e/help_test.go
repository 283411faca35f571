package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/rootcmd"

	"github.com/urfave/cli/v2"
)

func TestAllHelpFits80Columns(t *testing.T) {
	var check func(path []string, commands []*cli.Command)
	check = func(path []string, commands []*cli.Command) {
		done := call(t, slices.Concat(path, []string{"--help"})...)
		checkContains(t, done.out, "USAGE:", "--help, -h\n")
		for line := range strings.SplitSeq(done.out, "\n") {
			if utf8.RuneCountInString(line) > 80 {
				t.Errorf("the help of %v has a long line: %s", path, line)
			}
		}
		for _, command := range commands {
			check(slices.Concat(path, []string{command.Name}), command.Subcommands)
		}
	}
	check(nil, rootcmd.New(&console.Console{}).Commands)
}

func TestHelpListsTheEverydayCategoryFirst(t *testing.T) {
	for args, order := range map[string][]string{
		"--help":       {"For students:", "check", "For instructors:", "batch", "For authors of cases:", "gen", "For everyone:", "version"},
		"check --help": {"Everyday use:", "--watch", "The exercise and its cases:", "--track", "The report:", "--format", "--help"},
		"batch --help": {"Everyday use:", "--output", "The exercise and its cases:", "--track", "Running the programs:", "--shard", "--help"},
	} {
		out := call(t, strings.Fields(args)...).out
		if !regexp.MustCompile(`(?s)\n +` + strings.Join(order, `.*\n +`)).MatchString(out) {
			t.Errorf("isrgrade %s does not have the lines %q in this order:\n%s", args, order, out)
		}
	}
}

func TestHelpOfEveryCommandHasAnExample(t *testing.T) {
	app := rootcmd.New(&console.Console{})
	for _, command := range app.Commands {
		t.Run(command.Name, func(t *testing.T) {
			done := call(t, command.Name, "--help")
			if done.status != exit.Passed || !strings.Contains(done.out, "Example") && !strings.Contains(done.out, "example") {
				t.Errorf("status %d, no example in\n%s", done.status, done.out)
			}
		})
	}
}

func TestHelpAndTheManualHaveTheSameFlags(t *testing.T) {
	pages, err := filepath.Glob("../../../docs/*/*.md")
	if err != nil {
		t.Fatal(err)
	}
	pages = slices.DeleteFunc(pages, func(page string) bool { return filepath.Base(page) == "commands.md" }) // it is the help
	manual := ""
	for _, page := range append(pages, "../../../README.md") {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		manual += string(text)
	}
	app := rootcmd.New(&console.Console{})
	known := map[string]bool{"help": true, "version": true, "git-dir": true} // The last one is Git's.
	for commands := []*cli.Command{{Flags: app.Flags, Subcommands: app.Commands}}; len(commands) > 0; commands = commands[1:] {
		commands = append(commands, commands[0].Subcommands...)
		for _, flag := range commands[0].VisibleFlags() {
			name := flag.Names()[0]
			if !known[name] && !regexp.MustCompile(`--`+name+`[^a-z-]`).MatchString(manual) {
				t.Errorf("no page mentions %s --%s", commands[0].Name, name)
			}
			known[name] = true
		}
	}
	for _, match := range regexp.MustCompile("`--([a-z-]+)").FindAllStringSubmatch(manual, -1) {
		if !known[match[1]] {
			t.Errorf("the manual mentions --%s, which no command has", match[1])
		}
	}
}
