package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// sampleProgram is a real program, with the files that a student might leave beside it.
type sampleProgram struct {
	name, source   string
	starter        string
	other          string // a version that is wrong if source is right, and right otherwise
	backup         string // a worse version, since batch grades the best program
	binary, object string // built from other; empty for Python
}

// submittedFile is one file of a generated submission.
type submittedFile struct {
	name, text string
	executable bool
	zeros      int64 // the number of zero bytes after text
	modified   time.Time
}

// clutter is a kind of file that a program does not use.
type clutter struct {
	name string
	// phrase names the correction in docs/upgrading.md. It is empty if no score may have changed.
	phrase string
	files  func(p *sampleProgram, random *rand.Rand) []submittedFile
}

func oneOf[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

func clutterKinds() []clutter {
	const venv = "home = /usr/bin\n"
	return []clutter{
		{"old build", "binaries", oldBuild},
		{"starter", "", func(p *sampleProgram, random *rand.Rand) []submittedFile {
			return []submittedFile{{name: oneOf(random, "starter", "main", "a") + path.Ext(p.name), text: p.starter}}
		}},
		{"venv", "a virtual environment", func(*sampleProgram, *rand.Rand) []submittedFile {
			return []submittedFile{{name: "pyvenv.cfg", text: venv}, {name: "lib/python3.12/site-packages/six.py", text: "PY3 = True\n"}, {name: "bin/activate", text: "export VIRTUAL_ENV\n"}}
		}},
		{"backup", "backups", func(p *sampleProgram, random *rand.Rand) []submittedFile {
			return []submittedFile{{name: oneOf(random, "old", "leader", "leader_v1") + path.Ext(p.name) + ".txt", text: p.backup}}
		}},
		{"empty file", "", func(_ *sampleProgram, random *rand.Rand) []submittedFile {
			return []submittedFile{{name: oneOf(random, "x.rb", "x.kt", "util.c", "__init__.py", "run.sh", "notes.txt")}}
		}},
		{"odd name", "an odd file name", func(_ *sampleProgram, random *rand.Rand) []submittedFile {
			return []submittedFile{{name: oneOf(random, "1:2 notes.txt", "c:notes", "-rf", "résumé (1).txt", `a\b.txt`, "..notes"), text: "notes\n"}}
		}},
		{"tool folder", "a large tool folder", func(_ *sampleProgram, random *rand.Rand) []submittedFile {
			large := submittedFile{name: oneOf(random, ".venv/lib/big.so", "node_modules/big/big.node", ".git/objects/pack/big.pack"), zeros: 450 << 20}
			return []submittedFile{{name: ".venv/pyvenv.cfg", text: venv}, large}
		}},
	}
}

func oldBuild(p *sampleProgram, random *rand.Rand) []submittedFile {
	if p.binary == "" {
		return []submittedFile{{name: "__pycache__/leader.cpython-312.pyc", text: "\xcb\r\r\n\x00"}}
	}
	binary := submittedFile{name: "leader", text: p.binary, executable: true}
	direct := submittedFile{name: "Makefile", text: "leader: leader.c\n\tcc -o leader leader.c\n"}
	linked := submittedFile{name: "Makefile", text: "leader: leader.o\n\tcc -o leader leader.o\nleader.o: leader.c\n\tcc -c leader.c\n"}
	return oneOf(random, []submittedFile{binary}, []submittedFile{binary, direct}, []submittedFile{{name: "leader.o", text: p.object}, linked})
}

// classLayout is the way in which a platform names the files of its download.
type classLayout struct {
	name, phrase string
	// prefix begins the path of each of a student's files. It is a format for the student's number.
	prefix string
	// note is the format of a file that the platform adds for each student, if any.
	note string
}

func classLayouts() []classLayout {
	return []classLayout{
		{name: "plain", prefix: "s%d/"},
		{name: "canvas", prefix: "roosina_%d_9001_"},
		{name: "moodle", prefix: "Ina Roos_%d_assignsubmission_file/"},
		{name: "blackboard", prefix: "Lab_s%d_attempt_2026-03-01-10-00-00_", note: "Lab_s%d_attempt_2026-03-01-10-00-00.txt"},
		{name: "sakai", prefix: "Roos, Ina(s%d)/Submission attachment(s)/", note: "Roos, Ina(s%d)/timestamp.txt"},
		{name: "sakai-flat", phrase: "download without folders", prefix: "Roos, Ina(s%d)_Submission attachment(s)_"},
		{name: "sections", phrase: "one download for each section", prefix: "SECTION/Ina Roos_%d_assignsubmission_file/"},
	}
}

// generatedStudent describes a submission. Its seed decides the packaging and the details of the clutter.
type generatedStudent struct {
	program *sampleProgram
	clutter []int // indexes into clutterKinds
	seed    uint64
}

// files returns the student's files in a random order. Each file's name, time and place in the order are
// independent of the other clutter, so that removing one kind changes nothing else.
func (s generatedStudent) files() []submittedFile {
	var all []submittedFile
	order := map[string]int{}
	add := func(random *rand.Rand, files ...submittedFile) {
		for _, file := range files {
			file.modified = time.Date(2026, 1, 1+random.IntN(50), 0, random.IntN(1440), 0, 0, time.UTC)
			order[file.name] = random.IntN(1000)
			all = append(all, file)
		}
	}
	add(rand.New(rand.NewPCG(s.seed, 1)), submittedFile{name: s.program.name, text: s.program.source})
	for _, kind := range s.clutter {
		random := rand.New(rand.NewPCG(s.seed, uint64(2+kind)))
		add(random, clutterKinds()[kind].files(s.program, random)...)
	}
	slices.SortStableFunc(all, func(a, b submittedFile) int { return order[a.name] - order[b.name] })
	return all
}

// packaging returns the archive's name, or "" for loose files, and the folder that holds the program.
func (s generatedStudent) packaging(layout classLayout) (archive, folder string) {
	random := rand.New(rand.NewPCG(s.seed, 0))
	archives := []string{"lab.zip", "lab.tar.gz"}
	if strings.HasSuffix(layout.prefix, "/") { // the other platforms take no folders
		archives = append(archives, "")
	}
	return oneOf(random, archives...), oneOf(random, "", "lab/", "my work/lab 3/")
}

func (s generatedStudent) describe(layout classLayout) string {
	archive, folder := s.packaging(layout)
	var names []string
	for _, file := range s.files() {
		names = append(names, folder+file.name)
	}
	return fmt.Sprintf("%q in the archive %q", names, archive)
}

// firstNumber is the number by which a platform knows the first student.
const firstNumber = 5000

func writeGeneratedClass(t *testing.T, layout classLayout, students []generatedStudent) string {
	t.Helper()
	dir := t.TempDir()
	for i, student := range students {
		prefix := strings.Replace(fmt.Sprintf(layout.prefix, firstNumber+i), "SECTION", []string{"tue", "fri"}[i%2], 1)
		archive, folder := student.packaging(layout)
		files := student.files()
		for k := range files {
			files[k].name = folder + files[k].name
		}
		if archive != "" {
			files = []submittedFile{{name: archive, text: packFiles(t, archive, files)}}
		}
		for _, file := range files {
			writeSubmittedFile(t, filepath.Join(dir, prefix+file.name), file)
		}
		if layout.note != "" {
			writeSubmittedFile(t, filepath.Join(dir, fmt.Sprintf(layout.note, firstNumber+i)), submittedFile{text: "20260301100000000\n"})
		}
	}
	return dir
}

func (f submittedFile) mode() os.FileMode {
	if f.executable {
		return 0o755
	}
	return 0o644
}

func (f submittedFile) size() int64 { return int64(len(f.text)) + f.zeros }

func (f submittedFile) writeTo(w io.Writer) error {
	_, err := io.WriteString(w, f.text)
	block := make([]byte, min(f.zeros, 1<<20))
	for left := f.zeros; left > 0 && err == nil; left -= int64(len(block)) {
		_, err = w.Write(block[:min(left, int64(len(block)))])
	}
	return err
}

func writeSubmittedFile(t *testing.T, name string, file submittedFile) {
	t.Helper()
	err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(file.text), file.mode()),
		os.Truncate(name, file.size()), os.Chtimes(name, file.modified, file.modified))
	if err != nil {
		t.Fatal(err)
	}
}

func packFiles(t *testing.T, archive string, files []submittedFile) string {
	t.Helper()
	pack := packTarGz
	if path.Ext(archive) == ".zip" {
		pack = packZip
	}
	var packed bytes.Buffer
	if err := pack(&packed, files); err != nil {
		t.Fatal(err)
	}
	return packed.String()
}

func packZip(w io.Writer, files []submittedFile) error {
	archive := zip.NewWriter(w)
	for _, file := range files {
		header := &zip.FileHeader{Name: file.name, Method: zip.Deflate, Modified: file.modified}
		header.SetMode(file.mode())
		entry, err := archive.CreateHeader(header)
		if err != nil {
			return err
		}
		if err := file.writeTo(entry); err != nil {
			return err
		}
	}
	return archive.Close()
}

func packTarGz(w io.Writer, files []submittedFile) error {
	compressed, err := gzip.NewWriterLevel(w, gzip.BestSpeed)
	if err != nil {
		return err
	}
	archive := tar.NewWriter(compressed)
	for _, file := range files {
		header := &tar.Header{Name: file.name, Size: file.size(), Mode: int64(file.mode()), ModTime: file.modified}
		if err := errors.Join(archive.WriteHeader(header), file.writeTo(archive)); err != nil {
			return err
		}
	}
	return errors.Join(archive.Close(), compressed.Close())
}
