package archive

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestATarArchiveIsReadToItsEnd(t *testing.T) {
	one, zeros := tarOf(t, 0, testItem{name: "a.c", mode: 0o644, text: "int x;"}), make([]byte, 10240)
	damaged := gzipped(t, slices.Concat(one, zeros))
	damaged[len(damaged)-8]++ // the first byte of the checksum
	for situation, test := range map[string]struct {
		content []byte
		refusal string
	}{
		"padded, as GNU tar writes it":            {slices.Concat(one, zeros), ""},
		"padded after compression, as by bsdtar":  {slices.Concat(gzipped(t, one), zeros), ""},
		"compressed in two parts":                 {slices.Concat(gzipped(t, one[:100]), gzipped(t, one[100:])), ""},
		"two archives joined":                     {slices.Concat(one, zeros, one), "a second tar archive"},
		"two compressed archives joined":          {slices.Concat(gzipped(t, one), gzipped(t, one)), "a second tar"},
		"a checksum that does not fit the source": {damaged, "damaged"},
	} {
		_, err := unpackBytes(t, "a.tar", test.content)
		if (err == nil) != (test.refusal == "") || !strings.Contains(fmt.Sprint(err), test.refusal) {
			t.Errorf("%s: the error is %v; want %q", situation, err, test.refusal)
		}
	}
}
