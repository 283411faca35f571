//go:build unix

package gitrepo

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func shell(t *testing.T, dir, script string) string {
	t.Helper()
	command := exec.Command("sh", "-ec", script)
	command.Dir = dir
	command.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL=/dev/null")
	output, err := command.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", script, err, output)
	}
	return strings.TrimSpace(string(output))
}

// newClone returns a clone with two commits, and their ids.
func newClone(t *testing.T) (clone, first, second string) {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("no git")
	}
	dir := t.TempDir()
	ids := strings.Fields(shell(t, dir, `git init -q --template= -b main origin
		for n in 1 2; do git -C origin -c user.name=T -c user.email=t@example.invalid commit -qm $n --allow-empty; done
		git clone -q --template= origin clone; git -C clone rev-list HEAD`))
	return filepath.Join(dir, "clone"), ids[1], ids[0]
}

func TestReadTellsABranchThatIsBehindFromAChosenCommit(t *testing.T) {
	clone, first, second := newClone(t)
	for _, step := range []struct {
		script, commit, upstream string
		history                  int
		isPinned                 bool
	}{
		{"true", second, second, 2, false},
		{"git reset -q --hard HEAD~", first, second, 1, false},
		{"git pack-refs --all", first, second, 1, false},
		{"git checkout -q --detach", first, "", 1, true},
		{"git checkout -q -b deadline", first, "", 1, true},
		{"git checkout -q --track -B grading origin/HEAD", second, second, 2, false},
		{"git remote remove origin", second, "", 2, false},
	} {
		shell(t, clone, step.script)
		head, err := Read(clone)
		isRight := head.Commit == step.commit && head.Upstream == step.upstream && head.IsPinned == step.isPinned
		if err != nil || !isRight || len(head.History) != step.history {
			t.Errorf("got %+v, %v; want %+v", head, err, step)
		}
	}
}

// In a partial clone, Git fetches a missing commit with a command that the configuration names.
func TestReadRunsNothingThatTheConfigurationNames(t *testing.T) {
	clone, first, _ := newClone(t)
	shell(t, clone, `for key in core.fsmonitor core.pager remote.origin.uploadpack; do
			git config $key "touch $PWD/ran; false"
		done
		git config remote.origin.promisor true
		rm -f .git/objects/`+first[:2]+"/"+first[2:])
	if _, err := Read(clone); err == nil {
		t.Error("a missing commit is no error")
	}
	shell(t, clone, "test ! -e ran")
	shell(t, clone, "GIT_NO_LAZY_FETCH=0 git rev-list HEAD || test -e ran") // Git itself does run it
}

func TestReadRefusesWhatIsNotAPlainRepository(t *testing.T) {
	for _, script := range []string{
		"rm .git/HEAD; mkfifo .git/HEAD",
		"rm .git/config; ln -s /dev/zero .git/config",
		"rm -rf .git; echo gitdir: ../origin/.git >.git",
		"rm -rf .git; git init -q",
	} {
		clone, _, _ := newClone(t)
		shell(t, clone, script)
		if head, err := Read(clone); err == nil {
			t.Errorf("%s: got %+v", script, head)
		}
	}
}
