package intake

import (
	"strings"
	"testing"
)

func TestWhichProgramALocalCheckTakesBesideAProject(t *testing.T) {
	// In these names, "main" marks the project, and "test" a minor program; see [stagedOf].
	for _, row := range []struct {
		name, programs, project string
		isBackup                bool
		want                    string
	}{
		{"the Makefile works", "main 50, test 80", "Makefile", false, "main 50"},
		{"only the file works", "main crashes, test 80", "Makefile", false, "test 80"},
		{"neither works", "main crashes, test crashes", "Makefile", false, "main crashes"},
		{"the file belongs to another project", "main crashes, test 80", "old/Makefile", false, "main crashes"},
		{"the file is a backup", "main crashes, test 80", "Makefile", true, "main crashes"},
	} {
		t.Run(row.name, func(t *testing.T) {
			s := stagedOf(row.programs)
			s.Candidates[0].Submission.Program.Name = "Makefile"
			s.Candidates[1].Submission.Program.Project = row.project
			s.Candidates[1].Submission.Program.TestOrBackup = row.isBackup
			got, err := s.ChooseLocal(t.Context(), new(testerByName))
			if err != nil || got.Name != row.want || (got.Note != "") != strings.HasPrefix(row.want, "test") {
				t.Errorf("got %q with the note %q and the error %v, want %q", got.Name, got.Note, err, row.want)
			}
		})
	}
}

func TestALocalCheckStopsAtAFaultOfTheMachine(t *testing.T) {
	s := stagedOf("main crashes, test error")
	if _, err := s.ChooseLocal(t.Context(), new(testerByName)); err == nil {
		t.Error("the error of the project's main file is lost")
	}
}

func TestALocalCheckListsOtherProgramsButNoModules(t *testing.T) {
	s := stagedOf("main 50, 80, test module, test backup")
	s.Candidates[3].Submission.Program.TestOrBackup = true
	got, err := s.ChooseLocal(t.Context(), new(testerByName))
	if others := strings.Join(got.Others, ", "); err != nil || others != "80, test backup" {
		t.Errorf("got %q and the error %v", others, err)
	}
}

func TestALocalCheckTriesNoModuleOfAPackageThatAnswers(t *testing.T) {
	for _, row := range []struct {
		name, programs, want string
		triesOthers          bool
	}{
		{"the package answers", "50, test module, test other", "package", false},
		{"only a module answers", "crashes, test 80", "test 80", true},
		{"the package is the starter", "starter, test 80", "test 80", true},
		{"there is another program", "50, 80", "80", true},
	} {
		s := stagedOf(row.programs)
		s.Candidates[0].Product, s.Candidates[0].Name = s.Candidates[0].Name, "package/__main__.py"
		tester := new(testerByName)
		got, err := s.ChooseLocal(t.Context(), tester)
		if err != nil || strings.TrimSuffix(got.Name, "/__main__.py") != row.want ||
			tester.runs > 1 != row.triesOthers {
			t.Errorf("%s: got %q after %d trials, and the error %v", row.name, got.Name, tester.runs, err)
		}
	}
}
