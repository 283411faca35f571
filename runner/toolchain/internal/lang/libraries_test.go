package lang

import (
	"path/filepath"
	"testing"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

func TestAcceptedProgramsUseNoLibrary(t *testing.T) {
	files, _ := filepath.Glob("../../../../submissions/*/accepted/*.*")
	if len(files) == 0 {
		t.Fatal("found no programs")
	}
	for _, file := range files {
		l := OfSource(file)
		if names := l.Libraries(l.WithoutComments(fileinfo.TextOf(file))); len(names) > 0 {
			t.Errorf("%s uses %q", file, names)
		}
	}
}
