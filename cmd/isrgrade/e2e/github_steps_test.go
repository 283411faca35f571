package e2e

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
)

// The instructor works inside the course's repository, which has an uncommitted edit. The folder repos has a plain
// folder, one with an empty .git, and a clone whose student has pushed only after the deadline.
func TestIntegrationTheStepsForGitHubTouchOnlyClones(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	guide, err := os.ReadFile("../../../docs/instructors/github.md")
	steps := regexp.MustCompile("(?s)```sh\n([^`]*for clone.*?)```").FindAllStringSubmatch(string(guide), -1)
	if len(steps) != 2 {
		t.Fatalf("the guide lacks its two steps (%v)", err)
	}
	const setup = `
		commit() {
			git -C $1 add -A
			GIT_COMMITTER_DATE=$2T12:00:00Z git -C $1 -c user.name=T -c user.email=t@a.invalid commit -qm work
		}
		for name in course leader-ada; do git init -qb main $name; echo old >$name/notes.txt; commit $name 2020-01-01; done
		echo 'int main(void) {}' >leader-ada/leader.c; commit leader-ada 2030-01-01
		git clone -q course 'my course'; cd 'my course'; echo new >notes.txt
		printf '%s\r\n' ../../leader-ada >repositories.txt
		mkdir -p 'repos/leader-ben birch' repos/leader-cy/.git
	`
	const look = `
		echo "$(git branch --show-current) $(cat notes.txt)"
		rm -r 'repos/leader-ben birch' repos/leader-cy
		"$1" batch --config= repos -o graded
	`
	command := exec.Command("sh", "-c", setup+steps[0][1]+steps[1][1]+look, "sh", binary)
	command.Dir = t.TempDir()
	command.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL=/dev/null")
	output, _ := command.CombinedOutput() // batch fails, because there is no program before the deadline
	for _, want := range []string{"\nmain new\n", "origin/main has later commits"} {
		if !strings.Contains(string(output), want) {
			t.Errorf("the output lacks %q:\n%s", want, output)
		}
	}
}
