package lang

import (
	"encoding/binary"
	"io/fs"
	"os"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

// This file finds the main methods in Java class files. Their format is defined in chapter 4 of The Java
// Virtual Machine Specification, which also has the names u1, u2 and u4 for numbers of that many bytes.

const (
	classMagic       = 0xCAFEBABE
	accPrivate       = 0x0002
	accStatic        = 0x0008
	mainDescriptor   = "([Ljava/lang/String;)V"
	noArgsDescriptor = "()V"
	java25           = 69 // the major version from which main may be an instance method without arguments

	// Tags of the constant pool.
	tagUTF8   = 1
	tagLong   = 5
	tagDouble = 6
)

// constantSizes maps the tag of a constant to the number of bytes that follow it. A constant with tagUTF8
// states its own length.
var constantSizes = map[byte]int{
	3: 4, 4: 4, 5: 8, 6: 8, 7: 2, 8: 2, 9: 4, 10: 4, 11: 4, 12: 4, 15: 3, 16: 2, 17: 4, 18: 4, 19: 2, 20: 2,
}

// classesWithMain returns the sorted names of the classes below folder that java can start.
func classesWithMain(folder string) ([]string, error) {
	root, err := os.OpenRoot(folder)
	if err != nil {
		return nil, err
	}
	defer root.Close()
	var classes []string
	err = fs.WalkDir(root.FS(), ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && fileinfo.TooDeep(path) {
			return fs.SkipDir
		}
		if err != nil || !entry.Type().IsRegular() || !strings.HasSuffix(path, ".class") {
			return err
		}
		content, err := root.ReadFile(path)
		if err != nil {
			return err
		}
		if hasMain(content) {
			classes = append(classes, strings.ReplaceAll(strings.TrimSuffix(path, ".class"), "/", "."))
		}
		return nil
	})
	slices.Sort(classes)
	return classes, err
}

// hasMain reports whether a class file has a main method that java would start.
func hasMain(content []byte) bool {
	r := classReader{rest: content}
	if r.u4() != classMagic {
		return false
	}
	r.skip(2) // minor version
	major := r.u2()
	texts := r.readConstants()
	r.skip(6)          // the fields access_flags, this_class and super_class
	r.skip(2 * r.u2()) // interfaces
	r.readMembers(nil) // fields
	found := false
	r.readMembers(func(access int, name, descriptor int) {
		found = found || texts[name] == "main" && isStartable(access, texts[descriptor], major)
	})
	return found && !r.failed
}

func isStartable(access int, descriptor string, major int) bool {
	switch {
	case access&accPrivate != 0:
		return false
	case access&accStatic != 0 && descriptor == mainDescriptor:
		return true
	}
	return major >= java25 && (descriptor == mainDescriptor || descriptor == noArgsDescriptor)
}

// classReader reads big-endian numbers. Past the end it returns zeros and sets failed.
type classReader struct {
	rest   []byte
	failed bool
}

func (r *classReader) take(n int) []byte {
	if n > len(r.rest) {
		r.failed = true
		r.rest = nil
		return make([]byte, min(n, 8))
	}
	taken := r.rest[:n]
	r.rest = r.rest[n:]
	return taken
}

func (r *classReader) skip(n int) { r.take(n) }

func (r *classReader) u1() byte { return r.take(1)[0] }

func (r *classReader) u2() int { return int(binary.BigEndian.Uint16(r.take(2))) }

func (r *classReader) u4() int { return int(binary.BigEndian.Uint32(r.take(4))) }

func (r *classReader) text() string { return string(r.take(r.u2())) }

// readConstants reads the constant pool and returns its text constants by index.
func (r *classReader) readConstants() map[int]string {
	texts := map[int]string{}
	count := r.u2()
	for i := 1; i < count && !r.failed; i++ {
		tag := r.u1()
		if tag == tagUTF8 {
			texts[i] = r.text()
			continue
		}
		size, known := constantSizes[tag]
		r.failed = r.failed || !known
		r.skip(size)
		if tag == tagLong || tag == tagDouble {
			i++ // a long or double takes two slots of the pool
		}
	}
	return texts
}

// readMembers reads the fields or the methods, and calls visit, if not nil, for each.
func (r *classReader) readMembers(visit func(access, name, descriptor int)) {
	for n := r.u2(); n > 0 && !r.failed; n-- {
		access, name, descriptor := r.u2(), r.u2(), r.u2()
		for attributes := r.u2(); attributes > 0 && !r.failed; attributes-- {
			r.skip(2) // the attribute's name
			r.skip(r.u4())
		}
		if visit != nil {
			visit(access, name, descriptor)
		}
	}
}
