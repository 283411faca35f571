package e2e

import (
	"regexp"
	"strings"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/internal/testing/tier"
)

// sectionOf returns the text under a heading of the second level.
func sectionOf(t *testing.T, file, heading string) string {
	_, rest, found := strings.Cut(textOf(t, root, file), "\n## "+heading+"\n")
	if !found {
		t.Fatalf("%s has no section %q", file, heading)
	}
	section, _, _ := strings.Cut(rest, "\n## ")
	return section
}

func followSection(t *testing.T, dir, section string) (output string) {
	for line := range commandsOf(section) {
		output += runCommand(t, dir, line)
	}
	return output
}

func wantTexts(t *testing.T, output string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if !strings.Contains(output, text) {
			t.Errorf("want %q in\n%s", text, output)
		}
	}
}

const enableExtra = "sed -i.old 's/# extra:/extra:/' grading.yaml"

// The further tracks are left to `make eval`, since cases/tracks tests their generators.
func TestIntegrationTheRecipeForCasesWorksInEveryExercise(t *testing.T) {
	tier.IntegrationAndEval(t)
	t.Parallel()
	exercises := map[string]string{"--dialect course": "the exercise isr in the dialect course"}
	for _, id := range tier.Size([]string{"isr"}, tracks.IDs()) {
		exercises["--track "+id] = "the exercise " + id
	}
	for flag, exercise := range exercises {
		dir := t.TempDir()
		runCommand(t, dir, "isrgrade init "+flag+" && "+enableExtra)
		recipe := sectionOf(t, "README.md", "Write cases")
		for _, heading := range []string{"Cases for one topic", "Long random cases", "Are the cases good?"} {
			recipe += sectionOf(t, "docs/instructors/cases.md", heading)
		}
		output := followSection(t, dir, strings.Replace(recipe, "5-rejoin", stageOf(flag), 1))
		output += runCommand(t, dir, "isrgrade export tests pairs")
		wantTexts(t, output, "in extra/random, for "+exercise, "tests of "+exercise)
		wantTexts(t, textOf(t, dir, "pairs/index.md"), "| my |", "| random/")
		wantTexts(t, runCommand(t, dir, "isrgrade explain --config grading.yaml --state my"), "state of 6: LEO=")
	}
}

// stageOf returns a stage of the exercise that a flag of init selects.
func stageOf(flag string) string {
	track, found := tracks.Find(strings.TrimPrefix(flag, "--track "))
	if !found {
		return "5-rejoin"
	}
	return track.Stages[1].ID
}

func TestIntegrationTheMatrixGivesThePointsThatAProgramGets(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	needTools(t, "leader.py")
	dir := t.TempDir()
	program := editedLeader(t, dir, "if follower.leo >= self.hw:", "if True:")
	writeFile(t, dir, "grading.yaml", "suites: {edition: 3, extra: extra, hidden: {seed: 918273, vary: true}}\n")
	followSection(t, dir, sectionOf(t, "docs/instructors/cases.md", "Cases for one topic"))
	matrix := runCommand(t, dir, "isrgrade cases matrix --config grading.yaml")
	points := regexp.MustCompile(`early-rejoin +(\S+)`).FindStringSubmatch(matrix)[1]
	wantTexts(t, runCommand(t, dir, "isrgrade check --diff --config grading.yaml "+program+" || true"),
		points+" of 100")
}

func TestIntegrationTheDebuggingExampleFindsTheVariable(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	needTools(t, "leader.py")
	dir, section := t.TempDir(), sectionOf(t, "docs/students/student.md", "Compare your variables")
	quoted := func(pattern string) string { return regexp.MustCompile(pattern).FindStringSubmatch(section)[1] }
	editedLeader(t, dir, "last_fetch_time = now", "last_fetch_tme = now\n        "+quoted("```python\n(.*)"))

	// The folder is the reader's home, so that the saved input has the path that the page shows.
	const atHome = "HOME=$PWD XDG_CACHE_HOME=; "
	saved := quoted(`--state ~/(\S+)`)
	tryIt := "python3 leader.py < ~/" + saved
	wantTexts(t, runCommand(t, dir, atHome+"isrgrade check leader.py || true"), tryIt)
	wantTexts(t, runCommand(t, dir, atHome+quoted(`(isrgrade explain .*)`)), quoted("`explain` prints . `(.*)`"))
	wantTexts(t, runCommand(t, dir, atHome+tryIt), quoted("program prints . `(.*)`"))

	redirect := strings.Replace(quoted("(?s)(import unittest.*?)```"), "FILE", saved, 1)
	writeFile(t, dir, "lines.py", redirect+"while True:\n    print('read', input())\n")
	wantTexts(t, runCommand(t, dir, "echo continue | python3 -m pdb lines.py"), "read LAG_MAX", "EOFError")

	runCommand(t, dir, `sed -i.old '1s|.*|trace = open("`+saved+`")|; s/sys.stdin/trace/' leader.py`)
	const commands = `printf 'break leader.py:41\ncontinue\np vars(follower)\nquit\n'`
	wantTexts(t, runCommand(t, dir, commands+" | python3 -m pdb leader.py"), "'last_fetch_tme': 100")
}
