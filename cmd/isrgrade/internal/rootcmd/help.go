package rootcmd

import (
	"fmt"
	"io"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/internal/textfmt"
)

// PrintHelp replaces the help printer of the cli package. It wraps the help to 80 columns itself, because the package's
// wrapping breaks examples apart and misaligns flags. It also lists the categories of commands and flags in the order of
// their definition, where the package would sort them alphabetically.
func PrintHelp(w io.Writer, template string, data any) {
	if _, isApp := data.(*cli.App); isApp { // subcommands have no categories
		template = strings.Replace(template, `{{template "visibleCommandCategoryTemplate" .}}`, `{{commands .VisibleCommands}}`, 1)
	}
	template = strings.Replace(template, `{{template "visibleFlagCategoryTemplate" .}}`, `{{flags .VisibleFlags}}`, 1)
	cli.HelpPrinterCustom(w, template, data, map[string]any{"wrap": wrapHelp, "commands": commandHelp, "flags": flagHelp})
}

// commandsFor puts commands into a category.
func commandsFor(category string, commands ...*cli.Command) []*cli.Command {
	for _, command := range commands {
		command.Category = category
	}
	return commands
}

func commandHelp(commands []*cli.Command) string {
	return listByCategory(commands, func(command *cli.Command) (string, string) {
		return command.Category, fmt.Sprintf("%-11s %s", command.Name, command.Usage)
	})
}

func flagHelp(flags []cli.Flag) string {
	return listByCategory(flags, func(flag cli.Flag) (string, string) {
		return flag.(cli.CategorizableFlag).GetCategory(), wrapHelp(flag.String(), 0)
	})
}

// listByCategory lists items in the order given, with a heading wherever the category changes.
func listByCategory[T any](items []T, describe func(T) (category, text string)) string {
	var out strings.Builder
	last := ""
	for _, item := range items {
		category, text := describe(item)
		if category != last && out.Len() > 0 {
			out.WriteString("\n")
		}
		if category != last && category != "" {
			out.WriteString("\n  " + category + ":")
		}
		out.WriteString("\n   " + text)
		last = category
	}
	return out.String()
}

// wrapHelp wraps a text that the template has already indented by offset columns. Each line
// is a paragraph, except that examples and indented lines are kept as they are.
func wrapHelp(text string, offset int) string {
	if names, description, isFlag := strings.Cut(text, "\t"); isFlag { // a tab separates a flag from its description
		names, _, _ = strings.Cut(names, " [ ") // the cli package writes a repeatable flag twice
		return names + "\n" + strings.TrimSuffix(textfmt.Wrapped(description, "         "), "\n")
	}
	indent := strings.Repeat(" ", offset)
	var out strings.Builder
	for line := range strings.SplitSeq(text, "\n") {
		switch {
		case line == "":
			out.WriteString("\n")
		case strings.HasPrefix(line, "Example: "), strings.HasPrefix(line, " "):
			out.WriteString(indent + line + "\n")
		default:
			out.WriteString(textfmt.Wrapped(line, indent))
		}
	}
	return strings.TrimSpace(out.String())
}
