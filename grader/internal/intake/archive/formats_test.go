package archive

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ulikunitz/xz"
	"pgregory.net/rapid"
)

// sevenZip frames packed data and a header as 7zFormat.txt describes.
func sevenZip(data, header string) []byte {
	start := binary.LittleEndian.AppendUint64(nil, uint64(len(data)))
	start = binary.LittleEndian.AppendUint64(start, uint64(len(header)))
	start = binary.LittleEndian.AppendUint32(start, crc32.ChecksumIEEE([]byte(header)))
	out := binary.LittleEndian.AppendUint32([]byte("7z\xbc\xaf\x27\x1c\x00\x04"), crc32.ChecksumIEEE(start))
	return append(append(out, start...), data+header...)
}

// sevenZipHeader describes one short file that was packed with the given coder.
func sevenZipHeader(name, text, coder string) string {
	size := string(rune(len(text)))
	wide := strings.Join(strings.Split(name, ""), "\x00") + "\x00\x00\x00"
	return "\x01\x04\x06\x00\x01\x09" + size + "\x00\x07\x0b\x01\x00\x01" + coder + "\x0c" + size + "\x00\x00" +
		"\x05\x01\x11" + string(rune(len(wide)+1)) + "\x00" + wide + "\x00\x00"
}

const storeCoder = "\x01\x00"

func sevenZipOf(name, text string) []byte {
	return sevenZip(text, sevenZipHeader(name, text, storeCoder))
}

func xzOf(t *testing.T, content []byte) []byte {
	t.Helper()
	var out bytes.Buffer
	w, err := xz.WriterConfig{DictCap: 4096}.NewWriter(&out)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(content); errors.Join(err, w.Close()) != nil {
		t.Fatal("cannot compress")
	}
	return out.Bytes()
}

func TestFormatsAndCodePagesAreRead(t *testing.T) {
	file := func(name string) testItem { return testItem{name: name, mode: 0o644, text: "x"} }
	for _, test := range []struct {
		name    string
		content []byte
		want    string
	}{
		{"a.tar.xz", xzOf(t, tarOf(t, 0, file("a.c"))), "a.c"},
		{"a.7z", sevenZipOf("a.c", "x"), "a.c"},
		{"renamed.zip", sevenZipOf("a.c", "x"), "a.c"},
		{"uncompressed.tar.gz", tarOf(t, 0, file("a.c")), "a.c"},
		{"cp437.zip", zipOf(t, file("L\x94sung/a.c")), "Lösung/a.c"},
		{"gbk.zip", zipOf(t, file("\xd7\xf7\xd2\xb5/a.c")), "作业/a.c"},
	} {
		target, err := unpackBytes(t, test.name, test.content)
		if text, _ := os.ReadFile(filepath.Join(target, test.want)); err != nil || string(text) != "x" {
			t.Errorf("%s: %s holds %q (%v); want x", test.name, test.want, text, err)
		}
	}
}

func TestARefusalNamesItsCause(t *testing.T) {
	const fourBillion = "\xf0\xff\xff\xff\xff"
	for _, test := range []struct {
		name    string
		content []byte
		want    string
	}{
		{"a.rar", []byte("Rar!\x1a\x07\x01\x00"), "RAR archives are not supported"},
		{"rar.zip", []byte("Rar!\x1a\x07\x01\x00"), "RAR archives are not supported"},
		{"a.c.gz", gzipped(t, bytes.Repeat([]byte("int x;\n"), 100)), "single compressed file"},
		{"files.7z", sevenZip("", "\x01\x05"+fourBillion), "more than 100 files"},
		{"streams.7z", sevenZip("", "\x01\x04\x06\x00"+fourBillion), "more than 100 files"},
		{"dictionary.7z", sevenZip("x", sevenZipHeader("a", "x", "\x21\x21\x01\x28")), "memory"},
		{"password.7z", sevenZip("x", sevenZipHeader("a", "x", "\x04"+methodAES)), "encrypted"},
		{"out.7z", sevenZipOf("../a", "x"), "leads out"},
	} {
		_, err := unpackBytes(t, test.name, test.content)
		if _, refused := errors.AsType[*RefusedError](err); !refused || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: the error is %v; want a refusal with %q", test.name, err, test.want)
		}
	}
}

func TestLimitsHoldForAllArchivesTogether(t *testing.T) {
	file := filepath.Join(t.TempDir(), "a.zip")
	if err := os.WriteFile(file, zipOf(t, testItem{name: "a", mode: 0o644, text: "123456"}), 0o644); err != nil {
		t.Fatal(err)
	}
	u := NewUnpacker(Limits{Packed: 1 << 20, Unpacked: 10, Items: 10})
	if first, second := u.UnpackExcept(file, t.TempDir(), skipNothing), u.UnpackExcept(file, t.TempDir(), skipNothing); first != nil || second == nil {
		t.Errorf("the errors are %v and %v; want the second refused", first, second)
	}
}

func TestADamaged7zHeaderIsAlwaysARefusal(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		header := []byte(sevenZipHeader("a.c", "x", storeCoder))
		header[rapid.IntRange(0, len(header)-1).Draw(r, "at")] = rapid.Byte().Draw(r, "byte")
		_, err := unpackBytes(t, "a.7z", sevenZip("x", string(header)))
		if _, refused := errors.AsType[*RefusedError](err); err != nil && !refused {
			r.Fatal(err)
		}
	})
}

func TestAValidXZFileIsNeverCalledDamaged(t *testing.T) {
	// The block header, as the xz format's specification describes it, follows 12 bytes of stream header.
	withBlockHeader := func(header string) []byte {
		content := xzOf(t, tarOf(t, 0, testItem{name: "a.c", text: "x"}))
		copy(content[12:], binary.LittleEndian.AppendUint32([]byte(header), crc32.ChecksumIEEE([]byte(header))))
		return content
	}
	for header, want := range map[string]string{
		"\x02\x01\x04\x00\x21\x01\x00\x00": "BCJ",
		"\x02\x00\x21\x01\x25\x00\x00\x00": "memory", // a dictionary of 1536 MiB
	} {
		if _, err := unpackBytes(t, "a.tar.xz", withBlockHeader(header)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error is %v; want a refusal with %q", err, want)
		}
	}
}

func TestSkippedAndBadItemsDoNotRefuseATar(t *testing.T) {
	file, target := filepath.Join(t.TempDir(), "a.tar.gz"), t.TempDir()
	large := strings.Repeat("0", 2*int(narrowLimits().Unpacked))
	content := tarOf(t, 0, testItem{name: "venv", text: large}, testItem{name: "../up"}, testItem{name: "1:2 notes"}, testItem{name: "a.c", text: "x"})
	if err := os.WriteFile(file, gzipped(t, content), 0o644); err != nil {
		t.Fatal(err)
	}
	u, bad := NewUnpacker(narrowLimits()), ""
	u.OnBadItem = func(name string, _ *RefusedError) { bad += name }
	err := u.UnpackExcept(file, target, func(item Item) bool { return item.Name == "venv" })
	if entries, _ := os.ReadDir(target); err != nil || len(entries) != 2 || bad != "../up" {
		t.Errorf("unpacked %v and left out %q (%v); want two files and ../up", entries, bad, err)
	}
}
