package programs

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// Fallbacks lists what else could be run in a folder, besides the programs that [Find] returned. These are
// its backups, such as leader.c.bak, its other executable files and, if it holds the output of an earlier
// build, a version of each program that may use that output (Prebuilt). All are marked Minor, that is,
// unlikely to be the solution.
func Fallbacks(folder string, programs []Program) []Program {
	if !fileinfo.IsFolder(folder) {
		return nil
	}
	s := searchFolder(folder)
	found := slices.Concat(s.backups, s.otherExecutables(programs))
	if len(buildOutput(folder)) == 0 {
		return found
	}
	for _, program := range slices.Concat(programs, found) {
		if !program.Prebuilt && !isCompiled(fileinfo.WithoutBackupSuffix(program.Name)) {
			program.Prebuilt, program.Minor = true, true
			found = append(found, program)
		}
	}
	return found
}

// withGuessesLast keeps helper scripts from displacing a program. To the ranked programs, it adds the binaries that
// cannot be old builds, unless a source is plainly the student's own. If there is then a program beyond doubt, it marks
// the scripts without the permission to execute as Minor.
func (s *programSearch) withGuessesLast(programs []Program) []Program {
	isGuess := func(p Program) bool {
		_, isSource := lang.OfFile(p.Name)
		mayBeHelper := !p.Own && (!isSource || isShell(p.Name))
		return mayBeHelper && fileinfo.IsScriptWithoutPermission(filepath.Join(s.root, p.Name))
	}
	isPlain := func(p Program) bool { return !p.Minor && !p.TestOrBackup && !isGuess(p) }
	isOwnSource := func(p Program) bool { return p.Own && !isShell(p.Name) }
	if !slices.ContainsFunc(s.sources, isCompiled) && !slices.ContainsFunc(programs, isOwnSource) {
		hasPlain := slices.ContainsFunc(programs, isPlain)
		for _, other := range s.otherExecutables(programs) {
			if other.Prebuilt && !other.TestOrBackup {
				other.Minor = hasPlain
				programs = append(programs, other)
			}
		}
	}
	if !slices.ContainsFunc(programs, isPlain) {
		return programs
	}
	for i, p := range programs {
		programs[i].Minor = p.Minor || isGuess(p)
	}
	slices.SortStableFunc(programs, Program.Compare)
	return programs
}

// otherExecutables returns the executable files that are neither sources, old builds nor among the given programs.
func (s *programSearch) otherExecutables(programs []Program) (found []Program) {
	for _, name := range s.executables() {
		_, isSource := lang.OfFile(fileinfo.WithoutBackupSuffix(name))
		isListed := slices.ContainsFunc(programs, func(p Program) bool { return p.Name == name })
		if !isSource && !s.isOldBuild(name) && !isListed {
			found = append(found, Program{
				Name: name, Minor: true,
				TestOrBackup: fileinfo.IsTestBackupOrOutput(name), Prebuilt: isPrebuilt(filepath.Join(s.root, name)),
			})
		}
	}
	return found
}

// isCompiled reports whether a file is named like a source that is compiled before it runs.
func isCompiled(name string) bool {
	l, _ := lang.OfFile(name)
	return l.CompileTogether || l.IsNative()
}

// isPrebuilt reports whether a file is a program that has already been compiled.
func isPrebuilt(file string) bool { return isBinary(file) || fileinfo.IsRunnableJar(file) }

// isBinary reports whether a file holds machine code, for this machine or another.
func isBinary(file string) bool {
	if !fileinfo.IsFile(file) {
		return false
	}
	head, _ := fileinfo.HeadOf(file)
	kind := fileinfo.KindOf(head)
	// Also require a zero byte, because a text file may begin with "MZ", as a Windows executable does.
	return (kind == fileinfo.NativeFile || kind == fileinfo.ForeignFile) && slices.Contains(head, 0)
}

// buildOutput returns the files that an earlier build left in a folder with a Makefile or compiled
// sources. Shared libraries do not count, because the packages of interpreted languages need them.
func buildOutput(folder string) (files []string) {
	hasSources := false
	for _, file := range fileinfo.FilesBelow(folder, fileinfo.Recursive, func(name string) bool { return !fileinfo.IsLibrary(name) }) {
		name := filepath.ToSlash(strings.TrimPrefix(file, folder))
		switch extension := path.Ext(name); {
		case strings.Contains(name, "/vendor/"): // skip third-party code
		case isCompiled(name) || strings.HasSuffix(strings.ToLower(name), "makefile"):
			hasSources = hasSources || fileinfo.HasContent(file)
		case slices.Contains([]string{".o", ".obj", ".a", ".class", ".gch", ".pch"}, extension), isBinary(file),
			// A .d file beside an object file is make's list of dependencies, and has paths of the student's machine.
			extension == ".d" && fileinfo.IsFile(strings.TrimSuffix(file, ".d")+".o"):
			files = append(files, file)
		}
	}
	if !hasSources {
		return nil
	}
	return files
}

// RemoveBuildOutput deletes the object files, binaries and other output of earlier builds from the folder copied, the copy
// of a submission. This keeps the build from reusing files that may be older than the sources.
func RemoveBuildOutput(copied string) error {
	for _, file := range buildOutput(copied) {
		if err := os.Remove(file); err != nil {
			return fmt.Errorf("removing the output of an earlier build from the copy: %w", err)
		}
	}
	return nil
}
