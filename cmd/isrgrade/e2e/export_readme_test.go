package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/starter"
	"isrgrade/internal/testing/tier"
)

var (
	// readmeCommand matches an indented command, without its comment, or a command in a sentence.
	readmeCommand = regexp.MustCompile("(?m)^    (isrgrade(?: \\S+)+)|`((?:isrgrade|cc|c\\+\\+|rustc) [^`]+)`")
	readmeTrace   = regexp.MustCompile("(?s)```trace\n(.*?)```")
	// slowCommand matches the commands that take most of the time. Only `make eval` runs them in every folder.
	slowCommand = regexp.MustCompile("--exam|doctor|export site")
)

func TestIntegrationEveryCommandOfTheStudentsReadmeWorks(t *testing.T) {
	tier.IntegrationAndEval(t)
	languages := []string{"c", ""}
	for i, track := range tracks.IDs() {
		for j, language := range languages {
			if tier.Combines(i, len(tracks.IDs()), j, len(languages)) {
				t.Run(track+"/"+language, func(t *testing.T) { followReadme(t, track, language) })
			}
		}
	}
}

func TestEvalTheStudentsReadmeWorksInEveryLanguage(t *testing.T) {
	tier.Eval(t)
	for _, language := range starter.Languages() {
		t.Run(language, func(t *testing.T) { followReadme(t, tracks.Default, language) })
	}
}

func followReadme(t *testing.T, track, language string) {
	t.Parallel()
	needTools(t, "main.go") // Otherwise doctor would compile Go's library anew.
	runsSlowCommands := tier.Large() || track == tracks.Default
	dir := t.TempDir()
	if language != "" {
		language = "--language " + language
	}
	runCommand(t, dir, "isrgrade export student --track "+track+" "+language+" work")
	dir = filepath.Join(dir, "work")
	text, err := os.ReadFile(filepath.Join(dir, "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	if wrong := regexp.MustCompile(`python3 \w+\.[^p]`).Find(text); wrong != nil {
		t.Errorf("the README gives another language to Python: %s", wrong)
	}
	writeFile(t, dir, "example.trace", string(readmeTrace.FindSubmatch(text)[1]))
	writeFile(t, dir, "trace.txt", string(readmeTrace.FindSubmatch(text)[1]))
	// NAME is a placeholder, a check with --watch does not end, and a starter need not fail a whole exam.
	runnable := strings.NewReplacer("NAME", "exactly-lag-max", " --watch", "", "--exam", "--exam --fail-fast", "\n", " ")
	isDone := map[string]bool{}
	for _, match := range readmeCommand.FindAllStringSubmatch(string(text), -1) {
		line := runnable.Replace(match[1] + match[2])
		if slowCommand.MatchString(line) && !runsSlowCommands {
			isDone[line] = true
			continue
		}
		if !isDone[line] {
			runCommand(t, dir, line)
		}
		isDone[line] = true
	}
	if len(isDone) < 6 {
		t.Errorf("found only the commands %v", isDone)
	}
}
