package intake

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/runner/toolchain"
)

// Candidate is one of the programs found in a submission. Only one candidate is graded.
type Candidate struct {
	// Name is the program's name in reports. It starts with [Part.Label], as in "code.zip/leader.py".
	Name string
	// Part is the folder, file or unpacked archive in which the program was found.
	Part       Part
	Submission toolchain.Submission
	// Upload identifies the upload that holds the program's main file, by its index in the list given to
	// [Stage].
	Upload int
}

// Staged is an unpacked copy of the attempt that will be graded, ready to be built. An attempt is the
// set of files that a student handed in at one time.
type Staged struct {
	// Parts lists the folders, files and unpacked archives that make up the copy.
	Parts []Part
	// Candidates lists the programs, the most likely solution first. It is never empty. If no program was
	// found, it holds one placeholder. Building the placeholder fails with an error that tells the student
	// what is missing.
	Candidates []Candidate
	Notes      []string

	// doubts holds notes for the instructor about files that may hold a program but cannot be opened or
	// run.
	doubts []grader.Doubt
	// earlier, if not nil, returns the uploads of earlier attempts that also hold a program.
	earlier func() []string
}

// NoSuchProgramError reports that the instructor chose a program to grade that is not in the submission.
type NoSuchProgramError struct {
	Choice   string
	Programs []string
}

func (e *NoSuchProgramError) Error() string {
	if len(e.Programs) == 0 {
		return fmt.Sprintf("the submission has no program %q, nor any other", e.Choice)
	}
	return fmt.Sprintf("the submission has no program %q; name one of %q", e.Choice, e.Programs[:min(len(e.Programs), 10)])
}

// InPlace is like [Stage] for a file or folder on the user's own machine. It lists the programs without
// copying or unpacking anything.
func InPlace(submission toolchain.Submission) Staged {
	part := Part{Path: submission.Path}
	staged := Staged{Parts: []Part{part}}
	if info, err := os.Stat(part.Path); err == nil && info.IsDir() && submission.Program == nil {
		staged.Candidates = part.candidates()
	}
	for i := range staged.Candidates {
		staged.Candidates[i].Submission.Args = submission.Args
	}
	if len(staged.Candidates) == 0 {
		staged.Candidates = []Candidate{{Part: part, Submission: submission}}
	}
	return staged
}

// Stage copies the latest attempt that contains a program into scratch, which must be an empty folder. If
// choice is not "", it names the program that the instructor wants graded, and Stage copies the latest
// attempt that contains that program. The error is an *archive.RefusedError if no program was found and an
// upload could not be opened, and a *NoSuchProgramError if no attempt has the chosen program. Any other
// error is internal.
func Stage(uploads []Upload, choice, scratch string) (Staged, error) {
	u := newUnpacker(scratch)
	var later attempt // the attempts without a program, the latest first
	var names []string
	numbers := attemptsOf(uploads)
	for i, number := range numbers {
		copied, err := u.copyAttempt(uploads, number)
		if err != nil {
			return Staged{}, err
		}
		staged := Staged{Parts: copied.parts, Candidates: copied.candidates(), Notes: copied.notes}
		if choice != "" {
			names = append(names, namesOf(staged.Candidates)...)
			staged.Candidates = chosen(staged.Candidates, uploads, choice)
		}
		if len(staged.Candidates) == 0 {
			later.parts, later.unopened = append(later.parts, copied.parts...), append(later.unopened, copied.unopened...)
			continue
		}
		if choice == "" {
			staged.doubts = slices.Concat(later.doubts(), later.strandedSources(), copied.doubts())
			staged.earlier = func() []string { return u.earlierPrograms(uploads, numbers[i+1:]) }
		}
		return staged, nil
	}
	if choice != "" {
		return Staged{}, &NoSuchProgramError{choice, names}
	}
	return later.withoutProgram()
}

func attemptsOf(uploads []Upload) []int {
	var numbers []int
	for _, one := range slices.Backward(uploads) {
		numbers = append(numbers, one.Attempt)
	}
	return slices.Compact(numbers)
}

// earlierPrograms returns the uploads that hold the programs of the first few of the given attempts,
// one for each attempt that has a program.
func (u *unpacker) earlierPrograms(uploads []Upload, numbers []int) []string {
	var items []string
	for _, number := range numbers {
		// Ignore the error: an attempt that cannot be copied could not be graded either, so it is treated
		// as having no program.
		copied, _ := u.copyAttempt(uploads, number)
		if found := copied.candidates(); len(found) > 0 {
			items = append(items, uploads[found[0].Upload].Item)
		}
		if len(items) == maxListed {
			break
		}
	}
	return items
}

func (a attempt) withoutProgram() (Staged, error) {
	if len(a.unopened) > 0 {
		return Staged{}, a.unopened[0].why
	}
	// Make a placeholder candidate, whose build will fail and say what is missing. If the upload contains
	// an archive, point the placeholder at the archive's content, because an error about those files helps
	// the student more than one about the folder around the archive.
	part := a.parts[0]
	for _, inner := range a.parts[1:] {
		if inner.upload == part.upload {
			part = inner
		}
	}
	only := Candidate{Part: part, Submission: toolchain.Submission{Path: part.Path}, Upload: part.upload}
	return Staged{Parts: a.parts, Candidates: []Candidate{only}, Notes: a.notes, doubts: a.doubts()}, nil
}

func (a attempt) candidates() []Candidate {
	var all []Candidate
	for _, part := range a.parts {
		all = append(all, part.candidates()...)
	}
	slices.SortStableFunc(all, func(a, b Candidate) int { return cmp.Compare(a.rank(), b.rank()) })
	return all
}

func (p Part) candidates() []Candidate {
	var all []Candidate
	for _, program := range toolchain.Programs(p.Path) {
		one := Candidate{Name: path.Join(p.Label, program.Name), Part: p, Upload: p.upload}
		one.Submission = toolchain.Submission{Path: p.Path, Program: &program}
		if at, found := p.loose[program.Name]; found {
			one.Upload = at
		}
		all = append(all, one)
	}
	return all
}

func (c Candidate) isMinor() bool { return c.Submission.Program != nil && c.Submission.Program.Minor }

// rank returns a sort key for a candidate; a lower rank means that it is more likely to be the solution.
// The order decides which candidates are tried when there are too many. If no candidate prints any output
// in the expected format, the order also decides which one is graded and has its errors shown.
func (c Candidate) rank() int {
	switch {
	case c.isMinor():
		return 2
	case c.Submission.Program.HasMainName():
		return 0
	}
	return 1
}

func namesOf(candidates []Candidate) []string {
	var names []string
	for _, one := range candidates {
		names = append(names, one.Name)
	}
	return names
}

// chosen returns the candidates that match the instructor's choice. If the choice is the whole name of a
// candidate, only that candidate is returned. Otherwise a candidate matches if the choice is the end of its
// path, a folder in its path, or the name of its upload.
func chosen(all []Candidate, uploads []Upload, choice string) []Candidate {
	choice = path.Clean(filepath.ToSlash(choice))
	name := withoutTxt(choice)
	if at := slices.IndexFunc(all, func(c Candidate) bool { return c.Name == name }); at >= 0 {
		return all[at : at+1]
	}
	return slices.DeleteFunc(slices.Clone(all), func(c Candidate) bool {
		upload := uploads[c.Upload]
		return !strings.Contains("/"+upload.As+"/"+c.Name+"/", "/"+name+"/") && choice != upload.As && choice != upload.Item
	})
}

// PartOf returns the [Part] that holds the candidate with the given name. If no candidate has that name, it
// returns the Part of the first candidate.
func (s Staged) PartOf(name string) Part {
	return s.Candidates[max(0, slices.IndexFunc(s.Candidates, func(c Candidate) bool { return c.Name == name }))].Part
}
