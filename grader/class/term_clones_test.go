package class

import (
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"isrgrade/internal/testing/tier"
)

// clonesPlatform has real repositories, and Canvas's gradebook.
type clonesPlatform struct {
	*canvasPlatform
	origins         string
	newest, fetched map[string]int
}

func newClonesPlatform(t *testing.T) termPlatform {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("no git")
	}
	return &clonesPlatform{newCanvasPlatform(t).(*canvasPlatform), t.TempDir(), map[string]int{}, map[string]int{}}
}

func (p *clonesPlatform) shell(dir, script string, args ...string) {
	command := exec.Command("sh", append([]string{"-ec", `mkdir -p "$0"; cd "$0"; ` + script, dir}, args...)...)
	command.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL=/dev/null")
	if output, err := command.CombinedOutput(); err != nil {
		p.t.Fatalf("%v: %s", err, output)
	}
}

func (p *clonesPlatform) handIn(id string, version int) {
	const script = `git init -q --template= -b main; rm -f *.sh *.rar; printf %s "$2" >"$1"; git add -A
		GIT_COMMITTER_DATE=$4 git -c user.name=T -c user.email=t@example.invalid commit -qm work; git tag "$3"`
	p.shell(filepath.Join(p.origins, id), script,
		fileOf(version), programOf(version), fmt.Sprint("v", version), dateOf(version))
	p.newest[id] = version
}

// A new clone is as it was at that version. An existing one fetches everything, but its branch may stay behind.
func (p *clonesPlatform) unpack(into *classroom, id string, version int) {
	clone, tag := filepath.Join(into.dir, "leader-user"+id), fmt.Sprint("v", version)
	p.downloaded[id] = max(p.downloaded[id], version)
	if _, err := os.Stat(clone); err == nil {
		p.shell(clone, `git fetch -q; git reset -q --hard "$1"`, tag)
		p.fetched[id] = p.newest[id]
		return
	}
	const script = `git clone -q --template= "$2" .; git reset -q --hard "$1"
		git update-ref refs/remotes/origin/main "$1"`
	p.shell(clone, script, tag, filepath.Join(p.origins, id))
	p.fetched[id] = version
}

func (p *clonesPlatform) isException(id string, newest int) bool {
	return p.downloaded[id] < newest && p.fetched[id] < newest
}

// guidePlatform is a clonesPlatform whose students also push to new branches, and whose instructor commits feedback
// and runs the commands of docs/instructors/github.md. Version n is committed on day n of the term.
type guidePlatform struct {
	*clonesPlatform
	random             *rand.Rand
	update, atDeadline string         // the guide's two steps, for the clone in $clone
	onMain, graded     map[string]int // the newest version on the default branch, and the newest that was checked out
	isPinned           map[string]bool
}

func newGuidePlatform(t *testing.T) termPlatform {
	guide, err := os.ReadFile("../../docs/instructors/github.md")
	steps := regexp.MustCompile(`(?s)for clone in repos/\*/; do\s(.*?)[;\s]+done`).FindAllStringSubmatch(string(guide), 2)
	if len(steps) < 2 {
		t.Fatalf("the guide lacks its two loops (%v)", err)
	}
	deadline := regexp.MustCompile(`--before='.*?'`)
	return &guidePlatform{
		clonesPlatform: newClonesPlatform(t).(*clonesPlatform),
		random:         rand.New(rand.NewPCG(tier.SeedFrom(0), uint64(crc32.ChecksumIEEE([]byte(t.Name()))))),
		update:         "clone=.; " + steps[0][1],
		atDeadline:     "clone=.; " + deadline.ReplaceAllLiteralString(steps[1][1], `--before="$1"`),
		onMain:         map[string]int{}, graded: map[string]int{}, isPinned: map[string]bool{},
	}
}

func dateOf(version int) string {
	return time.Date(2026, 1, version, 12, 0, 0, 0, time.UTC).Format(time.RFC3339)
}

func (p *guidePlatform) handIn(id string, version int) {
	if version == 1 || p.random.IntN(3) > 0 {
		p.clonesPlatform.handIn(id, version)
		p.onMain[id] = version
		return
	}
	p.shell(filepath.Join(p.origins, id), fmt.Sprint("git checkout -qb work", version))
	p.clonesPlatform.handIn(id, version)
	p.shell(filepath.Join(p.origins, id), "git checkout -q main")
}

func (p *guidePlatform) unpack(into *classroom, id string, version int) {
	clone := filepath.Join(into.dir, "leader-user"+id)
	p.shell(clone, `test -d .git || git clone -q --template= "$1" .; `+p.update, filepath.Join(p.origins, id))
	p.fetched[id] = p.newest[id]
	p.isPinned[id] = version < p.onMain[id]
	if p.isPinned[id] {
		p.shell(clone, p.atDeadline, dateOf(version))
		return
	}
	p.graded[id] = p.onMain[id]
	if p.random.IntN(3) == 0 {
		p.shell(clone, "echo Good. >FEEDBACK.md; git add -A; git -c user.name=T -c user.email=t@a.invalid commit -qm note")
	}
}

// A deadline excuses the later commits of the default branch, unless the newest has been graded before.
func (p *guidePlatform) isException(id string, newest int) bool {
	return p.fetched[id] < newest || p.isPinned[id] && p.onMain[id] == newest && p.graded[id] < newest
}

func TestAnOlderCommitThatWasNeverGradedReplacesNoGrade(t *testing.T) {
	t.Parallel()
	forEachTerm(t, termPlatforms{"clones": newClonesPlatform}, 1, func(m *termModel) {
		m.handIn("1")
		skipped := m.fresh()
		m.handIn("1")
		for _, files := range []snapshot{m.fresh(), skipped} {
			m.batch(m.fresh(), files, false)
			m.fillAndUpload(m.fresh())
		}
		if got, want := m.platform.gradeOf("1"), m.earned[0].String(); got != want || m.verify() != 1 {
			m.Errorf("the grade is %s; want %s of the third commit, and that verify names the student", got, want)
		}
	})
}
