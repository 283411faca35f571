package e2e

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"isrgrade/internal/testing/fakemoodle"
	"isrgrade/internal/testing/tier"
)

// The crontab sets variables, and then has one job.
var crontab = regexp.MustCompile("(?s)```crontab\n(.*?)\n(?:[0*] ){5}([^\n]*)\n```")

func TestIntegrationDocumentsShowACronJobThatNeedsNoEnvironment(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	needDocumentedSandbox(t) // Only that can hide a stored token.
	site := fakemoodle.Start(fakemoodle.Settings{Max: 20})
	defer site.Close()
	right, wrong := site.Enroll(fakemoodle.Student{First: "Ada"}), site.Enroll(fakemoodle.Student{First: "Ben"})
	for user, reply := range map[int]string{right: "t=0 LEO=0 HW=0 ISR=1,2 WRITES=OK", wrong: "nothing"} {
		program := "#!/bin/sh\nread line\necho " + reply + "\n"
		site.HandIn(user, fakemoodle.Work{Files: fakemoodle.Files{"a.sh": program}})
	}
	home := t.TempDir()
	writeFile(t, home, "replication/cases/one.trace", "LAG_MAX 1000\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n")
	writeFile(t, home, "replication/grading.yaml", "points: 20\nsuites: {cases: cases}\nmoodle: "+site.Address()+"\n")
	// A login in a terminal leaves these two files.
	writeFile(t, home, ".config/isrgrade/moodle-tokens.json", fmt.Sprintf("{%q: %q}", site.URL, site.Token()))
	writeFile(t, home, ".config/isrgrade/moodle-sites.json", fmt.Sprintf("{%q: true}", site.URL))

	page := strings.NewReplacer("/home/tess", home, "/usr/local/bin", filepath.Dir(binary)).
		Replace(textOf(t, root, "docs/instructors/moodle.md"))
	shown := crontab.FindStringSubmatch(page)
	if shown == nil {
		t.Fatal("moodle.md shows no crontab")
	}
	job := exec.Command("/bin/sh", "-c", shown[2])
	job.Env = strings.Split(shown[1], "\n")
	if out, err := job.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	wantGradebook(t, site, []int{right, wrong}, "20", "0")
}
