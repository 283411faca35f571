package exportcmd

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/internal/gitignore"
	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

func updateFlag() cli.Flag {
	return cmdflag.Toggle("update", "update an earlier export; students' programs, and files that were added or edited, are kept")
}

// destinationPath returns the folder or zip file of an export of an assignment.
func destinationPath(ctx *cli.Context) (string, error) {
	path, err := exportDestination(ctx, "isrgrade-"+ctx.Command.Name)
	if _, err := os.Readlink(path); err == nil && filepath.Ext(path) == ".zip" {
		path = osfile.RealPath(path) // update the zip file, and keep the link
	}
	return path, err
}

// locked returns an action that holds the lock of an export while it updates it.
func locked(action func(*console.Console, *cli.Context) error) func(*console.Console, *cli.Context) error {
	return func(c *console.Console, ctx *cli.Context) error {
		path, err := destinationPath(ctx)
		if err != nil || !ctx.Bool("update") {
			return action(c, ctx)
		}
		unlock, err := export.Lock(path)
		if err != nil {
			return err
		}
		defer unlock()
		return action(c, ctx)
	}
}

// openDestination returns the destination of an export of an assignment. For an update, it also sets the flags that are kept.
func openDestination(ctx *cli.Context) (export.Destination, error) {
	path, err := destinationPath(ctx)
	if err != nil {
		return export.Destination{}, err
	}
	d, err := export.OpenDestination(path, export.Kind(ctx.Command.Name))
	d.RestoreStarter = ctx.IsSet("language") // A language that is only remembered does not count.
	if err == nil {
		err = d.CheckFree(nil, ctx.Bool("update"))
	}
	if err != nil || !ctx.Bool("update") || !d.Exists() {
		return d, err
	}
	if err := checkNothingForgotten(ctx, d); err != nil {
		return d, err
	}
	return d, restoreKeptFlags(ctx, d)
}

// writeExport writes the files of an assignment. It then says what has changed, how the points are divided, and what to do next.
func writeExport(
	c *console.Console, ctx *cli.Context, d export.Destination, assignment export.Assignment, files []export.File, next string,
) error {
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	d.Inputs = append(assignment.Inputs, ctx.String("binary"))
	changes, err := d.ForAssignment(assignment).Write(files, flagsToRecord(ctx), ctx.Bool("update"))
	if err != nil {
		return err
	}
	secrecyNotes, err := protectSecrets(d, assignment, files)
	if err != nil {
		return fmt.Errorf("%s is written, but Git would commit secrets: %w", d.Path, err)
	}
	c.PrintNotes(slices.Concat(assignment.Notes, secrecyNotes, changes.GitNotes))
	fmt.Fprintln(c.Stderr, assignment.PointsLine())
	isUpdate := ctx.Bool("update") && !changes.WasNew
	display.ExportChanges(c.Stderr, changes, isUpdate)
	if isUpdate {
		c.PrintNotes(updateNotes(ctx, d))
	} else if ctx.Bool("update") {
		c.PrintNotes([]string{nothingToUpdateNote(ctx, d)})
	}
	plan, place := changes.Plan, d.Path
	changed := slices.Concat(plan[export.Add], plan[export.Replace], plan[export.Remove], plan[export.RenameStarter])
	if gitignore.IsRepository(d.Path) && d.IsTemplate() {
		place = "the repository " + d.Path
		next = "commit " + textfmt.Visible(textfmt.JoinAnd(namesToCommit(changed, files)))
	} else if d.IsTemplate() {
		next = "make it the template repository"
	}
	if isUpdate && d.Kind == "github" && d.IsTemplate() {
		place = "the workflow in " + place
	}
	switch {
	case !plan.IsComplete():
		fmt.Fprintf(c.Stderr, "Written to %s, for %s, but it is not up to date until you have dealt with the files named above.\n", place, assignment)
	case !isUpdate:
		fmt.Fprintf(c.Stderr, "Written to %s, for %s; %s.\n", place, assignment, next)
	case len(changed) == 0:
		fmt.Fprintf(c.Stderr, "Nothing changed: %s is up to date, for %s.\n", place, assignment)
	default:
		fmt.Fprintf(c.Stderr, "Updated %s, for %s; %s.\n", place, assignment, next)
	}
	return nil
}

// namesToCommit lists the changed files and every folder of cases. If the settings lie in the same repository, their
// cases are already in place, but Git may not have them yet.
func namesToCommit(changed []string, files []export.File) []string {
	names := export.WithFolders(changed)
	for _, file := range files {
		if folder := export.CaseFolder(file.Name); folder != "" {
			names = lists.AppendNew(names, folder)
		}
	}
	return append(names, export.RecordName)
}

// nothingToUpdateNote says that --update has written a new export, since the name may be mistyped.
func nothingToUpdateNote(ctx *cli.Context, d export.Destination) string {
	note := "there was no export to update at " + textfmt.Visible(d.Path) + ", so this one is new"
	if ctx.String("language") != "" {
		note += " and has a starter, which can replace a student's program"
	}
	return note + "."
}

// updateNotes names what an update has not carried over from the earlier export.
func updateNotes(ctx *cli.Context, d export.Destination) (notes []string) {
	lastFlags, flags := d.LastFlags(), flagsToRecord(ctx)
	for _, name := range slices.Sorted(maps.Keys(lastFlags)) {
		if _, has := flags[name]; !has && !ctx.IsSet(name) {
			notes = append(notes, fmt.Sprintf("the earlier export had --%s, and this one has not; to keep it, update again with that flag.", textfmt.Visible(name)))
		}
	}
	if lastFlags == nil {
		notes = append(notes, "the earlier export did not record its flags; give them again, or they get their default values.")
	}
	if d.OmitsStarters() && ctx.String("language") != "" {
		notes = append(notes, "an updated zip file has no starter, so that students can unpack it over their folders; "+
			"those who begin now get one from isrgrade starter.")
	}
	if d.IsInStudentsFolder() {
		notes = append(notes, "this command does not look at README.md; "+suggest.Example("export student --update")+" does.")
	}
	return notes
}

// protectSecrets returns a warning if an export reveals the hidden cases. Otherwise it makes Git ignore the
// instructor's secret files in a template repository, and returns notes that say so.
func protectSecrets(d export.Destination, assignment export.Assignment, files []export.File) ([]string, error) {
	if slices.ContainsFunc(files, export.File.IsSecret) {
		return []string{d.Path + " reveals the hidden cases, so keep it from students."}, nil
	}
	var notes []string
	for _, secret := range assignment.Secrets(filepath.Join(d.Path, config.FileName)) {
		isExported := func(file export.File) bool { return osfile.SameFile(filepath.Join(d.Path, file.Name), secret) }
		if !d.IsTemplate() || !osfile.Within(secret, osfile.RealPath(d.Path)) ||
			slices.ContainsFunc(files, isExported) {
			continue
		}
		added, err := export.IgnoreInGit(secret)
		if err != nil {
			return nil, err
		}
		if added != nil {
			notes = append(notes, added[0]+" If it was committed before, students can still read it.")
		}
	}
	return notes, nil
}
