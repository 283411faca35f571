package config

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/internal/dialect"
	"isrgrade/internal/inputfile"
)

// weighedParts returns the parts of the suite that grading.yaml describes, with their configured
// weights. A part is a group of cases: a stage, the random cases or the hidden cases.
func (c *Config) weighedParts(ctx context.Context, exercise *gen.Exercise, weights map[string]int64) ([]grader.Part, error) {
	parts, err := c.Suites.Parts(ctx, exercise)
	if err != nil {
		return nil, err
	}
	total := int64(0)
	for i := range parts {
		parts[i].Weight = weights[parts[i].ID]
		if len(parts[i].Cases) > 0 {
			total += parts[i].Weight
		}
	}
	if total == 0 {
		return nil, c.wrong("weights", "give a part that has cases a weight above 0", "no case is worth any points")
	}
	return parts, nil
}

// Parts returns the parts of a suite with their default weights: the stages of the built-in
// cases or of a folder, then the random cases, then the hidden ones.
func (c *Suites) Parts(ctx context.Context, exercise *gen.Exercise) ([]grader.Part, error) {
	found, err := c.Store.loaded(&exercise.Track, c.Cases)
	if err != nil {
		return nil, err
	}
	random, err := c.Random.part(ctx, exercise, c.Store)
	if err != nil {
		return nil, err
	}
	hidden, err := c.Hidden.part(ctx, exercise, c.Store)
	if err != nil {
		return nil, err
	}
	return append(grader.StageParts(&exercise.Track, found), random, hidden), nil
}

// NewSuite builds a suite from parts. Any problem with them is a usage error.
func NewSuite(exercise *gen.Exercise, parts []grader.Part) (*grader.Suite, error) {
	suite, err := grader.NewSuite(exercise, parts)
	return suite, usage.Wrap(err)
}

// LoadCases reads the cases in dir, or the built-in ones if dir is empty. Cases written in the dialect
// (format of input and output) of the course "Build Kafka" are converted to the dialect that track uses.
func LoadCases(track *cases.Track, dir string) ([]cases.Case, error) {
	if dir == "" {
		return track.BuiltIn()
	}
	found, err := track.Load(dir)
	if problem := (*cases.SyntaxError)(nil); track.DialectName() != dialect.Course && errors.As(err, &problem) {
		if RecognizeDialect(track.ID, readAgain(problem.File)) == dialect.Course {
			if course, courseErr := loadCourseCases(track, dir); courseErr == nil || track.Dialect == nil {
				found, err = course, courseErr
			}
		}
	}
	return found, usage.Wrap(err)
}

// readAgain returns the text of a case file that has been read before. It returns nil for a file that
// cannot be read twice, such as a pipe.
func readAgain(name string) []byte {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	text, _ := inputfile.Read(name, cases.MaxFileSize)
	return text
}

// loadCourseCases reads cases in the course's dialect and converts them to the dialect that track uses.
func loadCourseCases(track *cases.Track, dir string) ([]cases.Case, error) {
	handout, _ := FindTrack(track.ID)
	course, _ := InOtherDialect(track.ID, handout.Model)
	found, err := course.Load(dir)
	for i := range found {
		found[i].Trace.Model, found[i].Trace.Config.Absent = track.Model, nil
		found[i].Trace = found[i].Trace.WithReplies()
	}
	return found, err
}

// BuiltInSuite returns the suite of an exercise's built-in cases.
func BuiltInSuite(exercise *gen.Exercise) (*grader.Suite, error) {
	found, err := exercise.BuiltIn()
	if err != nil {
		return nil, fmt.Errorf("read the cases of the track %s: %w", exercise.ID, err)
	}
	return grader.NewSuite(exercise, grader.StageParts(&exercise.Track, found))
}

func (c *Random) part(ctx context.Context, exercise *gen.Exercise, store *CaseStore) (grader.Part, error) {
	part := grader.Part{ID: RandomPart, Title: fmt.Sprintf("random cases of seed %d", c.Seed), Weight: randomWeight}
	if c.Count == 0 {
		return part, nil
	}
	var err error
	part.Cases, err = store.generated(ctx, exercise, RandomPart, c.Seed, c.Count)
	return part, err
}

// part returns the cases of the folder, followed by those of the seed.
func (c *Hidden) part(ctx context.Context, exercise *gen.Exercise, store *CaseStore) (grader.Part, error) {
	part := grader.Part{ID: HiddenPart, Title: "hidden cases", Weight: hiddenWeight, Hidden: true}
	if c.Dir != "" {
		found, err := store.loaded(&exercise.Track, c.Dir)
		if err != nil {
			return part, err
		}
		part.Cases = withPrefix(HiddenPart, found)
	}
	if c.Seed == nil {
		return part, nil
	}
	seeded, err := store.generated(ctx, exercise, HiddenPart, *c.Seed, c.Count)
	taken := CaseNames([]grader.Part{part})
	for _, one := range seeded {
		for taken[one.Name] { // the folder may hold cases that gen wrote with the same seed
			one.Name += "-generated"
		}
		part.Cases = append(part.Cases, one)
	}
	return part, err
}

func generated(ctx context.Context, exercise *gen.Exercise, part string, seed uint64, count int) ([]cases.Case, error) {
	suite, err := gen.Suite(ctx, exercise, gen.Options{Seed: seed, Count: count})
	if err != nil {
		return nil, usage.Errorf("generate the %s cases: %w", part, err)
	}
	return withPrefix(part, suite.Cases), nil
}

// withPrefix returns the cases with the part's id before each name, to keep names unique.
func withPrefix(part string, found []cases.Case) []cases.Case {
	found = slices.Clone(found)
	for i := range found {
		found[i].Name = part + "/" + found[i].Name
	}
	return found
}

// OpenCasesNote returns a note if some of the user's cases depend on behavior that the
// dialect leaves unspecified.
func OpenCasesNote(suite *grader.Suite) []string {
	names := suite.UnfairCases()
	if len(names) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("A right program may fail %d of the given cases, such as %s: they depend on behavior that the dialect leaves open (see docs/course.md).",
		len(names), firstNames(names))}
}
