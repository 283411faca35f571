// Package stored holds traces that take too long to find while a user waits. `make generate`
// writes them; see grader/internal/analysis/stored/generate.
package stored

import (
	"bytes"
	"embed"
	"errors"
	"fmt"
	"io/fs"

	"github.com/rogpeppe/go-internal/txtar"

	"isrgrade/cases"
	"isrgrade/reference"
)

//go:embed traces
var files embed.FS

// Pool names a stored set of traces that were chosen to tell similar mistakes apart. In the pool's file,
// empty lines separate the traces.
type Pool string

const (
	// Long holds a few long traces. A program is run on all of them before any of its mistakes is reported as
	// "certain".
	Long Pool = "long"
	// Rare holds short traces that distinguish the hypotheses that Long does not.
	Rare Pool = "rare"
	// Wide holds traces with the longest input and output lines that a track's handout allows. Unlike the other pools, it
	// is not generated.
	Wide Pool = "wide"
)

// File returns the path of a track's pool, relative to this package.
func (p Pool) File(track *cases.Track) string { return fmt.Sprintf("traces/%s-%s.traces", track.ID, p) }

// Traces returns the traces of a track's pool, adapted so that they depend on nothing that the track's input
// and output format leaves unspecified (track.Open). It returns nil if the track has no such pool.
func (p Pool) Traces(track *cases.Track) ([]*cases.Trace, error) {
	text, err := read(p.File(track))
	if len(text) == 0 {
		return nil, err
	}
	var traces []*cases.Trace
	for i, traceText := range bytes.Split(text, []byte("\n\n")) {
		trace, err := track.Parse(fmt.Sprintf("%s, trace %d", p.File(track), i+1), traceText)
		if err != nil {
			return nil, fmt.Errorf("read the stored traces: %w", err)
		}
		if trace = track.Open.Adapt(trace); trace != nil {
			traces = append(traces, trace)
		}
	}
	return traces, nil
}

// ShortestFile returns the path, relative to this package, of the txtar archive that holds the shortest
// trace for each mistake of a track. Each file in the archive is named after its mistake, as `isrgrade
// mistakes` prints the name.
func ShortestFile(track *cases.Track) string { return "traces/" + track.ID + "-shortest.txtar" }

// Shortest returns the stored shortest trace that exposes a mistake, or nil.
func Shortest(track *cases.Track, mutation reference.Mutation) (*cases.Trace, error) {
	text, err := read(ShortestFile(track))
	name := reference.NameOf(track.Metadata(mutation.Entry).ID, mutation.Variant)
	for _, file := range txtar.Parse(text).Files {
		if file.Name == name {
			return track.Parse(name, file.Data)
		}
	}
	return nil, err
}

func read(name string) ([]byte, error) {
	text, err := files.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return text, err
}
