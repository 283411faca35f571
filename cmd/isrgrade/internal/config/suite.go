package config

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
)

// Parts returns the parts of the suite that the configuration describes, with their configured
// weights. A part is a group of cases: a stage, the random cases or the hidden cases.
func (c *Config) Parts(ctx context.Context, exercise *gen.Exercise) ([]grader.Part, error) {
	weights, err := c.weights()
	if err != nil {
		return nil, err
	}
	parts, err := c.Suites.parts(ctx, exercise)
	if err != nil {
		return nil, err
	}
	total := int64(0)
	for i := range parts {
		parts[i].Weight = weights[parts[i].ID]
		if _, given := weights[parts[i].ID]; !given && parts[i].ID == cases.OwnStage {
			parts[i].Weight = averageWeight(&exercise.Track, parts) // the stages come first, so they have their weights
		}
		if parts[i].ID == cases.OwnStage && c.isPublic {
			parts[i].Title = InstructorsCases
		}
		if len(parts[i].Cases) > 0 {
			total += parts[i].Weight
		}
	}
	if total == 0 && c.isFound && c.isPublic { // Only hidden cases have points, so do as a students' folder does.
		visible := *c
		visible.Weights = Default(&exercise.Track).Weights
		return visible.Parts(ctx, exercise)
	}
	if total == 0 {
		return nil, c.errorAt("weights", "give a part that has cases a weight above 0", "no case is worth any points")
	}
	return parts, nil
}

// parts returns the parts of a suite, whose weights the caller sets: the stages of the built-in
// cases or of a folder, then the random cases, then the hidden ones.
func (s *Suites) parts(ctx context.Context, exercise *gen.Exercise) ([]grader.Part, error) {
	found, err := s.written(&exercise.Track)
	if err != nil {
		return nil, err
	}
	random, err := s.Random.part(ctx, exercise, s.Store)
	if err != nil {
		return nil, err
	}
	hidden, err := s.Hidden.part(ctx, exercise, s.Store, slices.Concat(found, random.Cases))
	if err != nil {
		return nil, err
	}
	return append(grader.StageParts(&exercise.Track, found), random, hidden), nil
}

// written returns the built-in cases or those of the folder, with the extra ones, in the order of their stages.
func (s *Suites) written(track *cases.Track) ([]cases.Case, error) {
	found, err := s.load(track, s.Cases)
	if err != nil || s.Extra == "" {
		return found, err
	}
	extra, err := s.load(track, s.Extra)
	if _, statErr := os.Stat(s.Extra); err != nil && errors.Is(statErr, os.ErrNotExist) {
		return nil, usage.Errorf("suites.extra: there is no folder %s; put your cases there, or remove the key", s.Extra)
	}
	if err != nil {
		return nil, fmt.Errorf("suites.extra: %w", err)
	}
	if len(extra) > 0 && s.Cases != "" && osfile.SameFile(s.Cases, s.Extra) {
		return nil, usage.Errorf("suites.extra: there is already a case %q, because suites.cases names the same folder; "+
			"remove one of the two keys", extra[0].Name)
	}
	extra = withOtherNames(extra, found)
	return casesIn(grader.StageParts(track, slices.Concat(found, extra))), nil
}

// withOtherNames adds a suffix to each extra case that has the name of one in found, as a variation does.
func withOtherNames(extra, found []cases.Case) []cases.Case {
	clashes := CaseNames([]grader.Part{{Cases: found}})
	taken := CaseNames([]grader.Part{{Cases: found}, {Cases: extra}})
	extra = slices.Clone(extra)
	for i, c := range extra {
		for clashes[c.Name] && taken[extra[i].Name] {
			extra[i].Name += "-extra"
		}
		taken[extra[i].Name] = true
	}
	return extra
}

// Visible returns the cases that students may see: the written ones, and the random ones.
func (s *Suites) Visible(ctx context.Context, exercise *gen.Exercise) ([]cases.Case, error) {
	found, err := s.written(&exercise.Track)
	if err != nil {
		return nil, err
	}
	random, err := s.Random.part(ctx, exercise, nil)
	for i := range random.Cases {
		random.Cases[i].Stage = RandomPart
	}
	return append(slices.Clip(found), random.Cases...), err
}

// NewSuite builds a suite from parts, with the configured output penalty. Any problem with them is a usage error.
func (c *Config) NewSuite(exercise *gen.Exercise, parts []grader.Part) (*grader.Suite, error) {
	suite, err := grader.NewSuite(exercise, parts)
	if err != nil {
		return nil, usage.Wrap(err)
	}
	penalty, err := c.outputPenalty()
	return suite.WithOutputPenalty(penalty), err
}

// LoadCases reads the cases in dir, or the built-in ones if dir is empty. Cases written in the dialect
// of the course "Build Kafka" are converted to the dialect that track uses.
func LoadCases(track *cases.Track, dir string) ([]cases.Case, error) {
	found, written, err := LoadAsWritten(track, dir)
	if written == track {
		return found, err
	}
	for i := range found {
		// Convert the case to the track's dialect. Clearing Absent restores the header lines that the file omitted.
		found[i].Trace.Model, found[i].Trace.Config.Absent = track.Model, nil
		found[i].Trace = found[i].Trace.WithReplies()
	}
	return found, err
}

// LoadAsWritten is like [LoadCases], but does not convert the cases. It also returns the track in their dialect, which is
// track itself unless only the course's dialect can read them.
func LoadAsWritten(track *cases.Track, dir string) ([]cases.Case, *cases.Track, error) {
	if dir == "" {
		found, err := track.BuiltIn()
		return found, track, err
	}
	found, err := track.Load(dir)
	syntaxErr, malformed := errors.AsType[*cases.SyntaxError](err)
	if malformed {
		if out := outfile.OutputFolderOf(syntaxErr.File); out != "" {
			const reports = "index.html, results.*, state, students and any feedback.zip"
			return nil, track, usage.Errorf("%s has the reports of a class, which are not cases; "+
				"give a folder with only cases, or move %s from there to a folder outside %s", out, reports, dir)
		}
	}
	if malformed && track.DialectName() != dialect.Course && RecognizeDialect(track.ID, readRegularFile(syntaxErr.File)) == dialect.Course {
		handout, _ := FindTrack(track.ID) // the track in its default dialect
		course, _ := InOtherDialect(&handout)
		// The cases seem to be in the course's dialect, so load them in it. If that fails too, report this second error,
		// unless the track is in a dialect other than the handout's. The user chose that dialect, so the first error is the
		// relevant one.
		if found, err := course.Load(dir); err == nil || track.Dialect == nil {
			return found, &course.Track, usage.Wrap(err)
		}
	}
	if malformed && !cases.IsOutputFile(syntaxErr.File) {
		text := readRegularFile(syntaxErr.File)
		if text != nil && !osfile.IsFile(dir) && track.IsUnlikeCase(syntaxErr.File, text) {
			syntaxErr.Want = "if this file is not a case, move it out of " + dir
			return nil, track, usage.Wrap(cases.Problems{syntaxErr})
		}
		if text != nil {
			err = WithTraceAdvice(err, text, track)
		}
	}
	return found, track, usage.Wrap(err)
}

// readRegularFile returns the text of a case file, or nil for a pipe, which cannot be read again.
func readRegularFile(name string) []byte {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	text, _ := inputfile.Read(name, cases.MaxFileSize)
	return text
}

// BuiltInSuite returns the suite of an exercise's built-in cases.
func BuiltInSuite(exercise *gen.Exercise) (*grader.Suite, error) {
	found, err := exercise.BuiltIn()
	if err != nil {
		return nil, fmt.Errorf("read the cases of the track %s: %w", exercise.ID, err)
	}
	return grader.NewSuite(exercise, grader.StageParts(&exercise.Track, found))
}

func (r *Random) part(ctx context.Context, exercise *gen.Exercise, store *CaseStore) (grader.Part, error) {
	part := grader.Part{ID: RandomPart, Title: fmt.Sprintf("random cases of seed %d", r.Seed)}
	if r.Count == 0 {
		return part, nil
	}
	var err error
	part.Cases, err = store.generate(ctx, exercise, RandomPart,
		gen.Options{Seed: r.Seed, Count: r.Count, Stage: r.stage})
	return part, err
}

// part returns the hidden part of a suite: the cases in the folder h.Dir, followed by the cases that are made from h.Seed.
// If h.Vary is set, the latter are variations of the cases in visible.
func (h *Hidden) part(ctx context.Context, exercise *gen.Exercise, store *CaseStore, visible []cases.Case) (grader.Part, error) {
	part := grader.Part{ID: HiddenPart, Title: "hidden cases", Hidden: true}
	if h.Dir != "" {
		found, err := store.load(&exercise.Track, h.Dir)
		if err != nil {
			return part, err
		}
		part.Cases = withPrefix(HiddenPart, found)
	}
	if h.Seed == nil {
		return part, nil
	}
	var seeded []cases.Case
	var err error
	if h.Vary {
		seeded, err = store.vary(ctx, &exercise.Track, visible, *h.Seed)
	} else {
		seeded, err = store.generate(ctx, exercise, HiddenPart, gen.Options{Seed: *h.Seed, Count: h.Count})
	}
	taken := CaseNames([]grader.Part{part})
	// The folder h.Dir may hold cases that "isrgrade gen" wrote with the same seed, and so with the same names.
	unique := func(name string) string {
		for taken[name] {
			name += "-generated"
		}
		return name
	}
	for i, c := range seeded {
		c.Name = unique(c.Name)
		if !h.Vary { // the generator puts the seed into the name and the first comment
			c.SecretName, c.Name = c.Name, unique(fmt.Sprintf("%s/generated-%02d", HiddenPart, i+1))
			c.Trace = new(*c.Trace)
			c.Trace.Intro = []string{" A case that was generated from the hidden seed."}
		}
		part.Cases = append(part.Cases, c)
	}
	return part, err
}

// revealHiddenSeed reports whether the random cases, whose seed every report names, have the hidden seed.
func (s *Suites) revealHiddenSeed() bool {
	return s.Hidden.Seed != nil && s.Random.Count > 0 && s.Random.Seed == *s.Hidden.Seed
}

// publicSeed is the hidden seed that the manual used as its example up to release 1.8.0. Instructors may have copied it, and
// students can look it up.
const publicSeed = 20260131

// HiddenAdvice returns notes for the instructor if the settings of the hidden cases make grades less fair: if there is
// a seed without vary, or if the seed is publicly known.
func (c *Config) HiddenAdvice() []string {
	h := c.Suites.Hidden
	var notes []string
	if h.Seed != nil && !h.Vary {
		notes = append(notes, "a seed's hidden cases are few and long, so one mistake can cost many points; "+
			"for fairer grades, set suites.hidden.vary to true, as isrgrade init does (this changes scores)")
	}
	if h.Seed != nil && *h.Seed == publicSeed {
		notes = append(notes, fmt.Sprintf("the hidden seed %d is public, so students can make the hidden cases; choose a secret one", publicSeed))
	}
	return notes
}

// withPrefix returns the cases with the part's id before each name, to keep names unique.
func withPrefix(part string, found []cases.Case) []cases.Case {
	found = slices.Clone(found)
	for i := range found {
		found[i].Name = part + "/" + found[i].Name
	}
	return found
}
