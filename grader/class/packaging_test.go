package class

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"pgregory.net/rapid"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
)

// project is a student's files: content by slash-separated name.
type project = map[string]string

func mergeFiles(projects ...project) project {
	all := project{}
	for _, one := range projects {
		maps.Copy(all, one)
	}
	return all
}

// packaging is one way to hand in a project.
type packaging struct {
	layout, format, wrapper string
	order                   []string // of the files in an archive, or of the uploads
	hours                   []int    // the age of each file
	mode                    fs.FileMode
}

func drawPackaging(r *rapid.T, files project) packaging {
	return packaging{
		layout:  rapid.SampledFrom(slices.Sorted(maps.Keys(places()))).Draw(r, "layout"),
		format:  rapid.SampledFrom([]string{"", "", ".zip", ".tar", ".tar.gz", ".7z"}).Draw(r, "format"),
		wrapper: rapid.SampledFrom([]string{"", "hw/", "my lab/v2/"}).Draw(r, "wrapper"),
		order:   rapid.Permutation(slices.Sorted(maps.Keys(files))).Draw(r, "order"),
		hours:   rapid.SliceOfN(rapid.IntRange(-48, 48), len(files), len(files)).Draw(r, "ages"),
		mode:    rapid.SampledFrom([]fs.FileMode{0o644, 0o755}).Draw(r, "mode"),
	}
}

// plainFolder is the packaging that all others are compared with.
func plainFolder(files project) packaging {
	return packaging{layout: "plain", order: slices.Sorted(maps.Keys(files)), hours: make([]int, len(files)), mode: 0o755}
}

func (p packaging) time(i int) time.Time {
	return time.Date(2026, 3, 1, p.hours[i], 0, 0, 0, time.UTC)
}

// handIn writes the files into the class as those of the student 101.
func (p packaging) handIn(s *classroom, files project) {
	place := places()[p.layout]
	write := func(name, text string, mode fs.FileMode, at time.Time) {
		s.write(name, text)
		if err := errors.Join(os.Chmod(filepath.Join(s.dir, name), mode), os.Chtimes(filepath.Join(s.dir, name), at, at)); err != nil {
			s.t.Fatal(err)
		}
	}
	if p.layout == "Canvas" || p.layout == "Blackboard" { // these take no folders
		if p.format == "" && slices.ContainsFunc(p.order, func(name string) bool { return path.Dir(name) != "." || name[0] == '.' }) {
			p.format = ".zip"
		}
		p.wrapper = ""
	}
	var items []packed
	for i, name := range p.order {
		if items = append(items, packed{p.wrapper + name, p.mode, files[name]}); p.format == "" {
			write(place(101, 1, i, p.wrapper+name), files[name], p.mode, p.time(i))
		}
	}
	if p.format != "" {
		write(place(101, 1, 0, "code"+p.format), string(p.pack(s.t, items)), 0o644, p.time(0))
	}
}

func (p packaging) pack(t testing.TB, items []packed) []byte {
	switch p.format {
	case ".zip":
		return zipOf(t, items...)
	case ".7z":
		return sevenZipOf(items)
	}
	var plain, compressed bytes.Buffer
	w, z := tar.NewWriter(&plain), gzip.NewWriter(&compressed)
	var err error
	for i, one := range items {
		err = errors.Join(err, w.WriteHeader(&tar.Header{Name: one.name, Mode: int64(one.mode), Size: int64(len(one.text)), ModTime: p.time(i), Format: tar.FormatGNU}))
		_, _ = w.Write([]byte(one.text)) // Close reports the error
	}
	err = errors.Join(err, w.Close())
	_, _ = z.Write(plain.Bytes())
	if err := errors.Join(err, z.Close()); err != nil {
		t.Fatal(err)
	}
	if p.format == ".tar" {
		return plain.Bytes()
	}
	return compressed.Bytes()
}

// sevenZipOf stores each file uncompressed in a block of its own, as 7zFormat.txt describes.
func sevenZipOf(items []packed) []byte {
	number := func(n int) string { return string(binary.LittleEndian.AppendUint64([]byte{0xff}, uint64(n))) }
	var data, sizes string
	var names []byte
	empty, blocks := make([]byte, (len(items)+7)/8), 0
	for i, one := range items {
		for _, unit := range utf16.Encode([]rune(one.name + "\x00")) {
			names = binary.LittleEndian.AppendUint16(names, unit)
		}
		if one.text == "" {
			empty[i/8] |= 0x80 >> (i % 8)
			continue
		}
		data, sizes, blocks = data+one.text, sizes+number(len(one.text)), blocks+1
	}
	header := "\x01\x04\x06\x00" + number(blocks) + "\x09" + sizes + "\x00" +
		"\x07\x0b" + number(blocks) + "\x00" + strings.Repeat("\x01\x01\x00", blocks) + "\x0c" + sizes + "\x00\x08\x00\x00" +
		"\x05" + number(len(items))
	if allFiles := strings.Repeat("\xff", (len(items)-blocks+7)/8); allFiles != "" {
		header += "\x0e" + number(len(empty)) + string(empty) + "\x0f" + number(len(allFiles)) + allFiles
	}
	header += "\x11" + number(len(names)+1) + "\x00" + string(names) + "\x00\x00"
	start := binary.LittleEndian.AppendUint64(nil, uint64(len(data)))
	start = binary.LittleEndian.AppendUint64(start, uint64(len(header)))
	start = binary.LittleEndian.AppendUint32(start, crc32.ChecksumIEEE([]byte(header)))
	out := binary.LittleEndian.AppendUint32([]byte("7z\xbc\xaf\x27\x1c\x00\x04"), crc32.ChecksumIEEE(start))
	return append(append(out, start...), data+header...)
}

// gradeAs grades the files in an empty class, and returns their result.
func gradeAs(s *classroom, files project, p packaging) assessment.Assessment {
	s.t.Helper()
	p.handIn(s, files)
	s.write(places()[p.layout](102, 1, 0, "report.pdf"), "%PDF") // some layouts need two students
	switch p.layout {
	case "Gradescope":
		s.write("submission_metadata.yml", "submission_101: {}\nsubmission_102: {}\n")
	case "GitHub":
		s.write("hw-101/.git/HEAD", "")
		s.write("hw-102/.git/HEAD", "")
	}
	s.run()
	for id, result := range s.results() {
		if strings.HasSuffix(id, "101") {
			return result
		}
	}
	s.t.Fatalf("no result for %+v", p)
	return assessment.Assessment{}
}

// toyClass returns an empty class with a hidden case, whose programs are simulated.
func toyClass(t testing.TB) *classroom {
	s := newClassroomWith(t, &isrExercise().Track, hiddenSuite(), nil)
	s.plan.Grading.Options.ExperimentRuns = 1
	open := s.plan.Open
	s.plan.Open = func(ctx context.Context) (runner.Runner, error) {
		inner, err := open(ctx)
		return starterRunner{inner}, err
	}
	return s
}

// forSeeds checks a property on count examples, which [tier.Seed] chooses.
func forSeeds[V any](t *testing.T, count int, draw func(*rapid.T) V, check func(*testing.T, V)) {
	for round := range count {
		seed := int(tier.SeedFrom(round))
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			check(t, rapid.Custom(draw).Example(seed))
		})
	}
}

// drawToyProject draws up to three programs. The spy and the right one tie on the visible cases.
func drawToyProject(r *rapid.T) project {
	files := project{"README.md": "notes"}
	names := rapid.SampledFrom([]string{"leader.sh", "draft.sh", "final.sh", "v2.sh", "old.sh.txt", "run"})
	for _, name := range rapid.SliceOfNDistinct(names, 1, 3, rapid.ID).Draw(r, "names") {
		files[name] = rapid.SampledFrom([]string{scriptWith(), script(spyDirective), scriptWith("never-shrinks"), script(crashDirective)}).Draw(r, "program")
	}
	return files
}

func checkPackaging(t *testing.T, seeds int, class func(testing.TB) *classroom, draw func(*rapid.T) project) {
	type example struct {
		files project
		as    packaging
	}
	forSeeds(t, seeds, func(r *rapid.T) example {
		files := draw(r)
		return example{files, drawPackaging(r, files)}
	}, func(t *testing.T, e example) {
		want, got := gradeAs(class(t), e.files, plainFolder(e.files)), gradeAs(class(t), e.files, e.as)
		if got.Score() != want.Score() || got.Verdict != want.Verdict || got.Verdict == result.JudgeError {
			t.Errorf("as a folder, %s gets %s (%s); as %+v, %s gets %s (%s) %v %s",
				want.GradedFile, want.Score(), want.Verdict, e.as, got.GradedFile, got.Score(), got.Verdict, got.Build, got.Error)
		}
	})
}

func TestSampledPackagingChangesNoScore(t *testing.T) {
	t.Parallel()
	checkPackaging(t, tier.Rounds(t, 3, 60), toyClass, drawToyProject)
}

// drawPlace draws a name for a program, of the kinds that suggest a test, a backup or build output.
func drawPlace(r *rapid.T) string {
	folder := rapid.SampledFrom([]string{"", "test/", "tests/unit/", "old/", "build/", "dist/", "out/", "src/"}).Draw(r, "folder")
	names := []string{"main.sh", "test2.sh", "leader_old.sh", "leader (1).sh", "leader.sh.bak", "leader.sh~", "leader.sh.txt", "solve"}
	return folder + rapid.SampledFrom(names).Draw(r, "name")
}

func checkRightProgram(t *testing.T, seeds int) {
	forSeeds(t, seeds, func(r *rapid.T) cluttered {
		files := project{}
		others := rapid.SampledFrom([]string{scriptWith("never-shrinks"), script(crashDirective), script(starterDirective)})
		files["leader.sh"] = others.Draw(r, "program")
		for range rapid.IntRange(0, 3).Draw(r, "others") {
			files[drawPlace(r)] = others.Draw(r, "other")
		}
		files[drawPlace(r)] = scriptWith()
		return cluttered{files: files, as: drawPackaging(r, files)}
	}, func(t *testing.T, e cluttered) {
		if got := gradeAs(toyClass(t), e.files, e.as); got.Verdict != result.Accepted || got.Score() != got.MaxScore {
			t.Errorf("as %+v, %s gets %s (%s) among %q", e.as, got.GradedFile, got.Score(), got.Verdict, e.files)
		}
	})
}

func TestSampledARightProgramAnywhereGetsFullPoints(t *testing.T) {
	checkRightProgram(t, tier.Rounds(t, 4, 90))
}
