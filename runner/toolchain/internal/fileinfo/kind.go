package fileinfo

import (
	"bytes"
	"debug/elf"
	"encoding/binary"
	"os"
	"path"
	"runtime"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
)

// headSize is enough for the header of an executable or the line of a shebang.
const headSize = 512

// fileKind is the kind of a file, according to its first bytes.
type fileKind int

const (
	otherFile fileKind = iota
	ScriptFile
	NativeFile  // an executable for this kind of machine
	ForeignFile // an executable for another kind of machine
)

// elfMachines maps the supported architectures to their ELF machine numbers.
var elfMachines = map[string]elf.Machine{"amd64": elf.EM_X86_64, "arm64": elf.EM_AARCH64}

// elfMachineOffset is the position of the two-byte field e_machine in an ELF header.
const elfMachineOffset = 18

// KindOf returns the kind of a file that begins with head.
func KindOf(head []byte) fileKind {
	switch {
	case bytes.HasPrefix(head, []byte("#!")):
		return ScriptFile
	case bytes.HasPrefix(head, []byte(elf.ELFMAG)) && len(head) >= elfMachineOffset+2:
		return nativeIf(runtime.GOOS == "linux" && elfMachine(head) == elfMachines[runtime.GOARCH])
	case isMachO(head):
		return nativeIf(runtime.GOOS == "darwin")
	case bytes.HasPrefix(head, []byte("MZ")):
		return nativeIf(runtime.GOOS == "windows")
	}
	return otherFile
}

func nativeIf(runsHere bool) fileKind {
	if runsHere {
		return NativeFile
	}
	return ForeignFile
}

// elfMachine reads e_machine, in the byte order that the header states.
func elfMachine(head []byte) elf.Machine {
	if elf.Data(head[elf.EI_DATA]) == elf.ELFDATA2MSB {
		return elf.Machine(binary.BigEndian.Uint16(head[elfMachineOffset:]))
	}
	return elf.Machine(binary.LittleEndian.Uint16(head[elfMachineOffset:]))
}

// isMachO reports whether head begins a 64-bit or universal Mach-O file. A universal file has the same
// magic number as a Java class file. It is told apart by the next field, which is a small count of
// architectures, whereas a class file has its larger version number there.
func isMachO(head []byte) bool {
	const magic64, magicUniversal, maxArchitectures = 0xCFFAEDFE, 0xCAFEBABE, 20
	if len(head) < 8 {
		return false
	}
	magic, next := binary.BigEndian.Uint32(head), binary.BigEndian.Uint32(head[4:])
	return magic == magic64 || magic == magicUniversal && next < maxArchitectures
}

// IsDynamic reports whether file is a dynamically linked ELF program.
func IsDynamic(file string) bool {
	f, err := elf.Open(file)
	if err != nil {
		return false
	}
	defer f.Close()
	return slices.ContainsFunc(f.Progs, func(p *elf.Prog) bool { return p.Type == elf.PT_INTERP })
}

// IsProgram reports whether head, the first bytes of a file, is the start of a script or of an executable that this machine
// can run.
func IsProgram(head []byte) bool {
	kind := KindOf(head)
	return kind == NativeFile || kind == ScriptFile
}

// IsProgramFile reports whether file is a script or an executable for this machine.
func IsProgramFile(file string) bool {
	if !IsFile(file) {
		return false
	}
	head, _ := HeadOf(file)
	return IsProgram(head)
}

// IsUTF16 reports whether head begins with a UTF-16 byte order mark.
func IsUTF16(head []byte) bool {
	return bytes.HasPrefix(head, []byte{0xff, 0xfe}) || bytes.HasPrefix(head, []byte{0xfe, 0xff})
}

// Shebang returns the interpreter and its arguments from the first line of a script, without env.
// The result has at least one element, which may be empty.
func Shebang(head []byte) []string {
	line, _, _ := strings.Cut(strings.TrimPrefix(string(head), "#!"), "\n")
	words := strings.Fields(line)
	if len(words) > 1 && path.Base(words[0]) == "env" {
		words = words[1:]
		if len(words) > 1 && words[0] == "-S" {
			words = words[1:]
		}
	}
	if len(words) == 0 {
		return []string{""}
	}
	return words
}

// HeadOf returns the first bytes of a file.
func HeadOf(file string) ([]byte, error) { return osfile.ReadStart(os.Open, file, headSize) }
