package exportcmd

import (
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
	cfg, err := setup.ReadConfig(ctx, setup.Sources{Exported: exported})
	if err == nil {
		err = checkTrusted(cfg)
	}
	if err == nil && ctx.Bool("update") {
		err = cfg.CheckUpdate(exported, textfmt.Visible(d.Path))
	}
	if err != nil {
		return export.Assignment{}, err
	}
	assignment, err := export.NewAssignment(ctx.Context, cfg)
	assignment.Notes = append(assignment.Notes, cfg.ChangeOfEdition(exported)...)
	assignment.Notes = append(assignment.Notes, cfg.EditionKeptByExport()...)
	switch {
	case exported == nil && !d.Exists():
		assignment.Notes = append(assignment.Notes, cfg.NewAssignmentAdvice()...)
	case exported == nil && cfg.EditionInUse() != 0:
		assignment.Notes = append(assignment.Notes, "the earlier export's settings are missing or damaged; "+
			"if they had another edition than this one, students will see other points.")
	}
	if note := cfg.OtherTrackNote(); note != "" {
		assignment.Notes = append(assignment.Notes, note)
	}
	return assignment, err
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
	return public, err
}

// checkTrusted refuses a grading.yaml that was found, and may not be the instructor's.
func checkTrusted(cfg config.Config) error {
	if !cfg.IsFound() {
		return nil
	}
	return cfg.AsWritten().CheckTrusted("")
}
