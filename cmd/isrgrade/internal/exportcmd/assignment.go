package exportcmd

import (
	"cmp"
	"slices"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/internal/textfmt"
)

// This file has the steps that the exports of an assignment share: the students' folder and the three autograders.

// readAssignment reads the settings of an export command, from its flags and its file, and returns the assignment that
// they describe.
func readAssignment(ctx *cli.Context, d export.Destination) (export.Assignment, error) {
	exported := d.Settings()
	cfg, err := readSettings(ctx, d, exported)
	if err != nil {
		return export.Assignment{}, err
	}
	assignment, err := export.NewAssignment(ctx.Context, cfg)
	assignment.Notes = slices.Concat(assignment.Notes, cfg.NewSeedNotes(d.Path), cfg.ChangeOfSeed(exported),
		cfg.ChangeOfEdition(exported))
	if d.Kind != "github" || assignment.HasConfigFile() { // Otherwise the workflow leaves an isrgrade.yaml as it is.
		const effect = "so your platform needs the new maximum"
		assignment.Notes = append(assignment.Notes, cfg.ChangeOfTotal(exported, effect)...)
	}
	switch {
	case exported == nil && !d.Exists():
		assignment.Notes = append(assignment.Notes, cfg.NewAssignmentAdvice()...)
	case exported == nil && cfg.EditionInUse() != 0:
		assignment.Notes = append(assignment.Notes, "the earlier export's settings are missing or damaged; "+
			"if they had another edition than this one, students will see other points.")
	}
	assignment.MayGetDefaultSeed = hasNoSettings(ctx, cfg)
	if note := cfg.OtherTrackNote(); note != "" {
		assignment.Notes = append(assignment.Notes, note)
	}
	return assignment, err
}

// readSettings returns the settings of an export, unless they may not be the ones that the instructor means. The
// argument exported has those of the earlier export, and may be nil.
func readSettings(ctx *cli.Context, d export.Destination, exported *config.Config) (config.Config, error) {
	from := setup.Sources{Exported: exported}
	in, err := setup.ReadInputs(ctx, from)
	if err != nil {
		return config.Config{}, err
	}
	in.DefaultSeed = d.DefaultSeed()
	if d.Kind == export.GradescopeKind && !d.Exists() && setup.NeedsDefaultSeed(ctx, in) {
		in.DefaultSeed, in.SeedSource = setup.ChooseSeed(setup.Outputs(), config.Resolve(in).Track)
	}
	cfg, err := setup.Resolve(in, from)
	if err = cmp.Or(err, checkTrusted(cfg), checkNoFileAbove(ctx, cfg, d.Path)); err != nil {
		return cfg, err
	}
	if exported == nil && d.HasWorkflow() {
		return cfg, cfg.CheckEditionIsChosen(textfmt.Visible(d.Path))
	}
	if ctx.Bool("update") {
		err = cfg.CheckUpdate(exported, textfmt.Visible(d.Path))
	}
	return cfg, cmp.Or(err, cfg.CheckEditionOfExport(textfmt.Visible(d.Path)))
}

// hasNoSettings reports whether a command has no settings file, and has not asked to do without one.
func hasNoSettings(ctx *cli.Context, cfg config.Config) bool {
	return cfg.AsWritten() == nil && !ctx.IsSet("config")
}

// checkNoFileAbove refuses an export with the defaults if it was started below the assignment's folder.
func checkNoFileAbove(ctx *cli.Context, cfg config.Config, destination string) error {
	if !hasNoSettings(ctx, cfg) {
		return nil
	}
	return setup.AskForFile(setup.FileAbove(), func(name string) string {
		return withFlags(ctx, destination, map[string]string{"config": name}, true)
	})
}

// publicAssignment is like readAssignment, for an autograder that students can read. It leaves out the hidden cases,
// with a note, because the autograder's scores then differ from those of batch.
func publicAssignment(ctx *cli.Context, d export.Destination) (export.Assignment, error) {
	graded, err := readAssignment(ctx, d)
	if err != nil {
		return graded, err
	}
	public, err := graded.WithoutHidden(ctx.Context)
	if graded.HasHidden() {
		public.Notes = append(public.Notes,
			"the hidden cases are left out, because students can read this export; isrgrade batch grades with them.")
	}
	public, hadRule := public.WithoutLateRule()
	if hadRule && d.Kind == "classroom50" {
		public.Notes = append(public.Notes,
			"the late rule is left out, so the scores in Classroom 50 have no deduction; isrgrade batch applies it.")
	}
	return public, err
}

// checkTrusted refuses a grading.yaml that was found, and may not be the instructor's.
func checkTrusted(cfg config.Config) error {
	if !cfg.IsFound() {
		return nil
	}
	return cfg.AsWritten().CheckTrusted("")
}
