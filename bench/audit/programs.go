package main

import (
	"embed"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/txtar"
)

// Each folder in programs/ is a set of txtar archives. An archive holds the source files of one program,
// optionally the files "track" and "dialect", and a file "faults/NAME" for each fault to plant in the program:
//
//	LABEL: VALUE
//	-old lines, which occur once in the program
//	+new lines
//	@
//	-the old lines of a further replacement
//
// The label "class" sets the field of [program] with that name. Any other label only describes
// the fault to a reader.
//
// Instead of source files, an archive may have a file "base" that names the archive whose source files it uses, as in tracks/kafka.
//
// A program that is faulty as it stands may have a file "repairs/NAME" for each of its faults, in the same form. The
// label "kind" says what sort of fault it repairs: rule, output, crash or unwritten.
//
// A faulty line ends with faultMark, and optionally with what is wrong. The archive's own program is correct
// unless it has such lines too.
//
//go:embed programs/*/*.txtar
var archives embed.FS

const faultMark = "  @@"

// The classes of faults, for the table of locations.
const (
	listedSlip    = "listed"        // a coding error of a kind that the search was designed for
	otherSlip     = "other"         // any other coding error on an existing line
	misconception = "misconception" // a misunderstood rule, on an existing line
	missingCode   = "missing"       // a misunderstood rule whose code is absent; the lines around the gap are marked
)

// sources maps file names to their text.
type sources map[string]string

// A program is a submission whose faulty lines are known.
type program struct {
	// name is the path of the program's txtar file in programs/, without the extension, as in "early/go". If one of that file's
	// faults is planted in the program, the fault's name follows, as in "early/go/parses-32-bits".
	name     string
	track    string
	dialect  string
	files    sources
	original sources // the files before the fault was planted
	fault    string  // the planted fault: the text of its file in faults/

	repairs []change // together they make the program right; may be nil

	faultyFile  string
	faultyLines []int  // counted from 1; empty for a correct program
	class       string // one of the classes of faults above
}

func (p program) isCorrect() bool { return len(p.faultyLines) == 0 }

// loadPrograms returns the programs of the given sets.
func loadPrograms(sets ...string) ([]program, error) {
	var all []program
	for _, set := range sets {
		entries, err := archives.ReadDir(path.Join("programs", set))
		if err != nil {
			return nil, err
		}
		for _, entry := range entries {
			data, err := archives.ReadFile(path.Join("programs", set, entry.Name()))
			if err != nil {
				return nil, err
			}
			programs, err := parseArchive(path.Join(set, strings.TrimSuffix(entry.Name(), ".txtar")), string(data))
			if err != nil {
				return nil, err
			}
			all = append(all, programs...)
		}
	}
	return all, nil
}

// parseArchive parses a txtar file that holds a program and the faults to plant in it. It returns the unchanged program,
// followed by one faulty program for each fault.
func parseArchive(name, text string) ([]program, error) {
	base := program{name: name, track: "isr", dialect: "handout", original: sources{}}
	var faults []txtar.File
	for _, file := range txtar.Parse([]byte(strings.ReplaceAll(text, "\r\n", "\n"))).Files {
		switch {
		case file.Name == "track":
			base.track = strings.TrimSpace(string(file.Data))
		case file.Name == "dialect":
			base.dialect = strings.TrimSpace(string(file.Data))
		case file.Name == "base":
			other, err := archives.ReadFile(path.Join("programs", strings.TrimSpace(string(file.Data))+".txtar"))
			if err != nil {
				return nil, err
			}
			programs, err := parseArchive(name, string(other))
			if err != nil {
				return nil, err
			}
			base.original = programs[0].original
		case path.Dir(file.Name) == "faults":
			faults = append(faults, file)
		case path.Dir(file.Name) == "repairs":
			repair, err := parseChange(string(file.Data))
			if err != nil {
				return nil, fmt.Errorf("%s/%s: %w", name, file.Name, err)
			}
			base.repairs = append(base.repairs, repair)
		default:
			base.original[file.Name] = string(file.Data)
		}
	}
	programs := []program{base.withFiles(base.original)}
	for _, fault := range faults {
		p, err := base.withFault(string(fault.Data))
		p.name = path.Join(name, path.Base(fault.Name))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", p.name, err)
		}
		programs = append(programs, p)
	}
	return programs, nil
}

// withFault returns the program that results from planting a fault in p.original.
func (p program) withFault(fault string) (program, error) {
	planted, err := parseChange(fault)
	if err != nil {
		return p, err
	}
	files, err := planted.applyTo(p.original)
	if err != nil {
		return p, err
	}
	p = p.withFiles(files)
	p.fault, p.class = fault, planted.labels["class"]
	if p.isCorrect() || maps.Equal(p.files, p.original) {
		return p, fmt.Errorf("a fault must change the program and mark a line with %q", faultMark)
	}
	return p, nil
}

// withSeveralFaults returns programs that each combine the given number of faults of one right program. It
// leaves out a combination
// whose faults change the same line, or lie in different files.
func withSeveralFaults(programs []program, count int) []program {
	var all []program
	for _, base := range where(programs, program.isCorrect) {
		planted := where(programs, func(p program) bool { return path.Dir(p.name) == base.name })
		// Combine faults that are far apart in the archive, because adjacent ones are often about the same rule.
		stride := len(planted) / count
		for first := range stride {
			var names, faults []string
			files := map[string]bool{}
			for i := range count {
				p := planted[first+i*stride]
				names = append(names, path.Base(p.name))
				faults = append(faults, strings.TrimSuffix(p.fault, "\n"))
				files[p.faultyFile] = true
			}
			p, err := base.withFault(strings.Join(faults, "\n@\n"))
			if err != nil || len(files) > 1 {
				continue
			}
			p.name, p.class = path.Join(base.name, strings.Join(names, "+")), ""
			all = append(all, p)
		}
	}
	return all
}

// withFiles returns p with the given source files. It removes the faultMark from each line that has one, and records those
// lines as the faulty ones.
func (p program) withFiles(marked sources) program {
	p.files = sources{}
	for name, text := range marked {
		lines := strings.Split(text, "\n")
		for i, line := range lines {
			if code, _, isFaulty := strings.Cut(line, faultMark); isFaulty {
				lines[i] = code
				p.faultyFile, p.faultyLines = name, append(p.faultyLines, i+1)
			}
		}
		p.files[name] = strings.Join(lines, "\n")
	}
	return p
}

// replace replaces whole lines, which must occur exactly once in all the files.
func (s sources) replace(from, to string) error {
	count := 0
	for name, text := range s {
		// The leading newline makes a match begin at the start of a line, even of the first.
		count += strings.Count("\n"+text, "\n"+from)
		s[name] = strings.Replace("\n"+text, "\n"+from, "\n"+to, 1)[1:]
	}
	if count != 1 {
		return fmt.Errorf("%q occurs %d times, want once", from, count)
	}
	return nil
}

// submission returns the path to pass to `isrgrade check` once the files are in dir: that of the only file, or else dir.
func (s sources) submission(dir string) string {
	if names := slices.Collect(maps.Keys(s)); len(names) == 1 {
		return filepath.Join(dir, names[0])
	}
	return dir
}

// write writes the files into a new folder under root, and returns that folder.
func (s sources) write(root string) (string, error) {
	dir, err := os.MkdirTemp(root, "")
	if err != nil {
		return "", err
	}
	for name, text := range s {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			return "", err
		}
	}
	return dir, nil
}
