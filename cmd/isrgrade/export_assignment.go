package main

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/internal/osfile"
)

// This file has the steps that the exports of an assignment share: the students' folder and the three autograders.

// readAssignment reads the settings of an export command, from its flags and --config, and returns the assignment that they
// describe.
func readAssignment(ctx *cli.Context) (export.Assignment, error) {
	cfg, err := readConfig(ctx, configSources{})
	if err != nil {
		return export.Assignment{}, err
	}
	assignment, err := export.NewAssignment(ctx.Context, cfg)
	if unread := unreadConfig(ctx, cfg); unread != "" {
		assignment.Notes = append(assignment.Notes, unread)
	}
	return assignment, err
}

// publicAssignment is like readAssignment, for an export that students can read. It returns the assignment twice: graded is
// the whole assignment, as the instructor grades it, and public lacks the hidden cases.
func publicAssignment(ctx *cli.Context) (graded, public export.Assignment, err error) {
	if graded, err = readAssignment(ctx); err != nil {
		return graded, public, err
	}
	public, err = graded.WithoutHidden(ctx.Context)
	return graded, public, err
}

// writeExport writes files into a new folder or a zip. It then says which exercise they are for, and what to do next.
func (c *console) writeExport(ctx *cli.Context, defaultDestination string, assignment export.Assignment, files []export.File, next string) error {
	destination, err := exportDestination(ctx, defaultDestination)
	if err != nil {
		return err
	}
	defer c.cleanup.delayExit()() // Ctrl-C waits for this function to return
	if err := export.Write(destination, files); err != nil {
		return err
	}
	notes := assignment.Notes
	if slices.ContainsFunc(files, export.File.IsSecret) {
		notes = append(notes, destination+" reveals the hidden cases, so keep it from students.")
		notes = append(notes, repositoryWarning(destination)...)
	}
	c.printNotes(notes)
	fmt.Fprintf(c.stderr, "Written to %s, for %s; %s.\n", destination, assignment, next)
	return nil
}

// isRepositoryExport reports whether the destination of an export is the root of a Git repository.
func isRepositoryExport(ctx *cli.Context) bool {
	return ctx.NArg() == 1 && export.IsRepository(ctx.Args().First())
}

// addToRepository adds files to the Git repository that the command line names, and says what to commit.
func (c *console) addToRepository(ctx *cli.Context, assignment export.Assignment, files []export.File) error {
	dir := ctx.Args().First()
	defer c.cleanup.delayExit()() // Ctrl-C waits for this function to return
	written, err := export.WriteIntoRepository(dir, files)
	if err != nil {
		return err
	}
	notes := assignment.Notes
	for _, secret := range assignment.Secrets(ctx.String("config"), filepath.Join(dir, configName)) {
		if osfile.Within(secret, osfile.RealPath(dir)) {
			notes = append(notes, repositoryWarning(secret)...)
		}
	}
	c.printNotes(notes)
	fmt.Fprintf(c.stderr, "Written to the repository %s, for %s; commit %s.\n", dir, assignment, strings.Join(written, " and "))
	return nil
}

// repositoryWarning returns a warning if a file that students must not read is inside a Git repository, where it could be
// committed by accident. Otherwise it returns nil.
func repositoryWarning(secret string) []string {
	for folder := osfile.RealPath(secret); folder != filepath.Dir(folder); folder = filepath.Dir(folder) {
		if export.IsRepository(filepath.Dir(folder)) {
			return []string{secret + " is inside a Git repository. If students can read that repository, do not commit it: move it out, or add it to .gitignore."}
		}
	}
	return nil
}
