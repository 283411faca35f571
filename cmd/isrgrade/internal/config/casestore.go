package config

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/vary"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/store/folder"
)

// CaseStore lets repeated runs of the batch command grade with the same cases. It reads the cases that
// an earlier run saved in the output folder, and collects those that this run should save. A nil
// *CaseStore saves nothing and always loads or generates the cases anew.
type CaseStore struct {
	Out   string           // the output folder
	Sets  []folder.CaseSet // the cases that this run should save in the output folder
	Notes []string         // remarks to show to the user
	// OnlyStored is set to get the cases of the last run, even if their folder has changed since. Cases that the output
	// folder lacks are then an error.
	OnlyStored bool
}

var errNotStored = errors.New("the output folder has not stored these cases")

// builtInOrigin describes the origin of the built-in cases; see [storageKey].
const builtInOrigin = "built-in"

// loadOrCreate returns the cases that an earlier run saved for origin, a description of where they came
// from. If there are none, it calls create and records the new cases for saving.
func (s *CaseStore) loadOrCreate(track *cases.Track, origin string, create func() ([]cases.Case, error)) ([]cases.Case, error) {
	if s == nil {
		return create()
	}
	origin = storageKey(track, origin)
	found, err := folder.Folder(s.Out).Cases(origin, track)
	if err != nil || found != nil {
		return found, usage.Wrap(err)
	}
	if s.OnlyStored {
		return nil, errNotStored
	}
	found, err = create()
	s.Sets = append(s.Sets, folder.CaseSet{Origin: origin, Cases: found})
	return found, err
}

// generate returns the cases generated from a seed, using the saved copy if there is one. The argument
// part is RandomPart or HiddenPart.
func (s *CaseStore) generate(
	ctx context.Context, exercise *gen.Exercise, part string, options gen.Options,
) ([]cases.Case, error) {
	options.RandomOnly = true
	origin := fmt.Sprintf("%s seed %d count %d", part, options.Seed, options.Count)
	return s.loadOrCreate(&exercise.Track, origin, func() ([]cases.Case, error) {
		suite, err := gen.Suite(ctx, exercise, options)
		if err != nil {
			return nil, usage.Errorf("generate the %s cases: %w", part, err)
		}
		return withPrefix(part, suite.Cases), nil
	})
}

// vary returns a hidden variation of each of the originals. It reuses the variations that an earlier run saved, provided
// that they were made from the same seed and from originals with the same names and inputs.
func (s *CaseStore) vary(ctx context.Context, track *cases.Track, originals []cases.Case, seed uint64) ([]cases.Case, error) {
	variations, err := s.loadOrCreate(track, fmt.Sprintf("variations seed %d of %s", seed, digestOfCases(originals)), func() ([]cases.Case, error) {
		return vary.Cases(ctx, track, originals, seed)
	})
	hidden := withPrefix(HiddenPart, variations)
	for i, c := range variations {
		hidden[i].VariationOf = c.Name
	}
	return hidden, err
}

// load returns the cases in dir, or the built-in ones if dir is empty. A folder is read on every run,
// since the instructor may have corrected a case. Its saved copy is used only if the folder no longer
// exists.
func (s *CaseStore) load(track *cases.Track, dir string) ([]cases.Case, error) {
	if s == nil {
		return LoadCases(track, dir)
	}
	if dir == "" {
		return s.loadOrCreate(track, builtInOrigin, track.BuiltIn)
	}
	origin := fmt.Sprintf("folder %q", Absolute(dir))
	if s.OnlyStored {
		return s.loadOrCreate(track, origin, nil)
	}
	origin = storageKey(track, origin)
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		if found, err := folder.Folder(s.Out).Cases(origin, track); err != nil || found != nil {
			s.Notes = append(s.Notes, fmt.Sprintf("%s is gone; the copy of its cases in %s is used", dir, s.Out))
			return found, usage.Wrap(err)
		}
	}
	found, err := LoadCases(track, dir)
	s.Sets = append(s.Sets, folder.CaseSet{Origin: origin, Cases: found})
	return found, err
}

// ChangedCases returns a folder of cases that no longer has the cases that an output folder has stored for it, or "".
// The settings now are those that the output folder has stored, but may follow a move of the assignment's folder.
func ChangedCases(out string, stored, now Config) string {
	exercise, err := stored.Exercise()
	if err != nil { // The dialect file is gone, so no case can be read.
		return ""
	}
	store := &CaseStore{Out: out, OnlyStored: true}
	for key, path := range stored.CaseFolders() {
		folder := *now.Field(key).(*string)
		before, storedErr := store.load(&exercise.Track, *path)
		present, err := LoadCases(&exercise.Track, folder)
		if storedErr == nil && err == nil && digestOfCases(before) != digestOfCases(present) {
			return folder
		}
	}
	return ""
}

// storageKey appends the track and its dialect to origin, the description of where some cases came from.
// The result is the key under which the cases are saved, so a change of its format would make saved
// cases unreachable.
func storageKey(track *cases.Track, origin string) string {
	file := ""
	if track.Dialect != nil {
		file = string(track.Dialect.File()) // the text of the file that describes the format
	}
	return fmt.Sprintf("%s, track %s, dialect %q %q", origin, track.ID, track.DialectName(), file)
}

// digestOfCases hashes the names and inputs of cases.
func digestOfCases(all []cases.Case) string {
	hash := sha256.New()
	for _, c := range all {
		fmt.Fprintf(hash, "%q %q\n", c.Name, c.Trace.Input())
	}
	return fmt.Sprintf("%x", hash.Sum(nil))
}
