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
//go:embed programs/*.txtar
var archives embed.FS

// program is a source file with a planted fault.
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
