package toolchain

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// testClassName matches a name such as LeaderTest.java or TestLeader.java.
var testClassName = regexp.MustCompile(`[a-z]Tests?\.|(?:^|/)Test[A-Z]`)

// markOwn sets the fields TestOrBackup and Own. The top of a folder is the deepest folder that has all
// other programs in it, so that the folder of an unpacked archive, or src, makes no difference.
func markOwn(programs []Program) []Program {
	top := ""
	for i, p := range programs {
		programs[i].TestOrBackup = isTestOrOutput(p.Name) || testClassName.MatchString(p.Name) || fileinfo.BackupName.MatchString(p.Name)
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
	return programs
}

// folder returns the folder of the program's project or main file.
func (p Program) folder() string { return cmp.Or(p.projectDir, path.Dir(p.Name)) }
