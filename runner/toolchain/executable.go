package toolchain

import (
	"bytes"
	"debug/elf"
	"encoding/binary"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"
)

// executable is the state of a program's file, by which a change is detected.
type executable struct {
	size     int64
	modified time.Time
}

// headSize is enough for the header of an executable or the line of a shebang.
const headSize = 512

// fileKind is the kind of a file, according to its first bytes.
type fileKind int

const (
	otherFile fileKind = iota
	scriptFile
	nativeFile  // for this kind of machine
	foreignFile // an executable for another kind of machine
)

// elfMachines maps the supported architectures to their ELF machine numbers.
var elfMachines = map[string]uint16{"amd64": 62, "arm64": 183}

// kindOf returns the kind of a file that begins with head.
func kindOf(head []byte) fileKind {
	switch {
	case bytes.HasPrefix(head, []byte("#!")):
		return scriptFile
	case bytes.HasPrefix(head, []byte("\x7fELF")) && len(head) >= 20:
		return nativeIf(runtime.GOOS == "linux" && elfMachine(head) == elfMachines[runtime.GOARCH])
	case isMachO(head):
		return nativeIf(runtime.GOOS == "darwin")
	case bytes.HasPrefix(head, []byte("MZ")):
		return nativeIf(runtime.GOOS == "windows")
	}
	return otherFile
}

func nativeIf(here bool) fileKind {
	if here {
		return nativeFile
	}
	return foreignFile
}

// elfMachine reads e_machine, in the byte order that the header states.
func elfMachine(head []byte) uint16 {
	if head[5] == 2 {
		return binary.BigEndian.Uint16(head[18:])
	}
	return binary.LittleEndian.Uint16(head[18:])
}

// isMachO reports whether head begins a 64-bit or universal Mach-O file. A universal file has the
// magic number of a Java class, but a small count where a class has its version.
func isMachO(head []byte) bool {
	if len(head) < 8 {
		return false
	}
	switch binary.BigEndian.Uint32(head) {
	case 0xCFFAEDFE:
		return true
	case 0xCAFEBABE:
		return binary.BigEndian.Uint32(head[4:]) < 20
	}
	return false
}

// isDynamic reports whether an ELF program is started by a loader.
func isDynamic(file string) bool {
	f, err := elf.Open(file)
	if err != nil {
		return false
	}
	defer f.Close()
	return slices.ContainsFunc(f.Progs, func(p *elf.Prog) bool { return p.Type == elf.PT_INTERP })
}

// headOf returns the first bytes of a file.
func headOf(file string) ([]byte, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	return readHead(f)
}

// headIn is like headOf, but does not follow links out of root.
func headIn(root *os.Root, file string) ([]byte, error) {
	f, err := root.Open(file)
	if err != nil {
		return nil, err
	}
	return readHead(f)
}

func readHead(f *os.File) ([]byte, error) {
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, headSize))
}

// executablesBelow returns the programs in a folder and its subfolders, by relative path. The
// folder is untrusted, so links are not followed and unreadable files are skipped.
func executablesBelow(folder string) (map[string]executable, error) {
	root, err := os.OpenRoot(folder)
	if err != nil {
		return nil, err
	}
	defer root.Close()
	found := map[string]executable{}
	err = fs.WalkDir(root.FS(), ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrPermission):
			return nil
		case err != nil:
			return err
		case entry.IsDir() && path != "." && (isHiddenFromBuilds(entry.Name()) || tooDeep(path)):
			return fs.SkipDir
		case !entry.Type().IsRegular() || isLibrary(entry.Name()) || entry.Name() == theGrader+exeSuffix:
			return nil
		}
		info, err := entry.Info()
		if err != nil || !isExecutable(info) {
			return err
		}
		if head, err := headIn(root, path); err == nil && isProgram(head) {
			found[path] = executable{size: info.Size(), modified: info.ModTime()}
		}
		return nil
	})
	return found, err
}

// theGrader is skipped because a repository with an exported GitHub check contains that program.
const theGrader = "isrgrade"

func isHiddenFromBuilds(folder string) bool {
	return strings.HasPrefix(folder, ".") || folder == "node_modules"
}

// tooDeep reports whether a relative path is nested more deeply than a submission may be.
func tooDeep(folder string) bool {
	return strings.Count(folder, "/") >= maxDepth
}

// isProgram reports whether head begins a script or an executable for this machine.
func isProgram(head []byte) bool {
	kind := kindOf(head)
	return kind == nativeFile || kind == scriptFile
}

func isLibrary(name string) bool {
	return strings.HasSuffix(name, ".so") || strings.Contains(name, ".so.") || strings.HasSuffix(name, ".dylib")
}

// executableFolder recognizes a folder whose only program needs no build.
func executableFolder(folder string) (recipe, bool, error) {
	found, err := executablesBelow(folder)
	if err != nil || len(found) == 0 {
		return recipe{}, false, err
	}
	names := slices.Sorted(maps.Keys(found))
	name := names[0]
	if len(names) > 1 {
		main, ok := mostTelling(names, nil, stem)
		if !ok {
			return recipe{}, false, &UsageError{What: "there are several executables: " + listed(names), Remedy: "hand in one of them"}
		}
		name = main
	}
	head, err := headOf(filepath.Join(folder, name))
	if err != nil {
		return recipe{}, false, err
	}
	return recipe{language: readyLanguage(head), sources: []string{name}}, true, nil
}
