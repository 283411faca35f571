package main

import (
	"embed"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/txtar"
)

// The first file of each archive is a correct program. Each other file plants a fault in it:
//
//	fault: what is wrong
//	rules: the ids of the broken rules
//	lines: the faulty lines of the resulting program
//	-old lines, which occur once
//	+new lines
//	@
//	-the old lines of a further replacement
//
// The exception is far.txtar. Its files are whole programs that are far from right, and each of their faulty
// lines ends with faultMark and what is wrong.
//
//go:embed programs/*.txtar
var archives embed.FS

const faultMark = "  @@ "

// program is a source file with faults.
type program struct {
	name, file, source string
	lines              []int
}

func loadPrograms() ([]program, error) {
	entries, err := archives.ReadDir("programs")
	if err != nil {
		return nil, err
	}
	var all []program
	for _, entry := range entries {
		data, err := archives.ReadFile("programs/" + entry.Name())
		if err != nil {
			return nil, err
		}
		files := txtar.Parse([]byte(strings.ReplaceAll(string(data), "\r\n", "\n"))).Files
		if entry.Name() == "far.txtar" {
			for _, file := range files {
				all = append(all, marked(file))
			}
			continue
		}
		for _, fault := range files[1:] {
			p := program{name: strings.TrimSuffix(entry.Name(), ".txtar") + "/" + fault.Name, file: files[0].Name, source: string(files[0].Data)}
			if err := p.plant(string(fault.Data)); err != nil {
				return nil, fmt.Errorf("%s: %w", p.name, err)
			}
			all = append(all, p)
		}
	}
	return all, nil
}

// marked returns a program of far.txtar, without its marks.
func marked(file txtar.File) program {
	name, base, _ := strings.Cut(file.Name, "/")
	p := program{name: "far/" + name, file: base}
	for i, line := range strings.Split(strings.TrimSuffix(string(file.Data), "\n"), "\n") {
		code, _, faulty := strings.Cut(line, faultMark)
		if p.source += code + "\n"; faulty {
			p.lines = append(p.lines, i+1)
		}
	}
	return p
}

func (p *program) plant(fault string) error {
	for replacement := range strings.SplitSeq(fault, "\n@\n") {
		from, to := "\n", "\n"
		for line := range strings.SplitSeq(replacement, "\n") {
			switch {
			case strings.HasPrefix(line, "-"):
				from += line[1:] + "\n"
			case strings.HasPrefix(line, "+"):
				to += line[1:] + "\n"
			case strings.HasPrefix(line, "lines:"):
				for _, word := range strings.Fields(line)[1:] {
					number, err := strconv.Atoi(word)
					if err != nil {
						return err
					}
					p.lines = append(p.lines, number)
				}
			}
		}
		if count := strings.Count(p.source, from); count != 1 {
			return fmt.Errorf("%q occurs %d times, want once", from, count)
		}
		p.source = strings.Replace(p.source, from, to, 1)
	}
	return nil
}

// patched returns the source with lines deleted and inserted at a line, which counts from 1.
func patched(source string, line, deleted int, inserted []string) string {
	return strings.Join(slices.Replace(strings.Split(source, "\n"), line-1, line-1+deleted, inserted...), "\n")
}
