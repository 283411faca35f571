package e2e

import (
	"os/exec"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"isrgrade/internal/testing/tier"
)

func TestEvalReleaseBuildsWhatTodaysToolsBuild(t *testing.T) {
	tier.Eval(t)
	needsReleaseTools(t)
	for _, tool := range []string{"g++", "cmake", "ninja", "rustc", "javac", "go", "node", "tsx"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skipf("the comparison needs %s: %v", tool, err)
		}
	}
	archive, err := txtar.ParseFile("testdata/todays_forms.txtar")
	if err != nil {
		t.Fatal(err)
	}
	class := t.TempDir()
	for _, file := range archive.Files {
		writeFile(t, class, file.Name, string(file.Data))
	}
	compareRightPrograms(t, class)
}
