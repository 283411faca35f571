package intake

import (
	"os"
	"path"
	"path/filepath"
	"slices"

	"isrgrade/runner/toolchain"
)

// candidates returns the programs of an attempt (the files handed in at one time), the most likely solution
// first. The order depends only on names and contents, and not on the times or the order of files and uploads.
func (a attempt) candidates() []Candidate {
	var candidates []Candidate
	for _, part := range a.parts {
		candidates = append(candidates, part.candidates(false /* renamed */)...)
		if part.renamedPath != "" {
			candidates = append(candidates, part.candidates(true /* renamed */)...)
		}
	}
	if nonEmpty := slices.DeleteFunc(slices.Clone(candidates), Candidate.isEmpty); len(nonEmpty) > 0 {
		candidates = nonEmpty
	}
	slices.SortStableFunc(candidates, func(a, b Candidate) int { return a.Submission.Program.Compare(*b.Submission.Program) })
	return candidates
}

// candidates returns the programs of the part (a file, folder or unpacked archive). If renamed is true, it searches instead
// the part's copy in which files such as leader.py.txt have lost their .txt. A program from that copy is reported as
// leader.py, or as leader.py.txt if the student also handed in a leader.py.
func (p Part) candidates(renamed bool) []Candidate {
	original := p.Path
	if renamed {
		p.Path = p.renamedPath
	}
	programs := toolchain.Programs(p.Path)
	var candidates []Candidate
	for _, program := range append(programs, toolchain.Fallbacks(p.Path, programs)...) {
		submission := toolchain.Submission{Path: p.Path, Program: &program}
		candidate := Candidate{Part: p, Upload: p.upload, Submission: submission}
		name := program.Name
		if sourceName(name) != name { // leader.py.txt is listed as leader.py, from the copy without .txt
			continue
		}
		switch {
		case !renamed || !exists(filepath.Join(original, name)):
		case exists(filepath.Join(original, name+".txt")):
			name += ".txt"
		// The original part has this program too. The copy behaves differently only if it uses a file that has lost its .txt,
		// so it is unlikely to be the solution.
		default:
			program.Minor = true
		}
		// If the file was uploaded on its own, find the index of that upload.
		for _, uploaded := range []string{name + ".TXT", name + ".txt", name} {
			if at, found := p.looseUploads[uploaded]; found {
				candidate.Upload = at
			}
		}
		candidate.Name = path.Join(p.Label, name)
		candidates = append(candidates, candidate)
	}
	return candidates
}

// shownParts returns the parts (folders, files and unpacked archives) whose source code a report shows. If a part has no
// program, but has a copy in which files such as leader.py.txt were renamed to leader.py, that copy is shown instead.
func (a attempt) shownParts() []Part {
	parts := slices.Clone(a.parts)
	for i, part := range parts {
		if part.renamedPath != "" && len(part.candidates(false /* renamed */)) == 0 {
			parts[i].Path = part.renamedPath
		}
	}
	return parts
}

func exists(file string) bool {
	_, err := os.Lstat(file)
	return err == nil
}

func (c Candidate) isEmpty() bool {
	return isEmptyFile(c.Part.Path) || isEmptyFile(filepath.Join(c.Part.Path, c.Submission.Program.Name))
}

func isEmptyFile(file string) bool {
	info, err := os.Stat(file)
	return err == nil && info.Mode().IsRegular() && info.Size() == 0
}

// isMinor reports whether the candidate is probably a test, a module or a helper script.
func (c Candidate) isMinor() bool { return c.Submission.Program != nil && c.Submission.Program.Minor }

// IsOwn reports whether the candidate is probably the student's own solution, rather than a test or a helper, judging by its
// name and place: it is a project, or a source named main or leader, at the top of its folder.
func (c Candidate) IsOwn() bool { return c.Submission.Program != nil && c.Submission.Program.Own }

// isMainOf reports whether the candidate is the only main file of a project.
func (c Candidate) isMainOf(project Candidate) bool {
	return c.isMinor() && !c.isTestOrBackup() && c.Submission.Program.Project == project.Submission.Program.Name
}

func (c Candidate) isTestOrBackup() bool {
	return c.Submission.Program != nil && c.Submission.Program.TestOrBackup
}

// IsPrebuilt reports whether the candidate is a binary that the student handed in, or is built in a way that may use such a
// binary.
func (c Candidate) IsPrebuilt() bool {
	return c.Submission.Program != nil && c.Submission.Program.Prebuilt
}
