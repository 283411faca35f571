package e2e

import (
	"archive/zip"
	"encoding/json"
	"fmt"
	"io/fs"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// These texts appear only in what students must not get.
const (
	secretSeed  = "7315529046118237"
	secretCase  = "confidential"
	secretTitle = "lovelace"
)

// A randomAssignment is an instructor's folder with a grading.yaml, and one student's program.
type randomAssignment struct {
	*testing.T
	dir     string
	program string           // the program's file name
	source  string           // its text
	weights map[string]int64 // by the id of a part
}

// crashOnSomeInputs makes the Python program that follows it fail on about a third of all inputs.
const crashOnSomeInputs = `import io, sys
text = sys.stdin.read()
if text.count("\n") %% 3 == %d:
    sys.exit(1)
sys.stdin = io.TextIOWrapper(io.BytesIO(text.encode()))
`

// randomProgram returns a wrong Python program for a track. Only the eval tier takes one with a wrong rule, because every
// route diagnoses such a program, which takes far longer than to grade it.
func randomProgram(t *testing.T, track string, random *rand.Rand) string {
	programs, prefix := programsIn(t, track, "accepted"), fmt.Sprintf(crashOnSomeInputs, random.IntN(3))
	if tier.Large() {
		programs, prefix = slices.Concat(programsIn(t, track, "wrong_answer"), programsIn(t, track, "wrong_answer/described")), ""
	}
	programs = slices.DeleteFunc(programs, func(file string) bool { return path.Ext(file) != ".py" })
	return prefix + strings.Replace(sourceOf(t, programs[random.IntN(len(programs))]), "from __future__ import annotations", "", 1)
}

func newRandomAssignment(t *testing.T, track cases.Track, random *rand.Rand) randomAssignment {
	a := randomAssignment{T: t, dir: t.TempDir(), program: "leader.py", weights: map[string]int64{}}
	a.source = randomProgram(t, track.ID, random)
	settings := fmt.Sprintf("track: %s\nstrict: %t\nlimits: {cpu: %ds}\ntitle: %s\nweights:\n",
		track.ID, random.IntN(2) == 0, 5+random.IntN(5), secretTitle)
	for _, id := range append(cmdflag.StageIDs(&track), cases.OwnStage, config.RandomPart, config.HiddenPart) {
		a.weights[id] = 1 + random.Int64N(60)
		settings += fmt.Sprintf("  %s: %d\n", id, a.weights[id])
	}
	settings += "suites:\n"
	if tier.Large() { // each route would take seconds to generate them
		settings += fmt.Sprintf("  random: {count: %d, seed: %d}\n", random.IntN(3), random.IntN(100))
	}
	builtIn, _ := track.BuiltIn()
	if !tier.Large() || random.IntN(3) > 0 { // a few cases keep the test quick
		settings += "  cases: mine\n"
		for i, at := range random.Perm(len(builtIn))[:tier.Size(5, 12)] {
			name := builtIn[at].Name
			if i%4 == 0 { // outside any stage
				name = "case" + strconv.Itoa(i)
			}
			a.write("mine/"+name+".trace", builtIn[at].Trace.String())
		}
		a.write("mine/README.md", secretCase)
	}
	a.write("secret/"+secretCase+".trace", withLastStatus(builtIn[random.IntN(len(builtIn))].Trace))
	hidden := []string{"seed: " + secretSeed + ", vary: true", "dir: secret", "dir: secret, seed: " + secretSeed + ", vary: true"}
	a.write("grading.yaml", settings+"  hidden: {"+hidden[random.IntN(len(hidden))]+"}\n")
	t.Logf("grading.yaml:\n%s", a.read("grading.yaml"))
	return a
}

// withLastStatus returns a trace's input with one more STATUS. An export refuses a hidden copy of a visible case.
func withLastStatus(trace *cases.Trace) string {
	lines := strings.Split(strings.TrimSpace(string(trace.Input())), "\n")
	time, _, _ := strings.Cut(lines[len(lines)-1], " ")
	return strings.Join(lines, "\n") + "\n" + time + " STATUS\n"
}

func (a randomAssignment) write(name, text string) {
	if err := os.MkdirAll(filepath.Join(a.dir, path.Dir(name)), 0o755); err != nil {
		a.Fatal(err)
	}
	writeFile(a, a.dir, name, text)
}

func (a randomAssignment) read(name string) []byte {
	text, err := os.ReadFile(filepath.Join(a.dir, name))
	if err != nil {
		a.Fatal(err)
	}
	return text
}

// shell runs a command line in a subfolder, and returns its output. The exit status 1 means only that points were lost.
func (a randomAssignment) shell(folder, line string) []byte {
	command := exec.Command("bash", "-c", line)
	command.Dir = filepath.Join(a.dir, folder)
	command.Env = append(os.Environ(), "PATH="+filepath.Dir(binary)+":"+os.Getenv("PATH"), config.LocateTimeVariable+"=1ms",
		"CLASSROOM=cs", "ASSIGNMENT=isr", "SUBMISSION_TAG=submit/1", "COMMIT_URL=c", "RELEASE_URL=r", "GITHUB_STEP_SUMMARY=")
	var errOut strings.Builder
	command.Stderr = &errOut
	out, _ := command.Output()
	if status := command.ProcessState.ExitCode(); status != exit.Passed && status != exit.Failed {
		a.Fatalf("%s: status %d\n%s", line, status, errOut.String())
	}
	return out
}

func decoded[T any](t testing.TB, text []byte) (value T) {
	if err := json.Unmarshal(text, &value); err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return value
}

// checkPoints checks that a result has the points that the weights give its passed cases, and returns the names of the
// visible ones. Hidden cases do not all weigh alike, so their points are taken from the result.
func (a randomAssignment) checkPoints(route string, r result.Result) (passed []string) {
	var total int64
	for _, stage := range r.Stages {
		total += a.weights[stage.ID]
	}
	for _, stage := range r.Stages {
		worth := 10000 * float64(a.weights[stage.ID]) / float64(total)
		earned := worth * float64(stage.Passed) / float64(stage.Cases)
		if math.Abs(float64(stage.MaxScore)-worth) > 1 || stage.ID != config.HiddenPart && math.Abs(float64(stage.Score)-earned) > float64(stage.Cases) {
			a.Errorf("%s: %s has %s of %s points, want %.2f of %.2f", route, stage.ID, stage.Score, stage.MaxScore, earned/100, worth/100)
		}
	}
	for _, c := range r.Cases {
		if !c.Hidden && c.Verdict == result.Accepted {
			passed = append(passed, c.Name)
		}
	}
	return passed
}

// checkNoSecret checks the names and the text of all files in a folder or a zip.
func (a randomAssignment) checkNoSecret(files fs.FS) {
	secret := regexp.MustCompile(secretSeed + "|" + secretCase + "|" + secretTitle)
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || entry.Name() == "isrgrade" {
			return err
		}
		text, err := fs.ReadFile(files, name)
		if found := secret.FindString(name + string(text)); found != "" {
			a.Errorf("%s, which students get, contains %q", name, found)
		}
		return err
	})
	if err != nil {
		a.Fatal(err)
	}
}

// publicRoutes grades the program wherever students can see the settings. It returns the result in the students' folder,
// and leaves that folder in class/ as a submission.
func (a randomAssignment) publicRoutes() result.Result {
	a.shell(".", `set -e; isrgrade export student --config grading.yaml --language python out.zip
		isrgrade export github --config grading.yaml github; isrgrade export classroom50 --config grading.yaml classroom50`)
	archive, err := zip.OpenReader(filepath.Join(a.dir, "out.zip"))
	if err != nil {
		a.Fatal(err)
	}
	defer archive.Close()
	for _, files := range []fs.FS{archive, os.DirFS(filepath.Join(a.dir, "github")), os.DirFS(filepath.Join(a.dir, "classroom50"))} {
		a.checkNoSecret(files)
	}
	if err := os.CopyFS(filepath.Join(a.dir, "class", "ada"), archive); err != nil {
		a.Fatal(err)
	}
	starters, _ := filepath.Glob(filepath.Join(a.dir, "class", "ada", "*.py"))
	for _, name := range []string{"class/ada/" + filepath.Base(starters[0]), "github/" + a.program, "classroom50/template/" + a.program} {
		a.write(name, a.source)
	}
	home := decoded[result.Result](a, a.shell("class/ada", "isrgrade check --json"))

	const runner = "set -eo pipefail; export GITHUB_OUTPUT=../outputs GITHUB_PATH=../path RUNNER_TEMP=$PWD/..\n"
	steps := workflowCommands(a, a.read("github/.github/workflows/isrgrade.yml"))
	a.shell("github", runner+strings.Join(steps, "\n"))
	if outputs := string(a.read("outputs")); !slices.Contains(strings.Fields(outputs), "points="+home.Score.String()) {
		a.Errorf("the workflow's outputs are %.60q, want %s points", outputs, home.Score)
	}
	a.shell("classroom50/template", "python3 ../autograder/autograder.py")
	if got := decoded[struct{ Score int64 }](a, a.read("classroom50/template/result.json")); got.Score != int64(home.Score) {
		a.Errorf("Classroom 50 gives %d hundredths, want %s points", got.Score, home.Score)
	}
	return home
}

// workflowCommands returns the shell commands of the steps of a workflow for GitHub.
func workflowCommands(t testing.TB, text []byte) (commands []string) {
	var workflow struct {
		Jobs map[string]struct{ Steps []struct{ Run string } }
	}
	if err := yaml.Unmarshal(text, &workflow); err != nil {
		t.Fatal(err)
	}
	for _, step := range workflow.Jobs["autograding"].Steps {
		commands = append(commands, step.Run)
	}
	return commands
}

// gradingRoutes grades the student's folder wherever the hidden cases count, and returns the results by route.
func (a randomAssignment) gradingRoutes() map[string]result.Result {
	a.shell(".", "isrgrade batch --config grading.yaml class -o graded")
	a.shell(".", "for i in 1 2; do isrgrade batch --config grading.yaml --shard $i/2 class -o shard$i; done; isrgrade merge shard1 shard2 -o merged")
	results := map[string]result.Result{"check --config": decoded[result.Result](a, a.shell(".", "isrgrade check --json --config grading.yaml class/ada"))}
	for _, folder := range []string{"graded", "merged"} {
		results[folder] = decoded[struct{ Results []result.Result }](a, a.read(folder+"/results.json")).Results[0]
	}
	return results
}

func TestIntegrationAnAssignmentGivesTheSamePointsOnEveryRoute(t *testing.T) {
	tier.IntegrationAndEval(t)
	needTools(t, "leader.py")
	t.Parallel()
	for round := range tier.Scale() {
		for i, track := range tier.Size(tracks.All()[:2], tracks.All()) {
			t.Run(fmt.Sprint(track.ID, "-", round), func(t *testing.T) {
				t.Parallel()
				a := newRandomAssignment(t, track, rand.New(rand.NewPCG(uint64(tier.Seed()), uint64(100*round+i))))
				home := a.publicRoutes()
				t.Logf("the students' folder gives %s points", home.Score)
				passedAtHome := a.checkPoints("the students' folder", home)
				// The settings in a submission must not count.
				a.write("class/ada/"+config.PublicName, "track: isr\nweights: {1-log: 1000}\nconfine: none\n")
				results := a.gradingRoutes()
				grade := results["graded"].Score
				for route, r := range results {
					if passed := a.checkPoints(route, r); !slices.Equal(passed, passedAtHome) || r.Score != grade || len(r.ChoiceDoubts) > 0 {
						t.Errorf("%s gives %s points with the doubts %v, and passes %v; want %s points and %v", route, r.Score, r.ChoiceDoubts, passed, grade, passedAtHome)
					}
				}
				container := autograder(t, "--config", filepath.Join(a.dir, "grading.yaml"))
				if err := os.CopyFS(filepath.Join(container, "submission"), os.DirFS(filepath.Join(a.dir, "class", "ada"))); err != nil {
					t.Fatal(err)
				}
				if got := runAutograder(t, container); math.Round(100**got.Score) != float64(grade) {
					t.Errorf("Gradescope gives %v points, want %s", *got.Score, grade)
				}
			})
		}
	}
}
