package export

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestTheReadmeForGradescopeNamesTheChosenVisibility(t *testing.T) {
	files, err := Gradescope(nil, 0, "after_due_date", time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	readme := string(files[slices.IndexFunc(files, func(f File) bool { return f.Name == "README.md" })].Data)
	if want := "Their tests have Gradescope's visibility `after_due_date`."; !strings.Contains(readme, want) {
		t.Errorf("the README lacks %q:\n%s", want, readme)
	}
}
