package gradescmd

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// This file builds the commands that fill and verify suggest.

// sameSheet is the [display.GradesCommand] of the job.
func (j *job) sameSheet(step display.Step, flags ...string) string {
	if step == display.Verify {
		return j.command("verify", j.filled.MayBeOld && j.filled.Warnings != nil, flags)
	}
	// The new file takes the place of this command's, and so must have its replacements too.
	if at := slices.Index(flags, "--replace"); at >= 0 {
		flags[at+1] = strings.Join(append(j.ctx.StringSlice("replace"), flags[at+1]), ",")
	}
	lacksZero := j.filled.HasDifference(func(d planreport.Difference) bool { return d.LacksZero })
	if lacksZero || j.ctx.Bool("zero-missing") {
		flags = append(flags, "--zero-missing")
	}
	return j.command("fill", j.filled.MayBeOld || j.filled.IsStale, append(flags, j.writeFlag()))
}

// command returns "grades NAME" with the given flags, for the job's sheet or for a new download of it.
func (j *job) command(name string, needsDownload bool, flags []string) string {
	results := j.ctx.String("results")
	if needsDownload {
		flags = append(j.sheetArgs(display.NewDownload), flags...)
		return suggest.Example("grades %s --results %s %s", name, results, flags)
	}
	flags = append(j.sheetArgs(j.sheet), flags...)
	if j.book.Folder() == "" && slices.Contains(flags, "--accept") { // only an output folder can store that
		return suggest.Example("grades verify --results OUTPUT_FOLDER %s", flags)
	}
	return suggest.Command("grades %s --results %s %s", name, results, flags)
}

// sheetArgs returns --sheet with the given file, and the running command's --column and --scale unless the output
// folder remembers them.
func (j *job) sheetArgs(sheet string) []string {
	words := []string{"--sheet", sheet}
	if column := j.ctx.String("column"); column != "" && !j.isStored {
		words = append(words, "--column", column)
	}
	if j.ctx.Bool("scale") && !j.isStored {
		words = append(words, "--scale")
	}
	return words
}

// writeFlag returns the flag of "grades fill" that writes the safest file that the sheet's platform imports.
func (j *job) writeFlag() string {
	if j.filled.AllowsOnlyChanges {
		return "--write-changes"
	}
	return "--write"
}

// howToVerify returns the end of a sentence that asks for a new download, with the command that checks it.
func (j *job) howToVerify() string {
	if last := j.book.LastSheets(); j.isStored && len(last) == 1 && osfile.SameFile(last[0], j.sheet) {
		verify := suggest.Example("grades verify --results %s", j.ctx.String("results"))
		const text = "download the sheet again as %s, and check it:\n  %s"
		return fmt.Sprintf(text, textfmt.Visible(j.sheet), textfmt.Visible(verify))
	}
	return "download the sheet again, and check it:\n  " + textfmt.Visible(j.command("verify", true, nil))
}

// describeDoubts says why a sheet is not filled, and how to fill it all the same.
func (j *job) describeDoubts() string {
	var lines, conditions []string
	for _, doubt := range j.filled.Doubts {
		lines = append(lines, fmt.Sprintf("%s: %s; %s.", j.sheet, doubt.What, doubt.Remedy))
		conditions = append(conditions, doubt.Unless)
	}
	advice := "If " + strings.Join(conditions, ", and ")
	switch toConfirm, toOverwrite := j.filled.ToConfirm, j.filled.ToOverwrite; {
	case toOverwrite != nil:
		all := j.confirmingCommand(slices.Concat(toConfirm, toOverwrite))
		lines = append(lines, advice+", write them over the grades that are there:", "  "+all)
		if toConfirm != nil {
			rest := j.confirmingCommand(toConfirm)
			lines = append(lines, "Or keep those grades, and fill only the other cells:", "  "+rest)
		}
	case toConfirm != nil:
		lines = append(lines, advice+", confirm that with --replace:", "  "+j.confirmingCommand(toConfirm))
	default:
		lines = append(lines, advice+", confirm each student with --replace in grades fill.")
	}
	return strings.Join(textfmt.MapStrings(lines, textfmt.Visible), "\n")
}

// confirmingCommand returns "grades fill" with the running command's flags, and the given students added to --replace.
func (j *job) confirmingCommand(ids []string) string {
	flags := []string{"--replace", j.filled.ReplaceList(slices.Concat(j.ctx.StringSlice("replace"), ids))}
	for _, name := range []string{"keep", "zero-missing", "write", "write-changes"} {
		if j.ctx.Bool(name) {
			flags = append(flags, "--"+name)
		}
	}
	if !j.writes() {
		flags = append(flags, j.writeFlag())
	}
	return j.command("fill", j.filled.IsStale, append(flags, j.ctx.Args().Slice()...))
}
