package sourceline

import (
	"slices"
	"testing"
)

const addr2lineOutput = "??:0\n/b/./log.c:12 (discriminator 3)\nsupport.c:?\n/b/main.c:9\n"

func TestNativeStack(t *testing.T) {
	inner, outer := Frame{"/b/log.c", 12}, Frame{"/b/main.c", 9}
	for stderr, want := range map[string][]Frame{
		"/b/printed.c:1\nisrgrade: stack\n" + addr2lineOutput: {inner, outer},
		"\nisrgrade: loop\n" + addr2lineOutput:                {outer, inner},
		"/b/printed.c:1\nisrgrade: stack\n":                   nil, // addr2line is missing
		addr2lineOutput:                                       nil,
	} {
		if got := NativeStack(stderr); !slices.Equal(got, want) {
			t.Errorf("%q: got %v, want %v", stderr, got, want)
		}
	}
}

func FuzzNativeStack(f *testing.F) {
	f.Add("\nisrgrade: loop\n" + addr2lineOutput)
	empty := f.TempDir()
	f.Fuzz(func(t *testing.T, stderr string) {
		if location, found := FirstProgramLine(empty, NativeStack(stderr)...); found {
			t.Errorf("an empty folder has the location %+v", location)
		}
	})
}
