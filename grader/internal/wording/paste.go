package wording

import (
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// Exercise names the exercise on which a result was graded, and its edition, as the first line of a report does. It
// returns "" for a result without a track.
func Exercise(r result.Result) string {
	if r.Track == "" {
		return ""
	}
	return result.WithEdition("exercise "+textfmt.Visible(r.Track), r.Edition)
}

// UsesOtherDialect reports whether a result was graded in a dialect other than
// the one that the handout describes.
func UsesOtherDialect(result result.Result) bool {
	return result.Dialect != "" && result.Dialect != reference.Handout
}

// dialectFlag returns "--dialect NAME " for the result's dialect, or "" if that is the handout's
// dialect.
func dialectFlag(result result.Result) string {
	switch {
	case !UsesOtherDialect(result):
		return ""
	case result.DialectFile != "":
		return "--dialect " + suggest.ShellWord(result.Dialect+".yaml") + " "
	default:
		return "--dialect " + suggest.ShellWord(result.Dialect) + " "
	}
}

// PasteCommand returns a shell command that the student can paste to run the program on input, or "" if there is no useful
// one. If options.SaveInput saves the input, the command reads that file. Otherwise the input is part of the command,
// unless it is too long. If it is unknown how to run the program (result.Run is empty), there is a command only for a
// short input in a dialect other than the handout's, and it just prints the input.
func PasteCommand(result result.Result, input []string, options Options) string {
	const maxLength = 500
	if command := fileCommand(result, input, options); command != "" {
		return command
	}
	if command := inlineCommand(result, input); len(command) <= maxLength {
		return command
	}
	return ""
}

// SavedInput saves an input with options.SaveInput, and returns the file. It returns "" if there is none to show.
func SavedInput(input []string, options Options) string {
	if options.SaveInput == nil || len(input) == 0 {
		return ""
	}
	file := options.SaveInput(strings.Join(input, "\n") + "\n")
	if textfmt.Visible(file) != file {
		return ""
	}
	return file
}

func fileCommand(result result.Result, input []string, options Options) string {
	if len(result.Run) == 0 {
		return ""
	}
	file := SavedInput(input, options)
	switch {
	case file == "":
		return ""
	case suggest.UsesPowerShell():
		return powerShellPipe(result.Compile, result.Run, "Get-Content -LiteralPath "+suggest.PowerShellString(file))
	}
	return JoinWith(" && ", shellLine(result.Compile), shellLine(result.Run)+" < "+fileWord(file))
}

// fileWord quotes the path of a saved input, and leaves its "~/" to the shell.
func fileWord(file string) string {
	if inHome, found := strings.CutPrefix(file, "~/"); found {
		return "~/" + suggest.ShellWord(inHome)
	}
	return suggest.ShellWord(file)
}

// StateCommand returns the command that prints a right program's variables for an input, or "" if the input cannot be
// saved.
func StateCommand(r result.Result, input []string, options Options) string {
	file := SavedInput(input, options)
	if file == "" || options.Command == nil {
		return ""
	}
	args := strings.Join(slices.Concat(options.Command.TrackArgs, options.Command.ExerciseArgs), " ")
	if r.DialectFile == "" && !slices.Contains(options.Command.ExerciseArgs, "--dialect") {
		args = strings.TrimSpace(dialectFlag(r) + args) // the check may have recognized the dialect by itself
	}
	return suggest.Command("explain %s --state %s", suggest.Quoted(args), suggest.Quoted(fileWord(file)))
}

func inlineCommand(result result.Result, input []string) string {
	if !UsesOtherDialect(result) && len(result.Run) == 0 || len(input) == 0 {
		return ""
	}
	if suggest.UsesPowerShell() {
		return powerShellPaste(result.Compile, result.Run, input)
	}
	format := strings.NewReplacer(`\`, `\\`, `%`, `%%`).Replace(strings.Join(input, "\n") + "\n")
	command := "printf " + suggest.ShellWord(strings.ReplaceAll(format, "\n", `\n`))
	if strings.HasPrefix(format, "-") {
		command = strings.Replace(command, "printf", "printf --", 1)
	}
	if len(result.Run) == 0 {
		return command + "  # pipe this into your program"
	}
	return JoinWith(" && ", shellLine(result.Compile), command+" | "+shellLine(result.Run))
}

// shellLine joins words into a command line. The word && separates two commands.
func shellLine(words []string) string {
	if at := slices.Index(words, "&&"); at >= 0 {
		return shellLine(words[:at]) + " && " + shellLine(words[at+1:])
	}
	return joinQuoted(words, suggest.ShellWord, " ")
}
