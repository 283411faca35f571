package intake

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
)

type files = map[string]string

// zipped packs files. A text that begins with "->" is a link.
func zipped(contents files) string {
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for _, name := range slices.Sorted(maps.Keys(contents)) {
		header := &zip.FileHeader{Name: name}
		text, isLink := strings.CutPrefix(contents[name], "->")
		if isLink {
			header.SetMode(fs.ModeSymlink | 0o777)
		}
		file, _ := w.CreateHeader(header)
		fmt.Fprint(file, text)
	}
	w.Close()
	return out.String()
}

// scores returns a Python program to which commentTester awards these points.
func scores(points int) string { return fmt.Sprintf("# scores %d\n", points) }

// stageFiles stages the only submission in a class folder with these files.
func stageFiles(t *testing.T, contents files, choice string) (Staged, error) {
	t.Helper()
	folder := t.TempDir()
	for name, text := range contents {
		makeFile(t, filepath.Join(folder, name), text)
	}
	found, err := Find(folder, skipNothing)
	if err != nil || len(found.Submissions) != 1 {
		t.Fatalf("found %d submissions: %v", len(found.Submissions), err)
	}
	return Stage(WithNeutralFileName(found.Submissions[0].Uploads), choice, t.TempDir())
}

// commentTester is a Tester that reads a program's score from its first comment.
type commentTester struct {
	tried  map[string]bool // by name
	scored int
}

func (*commentTester) Products(context.Context, Candidate) []string { return nil }

func (tester *commentTester) Try(_ context.Context, c Candidate, score bool) (Trial, error) {
	if tester.tried == nil {
		tester.tried = map[string]bool{}
	}
	tester.tried[c.Name] = true
	file := c.Submission.Path
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		file = filepath.Join(file, c.Submission.Program.Name)
	}
	text, err := os.ReadFile(file)
	var trial Trial
	read, _ := fmt.Sscanf(string(text), "# scores %d", &trial.Score)
	trial.Answers = read == 1
	if !score {
		return Trial{Answers: trial.Answers}, err
	}
	trial.Right = trial.Score == 100
	if trial.Answers {
		tester.scored++
	}
	return trial, err
}

func TestChosenProgramAndDoubts(t *testing.T) {
	const first, second = "41-62 - Jo - Mar 1, 2026 930 AM - ", "41-62 - Jo - Mar 1, 2026 935 AM - "
	right := zipped(files{"p/a.py": scores(100)})
	report := zipped(files{"report.pdf": ""})
	code := strings.Repeat("if (late) {\n  leave(follower);\n}\n", 5)
	manyModules := files{"hw/a.py": scores(100)}
	for i := range 10_100 {
		manyModules[fmt.Sprintf("hw/node_modules/p/%d.js", i)] = ""
	}
	for why, test := range map[string]struct {
		files          files
		choice, graded string
		doubts         []string // kind and program
	}{
		"a single file is anonymous":      {files: files{"jo.py": ""}, graded: "program.py"},
		"a source saved as text":          {files: files{"jo/leader.py.txt": "", "jo/notes.txt": ""}, graded: "leader.py"},
		"a zip beside a script":           {files{"jo_8_90_a.zip": right, "jo_8_91_plot.py": "#"}, "", "a.zip/p/a.py", []string{"unused plot.py"}},
		"a zip in a folder":               {files: files{"jo/a.zip": right, "jo/report.pdf": ""}, graded: "a.zip/p/a.py"},
		"a zip in a zip":                  {files: files{"jo.zip": zipped(files{"d/in.zip": right})}, graded: "d/in.zip/p/a.py"},
		"the better of two":               {files{"jo_8_90_b.py": scores(100), "jo_8_91_main.py": scores(70)}, "", "b.py", []string{"choice main.py"}},
		"the main one of two equals":      {files: files{"jo_8_99_main.py": scores(70), "jo_8_100_b.py": scores(70)}, graded: "main.py"},
		"a second upload replaces":        {files: files{"jo_8_90_a.py": scores(100), "jo_8_91_a-1.py": scores(70)}, graded: "program.py"},
		"numbered files are two":          {files{"jo_8_90_t-1.py": scores(100), "jo_8_91_t-2.py": "#"}, "", "t-1.py", []string{"unused t-2.py"}},
		"a better test":                   {files{"jo/main.py": scores(70), "jo/test/a.py": scores(80)}, "", "test/a.py", []string{"choice main.py"}},
		"a better backup":                 {files{"jo/a.py": scores(70), "jo/a.py.bak": scores(80)}, "", "a.py.bak", []string{"choice a.py"}},
		"no test after a right program":   {files{"jo/main.py": scores(70), "jo/x.py": scores(100), "jo/y.py": scores(80), "jo/test.py": scores(60)}, "", "x.py", []string{"choice main.py", "choice y.py"}},
		"a module is no candidate":        {files: files{"jo/a.py": scores(70) + "import b", "jo/b.py": "", "jo/tests/c.py": ""}, graded: "a.py"},
		"named like a test":               {files{"jo/test.py": scores(100), "jo/plot.py": "#"}, "", "test.py", []string{"unused plot.py"}},
		"a later report":                  {files: files{first + "a.py": "", second + "report.pdf": ""}, graded: "a.py"},
		"a later, worse program":          {files: files{first + "a.py": scores(100), second + "b.py": scores(70)}, graded: "b.py"},
		"a later RAR":                     {files{first + "a.py": "", second + "b.rar": "Rar!\x1a\x07"}, "", "a.py", []string{"unused "}},
		"a later zip of a report":         {files: files{"jo_8_90_a.zip": right, "jo_8_91_a-1.zip": report}, graded: "a.zip/p/a.py"},
		"and a program before it":         {files: files{"jo_8_89_a.zip": right, "jo_8_90_a-1.zip": zipped(files{"b.py": scores(70)}), "jo_8_91_a-2.zip": report}, graded: "a-1.zip/b.py"},
		"a later, damaged zip":            {files{"jo_8_90_a.zip": right, "jo_8_91_a-1.zip": "PK"}, "", "a.zip/p/a.py", []string{"unused "}},
		"a later header":                  {files{first + "a.c": "", second + "a.h": ""}, "", "a.c", []string{"unused "}},
		"later code without an extension": {files{first + "a.py": "", second + "leader": code}, "", "a.py", []string{"unused "}},
		"code saved as text":              {files{"jo/a.py": "", "jo/fixed.txt": code}, "", "a.py", []string{"unused "}},
		"prose, traces and build files": {files: files{
			"jo/a.py": "", "jo/README": strings.Repeat("It works.\n", 20), "jo/in.txt": strings.Repeat("t=1 APPEND 2\n", 20), "jo/Dockerfile": code,
		}, graded: "a.py"},
		"a notebook beside it":     {files{"jo/a.py": "", "jo/b.ipynb": ""}, "", "a.py", []string{"unused "}},
		"the instructor's file":    {files{"jo_8_90_b.py": scores(100), "jo_8_91_c.py": scores(70)}, "c.py", "c.py", nil},
		"the instructor's attempt": {files{first + "a.py": "", second + "b.py": ""}, first + "a.py", "a.py", nil},
		"a virtual environment": {files: files{"jo.zip": zipped(files{
			"a.py": "", ".venv/bin/python": "->python3", "my env/pyvenv.cfg": "", "my env/lib64": "->lib", "my env/bin/tool.py": "",
		})}, graded: "a.py"},
		"too many modules": {files: files{"jo.zip": zipped(manyModules)}, graded: "hw/a.py"},
	} {
		t.Run(why, func(t *testing.T) {
			staged, err := stageFiles(t, test.files, test.choice)
			if err != nil {
				t.Fatal(err)
			}
			choice, err := staged.Choose(t.Context(), new(commentTester))
			var doubts []string
			for _, doubt := range choice.Doubts {
				doubts = append(doubts, doubt.Kind+" "+doubt.Program)
			}
			if err != nil || choice.Name != test.graded || !slices.Equal(doubts, test.doubts) {
				t.Errorf("graded %q with doubts %q (%v); want %q and %q", choice.Name, doubts, err, test.graded, test.doubts)
			}
			if noted := len(staged.Notes) > 0; noted != (why == "too many modules") {
				t.Errorf("the notes are %q", staged.Notes)
			}
		})
	}
}

func TestFilesThatTheProgramNeedsKeepTheirNames(t *testing.T) {
	for why, test := range map[string]struct {
		files files
		want  string
	}{
		"Canvas numbered a file":  {files{"jo_8_90_a-1.c": `#include "log.h"`, "jo_8_91_log-2.h": ""}, "log.h"},
		"it did so twice":         {files{"jo_8_90_a.c": `#include "log.h"`, "jo_8_91_log-1.h": "", "jo_8_92_log-2.h": ""}, "log.h"},
		"the student numbered it": {files{"jo_8_90_a.c": `#include "log-2.h"`, "jo_8_91_log-2.h": ""}, "log-2.h"},
		"a vendored module":       {files{"jo.zip": zipped(files{"a.js": "", "node_modules/m/index.js": "", "node_modules/.bin/m": "->../m/index.js"})}, "node_modules/m/index.js"},
	} {
		staged, err := stageFiles(t, test.files, "")
		if err == nil {
			_, err = os.Stat(filepath.Join(staged.Parts[0].Path, test.want))
		}
		if err != nil {
			t.Errorf("%s: %v", why, err)
		}
	}
}

func TestAnEarlierAttemptsProgramIsOffered(t *testing.T) {
	const earlier = "41-62 - Jo - Mar 1, 2026 930 AM - a.py"
	staged, err := stageFiles(t, files{earlier: "", "41-62 - Jo - Mar 2, 2026 930 AM - plot.py": ""}, "")
	if got, _ := staged.EarlierAttempts(t.Context(), new(commentTester)); err != nil || len(got) != 1 || got[0].Kind != result.DoubtAttempt || got[0].Upload != 1 {
		t.Errorf("the doubts are %+v (%v)", got, err)
	}
}

func TestSeveralEarlierAttemptsAreOffered(t *testing.T) {
	const day = "41-62 - Jo - Mar %d, 2026 930 AM - a.py"
	uploads := files{}
	for i := range 6 {
		uploads[fmt.Sprintf(day, i+1)] = ""
	}
	staged, err := stageFiles(t, uploads, "")
	var got []string
	doubts, _ := staged.EarlierAttempts(t.Context(), new(commentTester))
	for _, doubt := range doubts {
		got = append(got, fmt.Sprintf(day, doubt.Upload))
	}
	if want := []string{fmt.Sprintf(day, 5), fmt.Sprintf(day, 4), fmt.Sprintf(day, 3)}; err != nil || !slices.Equal(got, want) {
		t.Errorf("offered %q (%v); want %q", got, err, want)
	}
}

func TestCandidatesBeyondTheLimitAreListedButNotRun(t *testing.T) {
	many := files{"jo/leader.py": scores(50)}
	for i := range 40 {
		many[fmt.Sprintf("jo/a%02d.py", i)] = scores(50)
	}
	staged, err := stageFiles(t, many, "")
	if err != nil {
		t.Fatal(err)
	}
	var tester commentTester
	choice, _ := staged.Choose(t.Context(), &tester)
	runs := len(tester.tried)
	if runs != 16 || choice.Name != "leader.py" || len(choice.Doubts) == 0 || !strings.Contains(choice.Doubts[0].Text, "not tried") {
		t.Errorf("graded %s after %d runs, with doubts %+v", choice.Name, runs, choice.Doubts)
	}
}

func TestTheOnlyProgramThatAnswersIsNotScored(t *testing.T) {
	staged, err := stageFiles(t, files{"jo/a.py": scores(70) + "import b", "jo/b.py": "#", "jo/test.py": "#"}, "")
	if err != nil {
		t.Fatal(err)
	}
	var tester commentTester
	if choice, _ := staged.Choose(t.Context(), &tester); choice.Name != "a.py" || len(tester.tried) != 3 || tester.scored > 0 {
		t.Errorf("graded %s, after trying %v and scoring %d", choice.Name, tester.tried, tester.scored)
	}
}

func TestDependenciesDoNotCountAgainstTheLimit(t *testing.T) {
	many := files{"jo/leader.py": scores(50), "jo/draft/test.py.txt": scores(100), "jo/tools/pyvenv.cfg": ""}
	for i := range 20 {
		for _, name := range []string{"node_modules/p/%d.js", "vendor/%d.py", "vendor/%d.py.bak", "vendor/bin/%d", "tools/bin/%d.py"} {
			many["jo/"+fmt.Sprintf(name, i)] = "#!/bin/sh\n"
		}
	}
	staged, err := stageFiles(t, many, "")
	if err != nil {
		t.Fatal(err)
	}
	if choice, err := staged.Choose(t.Context(), new(commentTester)); err != nil || choice.Name != "draft/test.py" {
		t.Errorf("graded %s (%v); want draft/test.py", choice.Name, err)
	}
}

func TestACourseFolderHasOnlyItsEntryPoint(t *testing.T) {
	staged, err := stageFiles(t, files{
		"jo/.shipthatcode.json": `{"language": "python", "entrypoint": "main.py"}`,
		"jo/main.py":            scores(50), "jo/main.py.bak": scores(100), "jo/old/a.py": scores(100), "jo/solve": "#!/bin/sh\n",
	}, "")
	if names := namesOf(staged.Candidates); err != nil || !slices.Equal(names, []string{"main.py"}) {
		t.Errorf("the programs are %q (%v); want main.py", names, err)
	}
}

// productTester is a Tester for one build, whose products are a, b, c and so on, with these trials.
type productTester []Trial

func (trials productTester) Products(context.Context, Candidate) []string {
	return strings.Split("abcdefghijklm"[:len(trials)], "")
}

func (trials productTester) Try(_ context.Context, c Candidate, _ bool) (Trial, error) {
	return trials[c.Product[0]-'a'], nil
}

func TestChoosePicksTheBestProductOfABuild(t *testing.T) {
	silent, starter := Trial{}, Trial{Answers: true, IsStarter: true, Score: 10}
	scoring := func(points result.Points) Trial { return Trial{Answers: true, Score: points} }
	for why, test := range map[string]struct {
		products productTester
		want     string
		scores   []result.Points
	}{
		"the highest score":       {productTester{scoring(70), silent, scoring(100)}, "c", []result.Points{70, 100}},
		"the first of equals":     {productTester{silent, scoring(70), scoring(70)}, "b", []result.Points{70, 70}},
		"any work before starter": {productTester{starter, scoring(0)}, "b", []result.Points{0}},
		"starter before silence":  {productTester{silent, starter}, "b", nil},
		"the default if none":     {productTester{silent, silent}, "", nil},
		"only nine are run":       {append(make(productTester, 8), scoring(1), scoring(2)), "i", []result.Points{1}},
	} {
		choice, err := InPlace(toolchain.Submission{Path: "Main.java"}).Choose(t.Context(), test.products)
		if err != nil || choice.Product != test.want || !slices.Equal(choice.ProductScores, test.scores) {
			t.Errorf("%s: chose %q of the scores %v (%v); want %q of %v", why, choice.Product, choice.ProductScores, err, test.want, test.scores)
		}
	}
}

func TestStageErrors(t *testing.T) {
	nested := zipped(files{"a.py": ""})
	for range maxNesting {
		nested = zipped(files{"a.zip": nested})
	}
	if _, err := stageFiles(t, files{"jo.zip": nested}, ""); !errors.As(err, new(*archive.RefusedError)) {
		t.Errorf("nested without end: %v", err)
	}
	if _, err := stageFiles(t, files{"jo.zip": zipped(files{"a.py": "->/etc/passwd"})}, ""); !errors.As(err, new(*archive.RefusedError)) {
		t.Errorf("a link: %v", err)
	}
	if _, err := stageFiles(t, files{"jo/a.py": ""}, "b.py"); !errors.As(err, new(*NoSuchProgramError)) || !strings.Contains(err.Error(), "a.py") {
		t.Errorf("an unknown choice: %v", err)
	}
}
