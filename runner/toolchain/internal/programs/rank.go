package programs

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// Compare orders programs by their names and contents, the likeliest solution first. Every choice among the programs of a
// submission uses this order. It decides between programs that do equally well, which programs are tried if there are too
// many, and whose errors are shown if no program prints replies.
func (p Program) Compare(other Program) int {
	return fileinfo.ComparePenalties(p.penalties(), other.penalties())
}

func (p Program) penalties() []bool {
	return []bool{p.Prebuilt, p.Minor, !p.Own, p.TestOrBackup, !p.HasMainName(), !p.Default}
}

// HasMainName reports whether p has a usual name for a main file, such as main.py. It also reports true for a project, and for
// a file that is not a source, such as an executable.
func (p Program) HasMainName() bool {
	l, isSource := lang.OfFile(p.Name)
	_, hasUsualName := lang.PickMain([]string{p.Name}, l.MainStems, fileinfo.Stem)
	return hasUsualName || p.projectDir != "" || !isSource
}

// ranked sets the fields TestOrBackup and Own, and sorts the programs, the likeliest solution first. Own requires a
// program to be in the top folder, which is the deepest folder that contains all programs apart from tests and backups. An
// enclosing folder, such as src or that of an unpacked archive, therefore makes no difference.
func ranked(programs []Program) []Program {
	top := ""
	for i, p := range programs {
		programs[i].TestOrBackup = fileinfo.IsTestBackupOrOutput(p.Name)
		if programs[i].TestOrBackup {
			continue
		}
		top = cmp.Or(top, p.folder())
		for top != "." && !strings.HasPrefix(p.folder()+"/", top+"/") {
			top = path.Dir(top)
		}
	}
	for i, p := range programs {
		_, isSource := lang.OfFile(p.Name)
		hasOwnName := isSource && slices.Contains([]string{"main", "leader"}, strings.ToLower(fileinfo.Stem(p.Name)))
		programs[i].Own = p.folder() == top && (p.projectDir != "" || hasOwnName)
	}
	slices.SortStableFunc(programs, Program.Compare)
	return programs
}

// folder returns the folder of the program's project or main file.
func (p Program) folder() string { return cmp.Or(p.projectDir, path.Dir(p.Name)) }
