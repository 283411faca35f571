package class

import (
	"strings"
	"testing"
)

func TestAPageNamesTheNewEditionThoughItsCasesAreTheSame(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	s.plan.Grading.Edition = 2
	s.run()
	s.plan.Grading.Edition = 3
	s.run()
	if page := s.file("students/ada.html"); !strings.Contains(page, "edition 3") ||
		strings.Contains(page, "edition 2") {
		t.Error("the page does not name edition 3 alone")
	}
}
