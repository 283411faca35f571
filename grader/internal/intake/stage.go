package intake

import (
	"cmp"
	"fmt"
	"iter"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/runner/toolchain"
)

// Candidate is one of the programs found in a submission. Only one candidate is graded.
type Candidate struct {
	// Name is the program's name in reports. It starts with [Part.Label], as in "code.zip/leader.py".
	Name string
	// Part is the folder, file or unpacked archive in which the program was found.
	Part       Part
	Submission toolchain.Submission // what to build
	// Product selects one of several executables or classes that the program's build makes; see
	// [Tester.Products]. It is "" for the build's default.
	Product string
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
	Notes      []string // for the student, on files that were left out

	// doubts holds notes for the instructor about files that may hold a program but cannot be opened or
	// run.
	doubts []result.Doubt
	// earlierAttempts, if not nil, yields the earlier attempts that also hold a program, the latest first.
	earlierAttempts iter.Seq[Staged]
}

// NoSuchProgramError reports that the instructor chose a program to grade that is not in the submission.
type NoSuchProgramError struct {
	Choice   string
	Programs []string
}

func (e *NoSuchProgramError) Error() string {
	const maxNamed = 10
	if len(e.Programs) == 0 {
		return fmt.Sprintf("the submission has no program %q, nor any other", e.Choice)
	}
	return fmt.Sprintf("the submission has no program %q; name one of %q", e.Choice, firstN(e.Programs, maxNamed))
}

// InPlace is like [Stage] for a file or folder on the user's own machine. It lists the programs without
// copying or unpacking anything.
func InPlace(submission toolchain.Submission) Staged {
	part := Part{Path: submission.Path}
	staged := Staged{Parts: []Part{part}}
	if info, err := os.Stat(part.Path); err == nil && info.IsDir() && submission.Program == nil {
		// The user is working on the sources, so an old binary or a backup beside them is of no interest.
		programs := toolchain.Programs(part.Path)
		staged.Candidates = slices.DeleteFunc(attempt{parts: staged.Parts}.candidates(), func(c Candidate) bool {
			isFallback := !slices.ContainsFunc(programs, func(p toolchain.Program) bool { return p.Name == c.Name })
			return isFallback && (c.IsPrebuilt() || c.isTestOrBackup())
		})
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
	var laterAttempts attempt // the attempts without a program, the latest first
	var names []string
	numbers := attemptNumbers(uploads)
	for i, number := range numbers {
		copied, err := u.copyAttempt(uploads, number)
		if err != nil {
			return Staged{}, err
		}
		staged := Staged{Parts: copied.shownParts(), Candidates: copied.candidates(), Notes: copied.notes}
		if choice != "" {
			names = append(names, namesOf(staged.Candidates)...)
			staged.Candidates = matchingChoice(staged.Candidates, uploads, choice)
		}
		if len(staged.Candidates) == 0 {
			laterAttempts.parts, laterAttempts.unopened = append(laterAttempts.parts, copied.parts...), append(laterAttempts.unopened, copied.unopened...)
			laterAttempts.leftOut = append(laterAttempts.leftOut, copied.leftOut...)
			continue
		}
		if choice == "" {
			staged.doubts = slices.Concat(laterAttempts.doubts(), laterAttempts.sourcesWithoutProgram(), copied.doubts())
			staged.earlierAttempts = u.earlierPrograms(uploads, numbers[i+1:])
		}
		return staged, nil
	}
	if choice != "" {
		return Staged{}, &NoSuchProgramError{choice, names}
	}
	return laterAttempts.withoutProgram()
}

// attemptNumbers returns the numbers of the attempts, the latest first.
func attemptNumbers(uploads []Upload) []int {
	var numbers []int
	for _, upload := range slices.Backward(uploads) {
		numbers = append(numbers, upload.Attempt)
	}
	return slices.Compact(numbers)
}

// earlierPrograms copies the given attempts one by one, and yields those that have a program.
func (u *unpacker) earlierPrograms(uploads []Upload, numbers []int) iter.Seq[Staged] {
	return func(yield func(Staged) bool) {
		for _, number := range numbers {
			// Ignore the error: an attempt that cannot be copied could not be graded either, so it is treated
			// as having no program.
			copied, _ := u.copyAttempt(uploads, number)
			if found := copied.candidates(); len(found) > 0 && !yield(Staged{Candidates: found}) {
				return
			}
		}
	}
}

// withoutProgram returns the result of [Stage] for a submission in which no program was found.
func (a attempt) withoutProgram() (Staged, error) {
	if refused := slices.Concat(a.unopened, a.leftOut); len(refused) > 0 {
		return Staged{}, refused[0].err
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
	part.Path = cmp.Or(part.renamedPath, part.Path)
	placeholder := Candidate{Part: part, Submission: toolchain.Submission{Path: part.Path}, Upload: part.upload}
	return Staged{Parts: a.shownParts(), Candidates: []Candidate{placeholder}, Notes: a.notes, doubts: a.doubts()}, nil
}

func namesOf(candidates []Candidate) []string {
	var names []string
	for _, candidate := range candidates {
		names = lists.AppendNew(names, candidate.Name)
	}
	return names
}

// matchingChoice returns the candidates that match the instructor's choice. If the choice is the whole
// name of a candidate, only the candidates of that name are returned. Otherwise a candidate matches if the
// choice is the end of its path, a folder in its path, or a name of its upload: the student's (As) or the
// one in the platform's download (Item).
func matchingChoice(all []Candidate, uploads []Upload, choice string) []Candidate {
	choice = path.Clean(filepath.ToSlash(choice))
	if named := slices.DeleteFunc(slices.Clone(all), func(c Candidate) bool { return c.Name != choice }); len(named) > 0 {
		return named
	}
	return slices.DeleteFunc(slices.Clone(all), func(c Candidate) bool {
		upload := uploads[c.Upload]
		return !strings.Contains("/"+upload.As+"/"+sourceName(c.Name)+"/", "/"+sourceName(choice)+"/") &&
			choice != upload.As && choice != upload.Item
	})
}

// PathsOf returns the files and folders that make up the candidate with the given name. If no candidate has that
// name, it returns those of the first.
func (s Staged) PathsOf(name string) []string {
	c := s.Candidates[max(0, slices.IndexFunc(s.Candidates, func(c Candidate) bool { return c.Name == name }))]
	if c.Submission.Program == nil {
		return []string{c.Part.Path}
	}
	return c.Submission.Program.Paths(c.Part.Path)
}
