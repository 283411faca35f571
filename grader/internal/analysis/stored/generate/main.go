// Generate searches for the traces and walks that the repository stores. Run it in the repository's
// root, one part at a time: later parts read the embedded results of earlier ones.
//
//	go run ./grader/internal/analysis/stored/generate [-track ID] shortest|long|rare|walks
package main

import (
	"bytes"
	"context"
	"flag"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/txtar"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/kafka"
	"isrgrade/cases/tracks"
	"isrgrade/grader/internal/analysis/stored"
	"isrgrade/reference"
)

const storedFolder = "grader/internal/analysis/stored"

func main() {
	track := flag.String("track", "", "only this exercise")
	flag.Parse()
	generate, known := map[string]func(context.Context, *gen.Exercise) error{
		"shortest": writeShortest, "long": writeLongPool, "rare": writeRarePool, "walks": writeWalks,
	}[flag.Arg(0)]
	if _, found := tracks.Find(*track); !known || *track != "" && !found {
		log.Fatal("usage: generate [-track ID] shortest|long|rare|walks")
	}
	for _, exercise := range tracks.Exercises() {
		if *track != "" && *track != exercise.ID {
			continue
		}
		log.Printf("%s of %s", flag.Arg(0), exercise.ID)
		if err := generate(context.Background(), &exercise); err != nil {
			log.Fatal(err)
		}
	}
}

// writeShortest searches for a shortest trace for each variant of each mistake.
func writeShortest(ctx context.Context, exercise *gen.Exercise) error {
	var archive txtar.Archive
	for entry, metadata := range exercise.Catalogue {
		for variant := range exercise.Variants[entry] {
			found, err := gen.Shortest(ctx, exercise, reference.Mutation{Entry: entry, Variant: variant})
			if err != nil {
				return err
			}
			if found.Exists() {
				archive.Files = append(archive.Files, txtar.File{Name: reference.NameOf(metadata.ID, variant), Data: []byte(found.Trace.String())})
			}
		}
	}
	slices.SortFunc(archive.Files, func(a, b txtar.File) int {
		return slices.Compare(strings.Split(a.Name, "/"), strings.Split(b.Name, "/"))
	})
	return os.WriteFile(filepath.Join(storedFolder, stored.ShortestFile(&exercise.Track)), txtar.Format(&archive), 0o644)
}

// writeWalks searches for the walks of the exam, which are command sequences through a bounded model's state
// graph. Only the kafka track stores any.
func writeWalks(ctx context.Context, exercise *gen.Exercise) error {
	if exercise.ID != "kafka" {
		return nil
	}
	text, err := kafka.SearchWalks(ctx)
	if err != nil {
		return err
	}
	return os.WriteFile("cases/kafka/exam_walks.txt", []byte(text), 0o644)
}

func writePool(exercise *gen.Exercise, pool stored.Pool, traces []*cases.Trace) error {
	texts := make([][]byte, len(traces))
	for i, trace := range traces {
		texts[i] = trace.Input()
	}
	return os.WriteFile(filepath.Join(storedFolder, pool.File(&exercise.Track)), bytes.Join(texts, []byte("\n")), 0o644)
}
