package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/txtar"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/pythonpath"
)

// benchmarkClasses grades a class in Python, one in Java, one in mid-work and one of the set modern, with the settings
// of `isrgrade init`, and prints the times. If o.base is set, it grades the same classes with that build too, and
// requires the same scores.
// The classes stay in out/, for profiling.
func benchmarkClasses(o options) error {
	temp, err := os.MkdirTemp("", "isrgrade-audit")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	if err := pythonpath.Prefer(filepath.Join(temp, "python")); err != nil {
		return err
	}
	kinds := []string{"py", "java", "midwork", "modern"}
	if o.set != "" {
		kinds = []string{o.set}
	}
	for _, kind := range kinds {
		dir := filepath.Join("out", ".class."+kind)
		if err := writeClass(dir, kind, o); err != nil {
			return err
		}
		cpu, scores, err := gradeClass(o.binary, dir)
		if err != nil {
			return err
		}
		if o.base == "" {
			continue
		}
		baseCPU, baseScores, err := gradeClass(o.base, dir)
		if err != nil {
			return err
		}
		if !maps.Equal(scores, baseScores) {
			return fmt.Errorf("the scores differ:\n%v\n%v", scores, baseScores)
		}
		printRow("  CPU time relative to the base, with the same scores", fmt.Sprintf("%.2f", cpu.Seconds()/baseCPU.Seconds()))
	}
	return nil
}

// examplePrograms returns the right and the wrong programs for isr that have a file with the given extension.
func examplePrograms(extension string) (right, wrong []sources, err error) {
	all, err := loadPrograms("early", "far", "midwork", "heldout", "languages", "narrow", "tracks", "tuning")
	if err != nil {
		return nil, nil, err
	}
	byVerdict := map[bool][]sources{}
	for _, p := range all {
		if p.track == "isr" && p.dialect == "handout" && path.Ext(slices.Min(slices.Collect(maps.Keys(p.files)))) == extension {
			byVerdict[p.isCorrect()] = append(byVerdict[p.isCorrect()], p.files)
		}
	}
	for folder, isRight := range map[string]bool{"accepted": true, "wrong_answer": false} {
		files, _ := filepath.Glob("submissions/isr/" + folder + "/*" + extension) // the pattern is valid
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				return nil, nil, err
			}
			byVerdict[isRight] = append(byVerdict[isRight], sources{filepath.Base(file): string(text)})
		}
	}
	return byVerdict[true], byVerdict[false], nil
}

// programsOfClass returns the programs of the class with the given name, which is a set or a file's extension.
func programsOfClass(kind string) (right, wrong []sources, err error) {
	switch kind {
	case "midwork":
		return midworkPrograms()
	case "modern":
		all, err := loadPrograms(kind)
		byVerdict := map[bool][]sources{}
		for _, p := range all {
			byVerdict[p.isCorrect()] = append(byVerdict[p.isCorrect()], p.files)
		}
		return byVerdict[true], byVerdict[false], err
	}
	return examplePrograms("." + kind)
}

// midworkPrograms returns the set midwork, and as many right programs in the same languages.
func midworkPrograms() (right, wrong []sources, err error) {
	all, err := loadPrograms("midwork")
	for _, p := range slices.DeleteFunc(all, program.isCorrect) {
		accepted, _, err := examplePrograms(path.Ext(slices.Min(slices.Collect(maps.Keys(p.files)))))
		if err != nil {
			return nil, nil, err
		}
		right = append(right, accepted[len(right)%len(accepted)])
		wrong = append(wrong, p.files)
	}
	return right, wrong, err
}

// writeClass writes a class in which every second program is wrong. No program is repeated before all have been used.
func writeClass(dir, kind string, o options) error {
	size := cmp.Or(o.sample, 200)
	right, wrong, err := programsOfClass(kind)
	if err = cmp.Or(err, os.RemoveAll(dir)); err != nil {
		return err
	}
	if right == nil || wrong == nil {
		return fmt.Errorf("there is no class %q; give py, java, midwork or modern", kind)
	}
	fmt.Printf("%d submissions from %d right and %d wrong programs in %s\n", size, len(right), len(wrong), kind)
	rand.New(rand.NewPCG(o.seed, 0)).Shuffle(len(wrong), reflect.Swapper(wrong))
	settings := fmt.Appendf(nil, "suites: {edition: %d, hidden: {seed: 7, vary: true}}\n", o.edition)
	files := []txtar.File{{Name: "grading.yaml", Data: settings}}
	for i := range size {
		programs := [][]sources{right, wrong}[i%2]
		for name, text := range programs[i/2%len(programs)] {
			// The empty lines make the files differ, because batch grades identical submissions once.
			files = append(files, txtar.File{Name: fmt.Sprintf("class/student%d/%s", i, name), Data: []byte(text + strings.Repeat("\n", i))})
		}
	}
	return txtar.Write(&txtar.Archive{Files: files}, dir)
}

// gradeClass runs batch into a new output folder, and returns its CPU time and the score of each student.
func gradeClass(binary, dir string) (time.Duration, map[string]result.Points, error) {
	out, err := os.MkdirTemp(dir, "graded")
	if err != nil {
		return 0, nil, err
	}
	start := time.Now()
	batch := exec.Command(binary, "batch", "--config", filepath.Join(dir, "grading.yaml"), filepath.Join(dir, "class"), "-o", out)
	if text, err := batch.CombinedOutput(); batch.ProcessState.ExitCode() != 1 { // 1 says that some programs are wrong
		return 0, nil, fmt.Errorf("%s: %v\n%s", binary, err, text)
	}
	cpu := batch.ProcessState.UserTime() + batch.ProcessState.SystemTime()
	printRow("  "+binary, fmt.Sprintf("%.0f s, and %.0f s of CPU time", time.Since(start).Seconds(), cpu.Seconds()))
	var class struct{ Results []assessment.Assessment }
	text, err := os.ReadFile(filepath.Join(out, "results.json"))
	err = cmp.Or(err, json.Unmarshal(text, &class))
	scores := map[string]result.Points{}
	for _, r := range class.Results {
		scores[r.ID] = r.Score()
	}
	return cpu, scores, err
}
