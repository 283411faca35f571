package setup

import (
	"context"
	"os"
	"sync"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
	"isrgrade/grader/submission"
	"isrgrade/internal/dialect"
	"isrgrade/reference"
	"isrgrade/runner/toolchain"
)

// ClassGrader returns the settings and the Grader for other people's submissions. The commands "batch", "autograde"
// and "check --config" all call it, so that they give the same score. The entries only choose the default dialect.
func ClassGrader(ctx context.Context, cfg config.Config, entries []class.Entry) (config.Settings, submission.Grader, error) {
	// If most submissions are folders of the course "Build Kafka", default to its dialect (its format).
	cfg.DefaultDialect = reference.Handout
	if cfg.Dialect == "" && class.MostlyCourse(entries) {
		cfg.DefaultDialect = dialect.Course
	}
	settings, err := cfg.Settings(ctx)
	if err != nil {
		return settings, submission.Grader{}, err
	}
	tools, err := sharedToolchain(cfg.AllowRead)
	return settings, submission.Grader{
		Suite: settings.Suite, Options: settings.Options, Seed: settings.Seed, Version: console.Version, Toolchain: tools,
		Starter: StarterTexts(*settings.Suite.Track()), ReadSettings: config.ReadHandedIn, PublicDigests: cfg.PublicDigests(settings),
		// The next three functions let the grader recognize a program that was written for another track or dialect.
		Elsewhere:     sync.OnceValues(func() ([]submission.OtherTrack, error) { return config.OtherTracks(cfg.Track) }),
		OtherCommands: sync.OnceValue(func() []string { return config.OtherCommands(cfg.Track) }),
		OtherDialect:  config.OtherDialect(cfg.Track, settings.Suite),
	}, err
}

// sharedToolchain returns the build options for grading other people's submissions. All submissions share
// the compilers and interpreters that are found on the grader's PATH.
func sharedToolchain(allowed []string) (toolchain.Options, error) {
	for _, path := range allowed { // report a bad path once, instead of failing every submission
		if _, err := os.Stat(path); err != nil {
			return toolchain.Options{}, usage.Errorf("--allow-read: %w; name a file or folder that exists", err)
		}
	}
	return toolchain.Options{Tools: toolchain.NewTools(os.Getenv("PATH")), AllowRead: allowed}, nil
}
