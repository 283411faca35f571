package gencmd

import (
	"errors"
	"testing"

	"isrgrade/cmd/isrgrade/internal/export"
)

func TestASuiteMayHave16MiBInAFileAnd64MiBInAll(t *testing.T) {
	data := make([]byte, 16<<20+1)
	tooLarge, full, tiny := export.File{Data: data}, export.File{Data: data[1:]}, export.File{Data: data[:1]}
	for why, test := range map[string]struct {
		files     []export.File
		isRefused bool
	}{
		"at both limits":         {[]export.File{full, full, full, full}, false},
		"one file too large":     {[]export.File{tooLarge}, true},
		"a byte too much in all": {[]export.File{full, full, full, full, tiny}, true},
	} {
		if err := checkSize(test.files); errors.Is(err, errTooLarge) != test.isRefused {
			t.Errorf("%s: got the error %v; want a refusal: %t", why, err, test.isRefused)
		}
	}
}
