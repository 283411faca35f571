package main

import (
	"embed"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/txtar"
)

// Each archive holds the files of a right program, optionally its "dialect", and its "faults".
// Blank lines separate the faults, which have this form:
//
//	NAME CLASS KIND: the variables that can hold a wrong value
//	- old text, which occurs once in the program
//	+ new text
//
//go:embed programs/*/*.txtar
var archives embed.FS

// The classes of programs.
const (
	right         = "right"
	listedSlip    = "listed"        // a coding error of the kinds that docs/performance.md lists
	otherSlip     = "other"         // any other coding error on an existing line
	misconception = "misconception" // a rule is missing or written otherwise
)

// sources maps file names to their text.
type sources map[string]string

// program is a right program, or one with a planted fault.
type program struct {
	name, class, kind string
	dialect           string
	files, original   sources
	variables         []string // the variables that the fault can make wrong, as baseName returns them
	file              string   // where the fault is
	lines             []int    // the faulty lines, or the neighbours of missing code
	missing           bool     // the fault only removes lines
}

// loadPrograms returns the programs of a set, heldout or tuning.
func loadPrograms(set string) ([]program, error) {
	entries, err := archives.ReadDir("programs/" + set)
	if err != nil {
		return nil, err
	}
	var all []program
	for _, entry := range entries {
		data, err := archives.ReadFile("programs/" + set + "/" + entry.Name())
		if err != nil {
			return nil, err
		}
		programs, err := parseArchive(strings.TrimSuffix(entry.Name(), ".txtar"), data)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", entry.Name(), err)
		}
		all = append(all, programs...)
	}
	return all, nil
}

// parseArchive returns the right program, followed by one program for each fault.
func parseArchive(name string, data []byte) ([]program, error) {
	base := program{name: name + "/" + right, class: right, dialect: "handout", files: sources{}}
	var faults string
	for _, file := range txtar.Parse(data).Files {
		text := strings.ReplaceAll(string(file.Data), "\r\n", "\n")
		switch file.Name {
		case "dialect":
			base.dialect = strings.TrimSpace(text)
		case "faults":
			faults = strings.TrimSpace(text)
		default:
			base.files[file.Name] = text
		}
	}
	base.original = base.files
	programs := []program{base}
	for fault := range strings.SplitSeq(faults, "\n\n") {
		heading, edit, _ := strings.Cut(fault, "\n")
		labels, variables, _ := strings.Cut(heading, ":")
		words := strings.Fields(labels)
		if len(words) != 3 || !slices.Contains([]string{listedSlip, otherSlip, misconception}, words[1]) {
			return nil, fmt.Errorf("%q: want NAME listed|other|misconception KIND: VARIABLES", heading)
		}
		p := base
		p.name, p.class, p.kind, p.variables = name+"/"+words[0], words[1], words[2], strings.Fields(variables)
		if err := p.plant(edit); err != nil {
			return nil, fmt.Errorf("%s: %w", words[0], err)
		}
		programs = append(programs, p)
	}
	return programs, nil
}

// plant applies an edit to a copy of the original files.
func (p *program) plant(edit string) error {
	sides := map[string][]string{}
	for line := range strings.SplitSeq(edit, "\n") {
		sign, text, _ := strings.Cut(line, " ")
		if sign != "-" && sign != "+" {
			return fmt.Errorf(`%q: want "- " or "+ " at the start`, line)
		}
		sides[sign] = append(sides[sign], text)
	}
	from, to := strings.Join(sides["-"], "\n"), strings.Join(sides["+"], "\n")
	if to == "" {
		from += "\n"
	}
	count := 0
	for name, text := range p.original {
		if n := strings.Count(text, from); n > 0 {
			p.file, count = name, count+n
		}
	}
	if count != 1 || from == to {
		return fmt.Errorf("the old text occurs %d times; it must occur once and differ from the new text", count)
	}
	p.files = maps.Clone(p.original)
	p.files[p.file] = strings.Replace(p.original[p.file], from, to, 1)
	p.lines, p.missing = faultyLines(p.original[p.file], p.files[p.file])
	return nil
}

// faultyLines compares a file's text before and after a fault was planted, and returns the numbers of the
// new lines. If code was only moved, it returns the first and last line of the changed range. If code was
// only removed, it returns the nearest lines that are not blank, and missing is true.
func faultyLines(before, after string) (lines []int, missing bool) {
	old, now := strings.Split(before, "\n"), strings.Split(after, "\n")
	start, oldEnd, end := 0, len(old), len(now)
	for start < min(oldEnd, end) && old[start] == now[start] {
		start++
	}
	for start < min(oldEnd, end) && old[oldEnd-1] == now[end-1] {
		oldEnd, end = oldEnd-1, end-1
	}
	if start == end {
		return neighbours(now, start), true
	}
	for i := start; i < end; i++ {
		if !slices.Contains(old[start:oldEnd], now[i]) {
			lines = append(lines, i+1)
		}
	}
	if lines == nil {
		lines = []int{start + 1, end}
	}
	return lines, false
}

// neighbours returns the line numbers of the nearest non-blank lines on either side of a gap, which lies
// just before text[gap].
func neighbours(text []string, gap int) []int {
	var lines []int
	for i, line := range slices.Backward(text[:gap]) {
		if line != "" {
			lines = append(lines, i+1)
			break
		}
	}
	if i := slices.IndexFunc(text[gap:], func(line string) bool { return line != "" }); i >= 0 {
		lines = append(lines, gap+i+1)
	}
	return lines
}

func (s sources) write(dir string) error {
	if err := os.Mkdir(dir, 0o755); err != nil {
		return err
	}
	for name, text := range s {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}
