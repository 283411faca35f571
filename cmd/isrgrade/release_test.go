package main

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/internal/tier"
)

// The previous release, and the row of the release before it in docs/upgrading.md.
const (
	previousCommit = "b450593"
	olderRow       = "\n| 1.1.0 |"
)

// releaseComparison holds what all generated classes share.
type releaseComparison struct {
	previous    string                    // the previous release's binary
	corrections string                    // the section of docs/upgrading.md
	programs    []*sampleProgram          // right and wrong in C, then in Python
	bare        map[*sampleProgram]string // the previous release's score for the program alone
}

// Both releases grade generated classes. This one must give each student the score of the program alone.
// Where the previous one gave another, docs/upgrading.md must name the cause.
func TestEvalReleaseChangesOnlyTheScoresThatTheDocsName(t *testing.T) {
	tier.Eval(t)
	needsReleaseTools(t)
	c := newReleaseComparison(t)
	first := numberInVariable(t, "ISRGRADE_SEED")
	for n := range numberInVariable(t, "ISRGRADE_SEEDS") {
		for i, layout := range classLayouts() {
			t.Run(fmt.Sprintf("seed-%d-%s", first+n, layout.name), func(t *testing.T) {
				random := rand.New(rand.NewPCG(first+n, uint64(i)))
				c.compare(t, layout, c.students(random, int((first+n)%1000)+i*generatedClassSize))
			})
		}
	}
}

func needsReleaseTools(t *testing.T) {
	t.Helper()
	for _, tool := range []string{"cc", "make", "python3", "git", "tar"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skipf("the comparison needs %s: %v", tool, err)
		}
	}
}

func numberInVariable(t *testing.T, name string) uint64 {
	t.Helper()
	number, err := strconv.ParseUint(cmp.Or(os.Getenv(name), "1"), 10, 64)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return number
}

func newReleaseComparison(t *testing.T) *releaseComparison {
	t.Helper()
	guide, err := os.ReadFile(filepath.Join(root, "docs", "upgrading.md"))
	if err != nil {
		t.Fatal(err)
	}
	section, _, found := strings.Cut(string(guide), olderRow)
	if !found {
		t.Fatalf("docs/upgrading.md has no row %q", olderRow)
	}
	c := &releaseComparison{previous: buildRelease(t, previousCommit), corrections: section, bare: map[*sampleProgram]string{}}
	for _, pair := range [][3]string{
		{"c", "accepted/leader.c", "wrong_answer/shrink-at-limit.c"},
		{"python", "accepted/leader.py", "wrong_answer/no-second-branch.py"},
	} {
		right, wrong := newSampleProgram(t, pair[0], pair[1], pair[2]), newSampleProgram(t, pair[0], pair[2], pair[1])
		right.backup, wrong.backup = wrong.source, wrong.starter
		c.programs = append(c.programs, right, wrong)
	}
	dir := t.TempDir()
	for i, program := range c.programs {
		writeFile(t, dir, fmt.Sprint("s", firstNumber+i, filepath.Ext(program.name)), program.source)
	}
	for i, score := range scoresOfClass(t, c.previous, dir, len(c.programs)) {
		if right := i%2 == 0; right != (score == "100") || score == "0" || score == noScore {
			t.Fatalf("program %d alone gets %s; want 100 for a right program, and some points for a wrong one", i, score)
		}
		c.bare[c.programs[i]] = score
	}
	return c
}

func mustRunIn(t *testing.T, dir string, words ...string) {
	t.Helper()
	command := exec.CommandContext(t.Context(), words[0], words[1:]...)
	command.Dir, command.Env = dir, append(os.Environ(), "CGO_ENABLED=0")
	if out, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", strings.Join(words, " "), err, out)
	}
}

func buildRelease(t *testing.T, commit string) string {
	t.Helper()
	dir := t.TempDir()
	mustRunIn(t, root, "git", "archive", "-o", filepath.Join(dir, "release.tar"), commit)
	mustRunIn(t, dir, "tar", "-xf", "release.tar")
	mustRunIn(t, dir, "go", "build", "-trimpath", "-buildvcs=false", "-o", "isrgrade", "./cmd/isrgrade")
	return filepath.Join(dir, "isrgrade")
}

func newSampleProgram(t *testing.T, language, file, other string) *sampleProgram {
	t.Helper()
	p := &sampleProgram{
		name: "leader" + filepath.Ext(file), starter: call(t, "starter", language).out,
		source: sourceOf(t, "submissions/isr/"+file), other: sourceOf(t, "submissions/isr/"+other),
	}
	if language != "c" {
		return p
	}
	dir := t.TempDir()
	writeFile(t, dir, p.name, p.other)
	mustRunIn(t, dir, "make", "leader.o", "leader")
	for name, target := range map[string]*string{"leader": &p.binary, "leader.o": &p.object} {
		data, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		*target = string(data)
	}
	return p
}

// students returns a small class. Each student has the kind of clutter that follows the previous
// student's, beginning with first, and half of them have a second kind.
func (c *releaseComparison) students(random *rand.Rand, first int) []generatedStudent {
	var students []generatedStudent
	kinds := len(clutterKinds())
	for i := range generatedClassSize {
		// Python is rarer than C, because it takes several times as long to grade.
		program := c.programs[oneOf(random, 0, 0, 0, 0, 2)+random.IntN(2)]
		student := generatedStudent{program, []int{(first + i) % kinds}, random.Uint64()}
		if second := random.IntN(2 * kinds); second < kinds && second != student.clutter[0] {
			student.clutter = append(student.clutter, second)
		}
		students = append(students, student)
	}
	return students
}

const generatedClassSize = 3

const noScore = "no score"

// scoresOfClass grades a class with the given binary, and returns the scores in the students' order.
func scoresOfClass(t *testing.T, isrgrade, dir string, students int) []string {
	t.Helper()
	out := filepath.Join(t.TempDir(), "out")
	command := exec.CommandContext(t.Context(), isrgrade, "batch", dir, "-o", out)
	text, err := command.CombinedOutput()
	if _, missing := os.Stat(filepath.Join(out, "results.json")); missing != nil {
		t.Fatalf("%s batch: %v\n%s", isrgrade, err, text)
	}
	scores := slices.Repeat([]string{noScore}, students)
	for id, result := range classResults(t, out) {
		if number, err := strconv.Atoi(strings.TrimPrefix(id, "s")); err == nil && number >= firstNumber && number < firstNumber+students {
			scores[number-firstNumber] = result.Score.String()
		}
	}
	return scores
}

func (c *releaseComparison) compare(t *testing.T, layout classLayout, students []generatedStudent) {
	dir := writeGeneratedClass(t, layout, students)
	before, now := scoresOfClass(t, c.previous, dir, len(students)), scoresOfClass(t, binary, dir, len(students))
	for i, student := range students {
		what := fmt.Sprintf("%s: %s before, %s now", student.describe(layout), before[i], now[i])
		if want := c.bare[student.program]; now[i] != want {
			t.Errorf("%s; want %s, as for the program alone", what, want)
			continue
		}
		if before[i] == now[i] {
			continue
		}
		for cause, phrase := range c.causes(t, layout, student, before[i]) {
			if phrase == "" || !strings.Contains(c.corrections, phrase) {
				t.Errorf("%s; docs/upgrading.md does not name the cause %q with the phrase %q", what, cause, phrase)
			}
			t.Logf("%s, because of: %s", what, cause)
		}
	}
}

// causes returns the reasons why the previous release gave a student a wrong score, with their phrases.
// The layout is the cause if that release did not find the student. Otherwise it grades the submission
// again, without clutter and with each kind alone.
func (c *releaseComparison) causes(t *testing.T, layout classLayout, student generatedStudent, before string) map[string]string {
	if before == noScore {
		return map[string]string{layout.name: layout.phrase}
	}
	variants := []generatedStudent{{student.program, nil, student.seed}}
	for _, kind := range student.clutter {
		variants = append(variants, generatedStudent{student.program, []int{kind}, student.seed})
	}
	scores := scoresOfClass(t, c.previous, writeGeneratedClass(t, layout, variants), len(variants))
	want := c.bare[student.program]
	if scores[0] != want {
		return map[string]string{"packaging": ""}
	}
	together := !slices.ContainsFunc(scores, func(score string) bool { return score != want })
	causes := map[string]string{}
	for i, kind := range student.clutter {
		if together || scores[i+1] != want {
			causes[clutterKinds()[kind].name] = clutterKinds()[kind].phrase
		}
	}
	return causes
}
