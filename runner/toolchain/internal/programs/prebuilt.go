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
	found := s.backups
	for _, name := range s.executables() {
		_, isSource := lang.OfFile(fileinfo.WithoutBackupSuffix(name))
		if !isSource && !s.isOldBuild(name) && !slices.ContainsFunc(programs, func(p Program) bool { return p.Name == name }) {
			found = append(found, Program{
				Name: name, Minor: true,
				TestOrBackup: fileinfo.IsTestBackupOrOutput(name), Prebuilt: isBinary(filepath.Join(folder, name)),
			})
		}
	}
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

// isCompiled reports whether a file is named like a source that is compiled before it runs.
func isCompiled(name string) bool {
	l, _ := lang.OfFile(name)
	return l.CompileTogether || l.IsNative()
}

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
