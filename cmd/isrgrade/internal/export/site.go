package export

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"html/template"
	"io"
	"os/exec"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/play"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/docs"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/report"
	"isrgrade/grader/report/site"
	"isrgrade/internal/playground"
	"isrgrade/reference"
)

// siteSeeds is how many generated suites the site's quiz has for each track.
const siteSeeds = 3

// Site returns the files of the web site. Progress messages go to the writer notes.
func Site(ctx context.Context, notes io.Writer) ([]File, error) {
	program, err := playgroundProgram(ctx, notes)
	if err != nil {
		return nil, err
	}
	var all []site.Track
	for _, exercise := range tracks.Exercises() {
		fmt.Fprintf(notes, "track %s: the quiz, and the shortest traces of %d mistakes\n",
			exercise.ID, len(exercise.Names()))
		track, err := siteTrack(ctx, &exercise)
		if err != nil {
			return nil, fmt.Errorf("make the pages of track %s: %w", exercise.ID, err)
		}
		all = append(all, track)
	}
	pages, err := site.Files(all, report.Style(), program)
	if err != nil {
		return nil, err
	}
	var files []File
	for _, file := range pages {
		files = append(files, plainFile(file.Name, file.Text))
	}
	return files, nil
}

// playgroundProgram returns the WebAssembly that runs traces in the browser.
func playgroundProgram(ctx context.Context, notes io.Writer) ([]byte, error) {
	if _, err := exec.LookPath("go"); err == nil && !playground.Prebuilt {
		fmt.Fprintln(notes, "building the playground with Go; the first time takes about a minute")
	}
	program, err := playground.Program(ctx)
	if errors.Is(err, playground.ErrNoGo) {
		return nil, usage.Wrap(err)
	}
	return program, err
}

func siteTrack(ctx context.Context, exercise *gen.Exercise) (site.Track, error) {
	handout, err := docs.Handout(exercise.ID)
	if err != nil {
		return site.Track{}, err
	}
	track := site.Track{Track: &exercise.Track, Handout: handout}
	for seed := uint64(1); seed <= siteSeeds; seed++ {
		traces, err := play.QuizTraces(ctx, exercise, seed)
		if err != nil {
			return site.Track{}, err
		}
		track.Suites = append(track.Suites, traces)
	}
	for _, mistake := range exercise.Names() {
		example, err := siteExample(ctx, exercise, reference.Mutation{Entry: exercise.EntryOf(mistake.ID)})
		if err != nil {
			return site.Track{}, err
		}
		track.Shortest = append(track.Shortest, example)
	}
	return track, nil
}

// siteExample returns a mistake's shortest trace, or nil if there is none.
func siteExample(ctx context.Context, exercise *gen.Exercise, mutation reference.Mutation) (*site.Example, error) {
	trace, err := mistakesearch.ShortestTrace(ctx, exercise, mutation)
	if err != nil || trace == nil {
		return nil, err
	}
	trace = mistakesearch.WithDistinctNumbers(exercise, mutation, trace)
	right, wrong, line := firstDifference(trace, exercise.NewSimulator(mutation))
	var picture bytes.Buffer
	if err := report.WritePicture(&picture, trace, line, right, wrong); err != nil {
		return nil, err
	}
	return &site.Example{Trace: trace, Right: right, Wrong: wrong, Picture: template.HTML(picture.String())}, nil
}

// firstDifference runs the trace on mutant, a simulation of a wrong program, and finds the first output
// line that differs from the expected output. It returns the expected line, the wrong line, and the
// 1-based line number. A line is "" if that output has already ended.
func firstDifference(trace *cases.Trace, mutant reference.Simulator) (right, wrong string, line int) {
	expected, actual := slices.Concat(trace.Expected()...), slices.Concat(trace.RepliesOf(mutant)...)
	for i := range max(len(expected), len(actual)) {
		right, wrong = lineAt(expected, i), lineAt(actual, i)
		if right != wrong {
			return right, wrong, i + 1
		}
	}
	return "", "", 0
}

func lineAt(lines []string, i int) string {
	if i < len(lines) {
		return lines[i]
	}
	return ""
}
