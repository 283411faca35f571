package main

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
	"isrgrade/internal/osfile"
)

func updateFlag() cli.Flag {
	return toggle("update", "update an earlier export; starters, and files that were added or edited, stay as they are")
}

// keptFlags are the flags of an export that an update need not repeat, since grading.yaml has no key for them.
func keptFlags() []string { return []string{"language", "hidden-visibility", "deadline"} }

// openDestination returns the destination of an export of an assignment. For an update, it also sets the flags that are kept.
func openDestination(ctx *cli.Context) (export.Destination, error) {
	path, err := exportDestination(ctx, "isrgrade-"+ctx.Command.Name)
	if err != nil {
		return export.Destination{}, err
	}
	d, err := export.OpenDestination(path, export.Kind(ctx.Command.Name))
	if err != nil || !ctx.Bool("update") {
		return d, err
	}
	for _, name := range slices.Sorted(maps.Keys(d.LastFlags())) {
		switch {
		case ctx.IsSet(name):
		case slices.Contains(keptFlags(), name):
			err = cmp.Or(err, usage.Wrap(ctx.Set(name, d.LastFlags()[name])))
		case !hasGradingFlags(ctx):
			return d, usage.Errorf("%s was exported with --%s; give that again, or the update would reset it to the default settings", path, report.Visible(name))
		}
	}
	return d, err
}

// flagsToRecord returns the kept flags with their values, and the names of those that say how to grade, whose values may be secret.
func flagsToRecord(ctx *cli.Context) map[string]string {
	flags := map[string]string{}
	for _, name := range ctx.LocalFlagNames() {
		if slices.Contains(keptFlags(), name) {
			flags[name] = fmt.Sprint(ctx.Value(name))
		} else if name == "config" || isGradingFlag(name) {
			flags[name] = ""
		}
	}
	return flags
}

// writeExport writes the files of an assignment. It then says what has changed, how the points are divided, and what to do next.
func (c *console) writeExport(ctx *cli.Context, d export.Destination, assignment export.Assignment, files []export.File, next string) error {
	defer c.cleanup.delayExit()() // Ctrl-C waits for this function to return
	lastFlags := d.LastFlags()
	changes, err := d.Write(files, flagsToRecord(ctx), ctx.Bool("update"))
	if err != nil {
		return err
	}
	c.printNotes(append(assignment.Notes, secrecyNotes(ctx, d, assignment, files)...))
	fmt.Fprintln(c.stderr, assignment.PointsLine())
	isUpdate := ctx.Bool("update") && !changes.WasNew
	display.ExportChanges(c.stderr, changes, isUpdate)
	if isUpdate {
		c.printNotes(updateNotes(ctx, d, lastFlags))
	}
	place, changed := d.Path, slices.Concat(changes.Added, changes.Replaced, changes.Removed)
	if export.IsRepository(d.Path) && d.IsTemplate() {
		place = "the repository " + d.Path
		next = "commit " + report.Visible(strings.Join(append(export.WithCaseFolders(changed), export.RecordName), " and "))
	} else if d.IsTemplate() {
		next = "make it the template repository"
	}
	switch {
	case len(changes.Outdated)+len(changes.Strays) > 0:
		fmt.Fprintf(c.stderr, "Written to %s, for %s, but it is not up to date until you have dealt with the files that were left alone.\n", place, assignment)
	case !isUpdate:
		fmt.Fprintf(c.stderr, "Written to %s, for %s; %s.\n", place, assignment, next)
	case len(changed) == 0:
		fmt.Fprintf(c.stderr, "Nothing changed: %s is up to date, for %s.\n", place, assignment)
	default:
		fmt.Fprintf(c.stderr, "Updated %s, for %s; %s.\n", place, assignment, next)
	}
	return nil
}

// updateNotes names what an update has not carried over from the earlier export, whose flags are nil if they are unknown.
func updateNotes(ctx *cli.Context, d export.Destination, lastFlags map[string]string) (notes []string) {
	for _, name := range slices.Sorted(maps.Keys(lastFlags)) {
		if !ctx.IsSet(name) {
			notes = append(notes, fmt.Sprintf("the earlier export had --%s, and this one has not; to keep it, update again with that flag.", report.Visible(name)))
		}
	}
	if lastFlags == nil {
		notes = append(notes, "the earlier export did not record its flags; give them again, or they get their default values.")
	}
	if d.IsInStudentsFolder() {
		notes = append(notes, "this command does not look at README.md; isrgrade export student --update does.")
	}
	return notes
}

// secrecyNotes warns of the ways in which students could get the hidden cases.
func secrecyNotes(ctx *cli.Context, d export.Destination, assignment export.Assignment, files []export.File) (notes []string) {
	if slices.ContainsFunc(files, export.File.IsSecret) {
		return append([]string{d.Path + " reveals the hidden cases, so keep it from students."}, repositoryWarning(d.Path)...)
	}
	for _, secret := range assignment.Secrets(ctx.String("config"), filepath.Join(d.Path, configName)) {
		if d.IsTemplate() && osfile.Within(secret, osfile.RealPath(d.Path)) {
			notes = append(notes, repositoryWarning(secret)...)
		}
	}
	return notes
}
