package main

import (
	"os/exec"
	"runtime/debug"
	"strings"
	"testing"
)

func TestVersionShowsTheCommitWhereItIsKnown(t *testing.T) {
	recorded := func(modified string) *debug.BuildInfo {
		return &debug.BuildInfo{Settings: []debug.BuildSetting{
			{Key: "vcs.modified", Value: modified},
			{Key: "vcs.revision", Value: "0123456789abcdef0123456789abcdef01234567"},
		}}
	}
	for _, test := range []struct {
		linked string
		info   *debug.BuildInfo
		want   string
	}{
		{"", nil, ""},
		{"", &debug.BuildInfo{}, ""},
		{"", recorded("false"), " (commit 0123456789ab)"},
		{"", recorded("true"), " (commit 0123456789ab-dirty)"},
		{"fedcba987654", recorded("true"), " (commit fedcba987654)"},
	} {
		if got, want := versionLine(test.linked, test.info), "isrgrade "+version+test.want; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestTheManualPageHasEveryCommandAndIsFreeOfErrors(t *testing.T) {
	page := call(t, "man")
	for _, command := range newApp(&console{}).Commands {
		if !strings.Contains(page.out, ".SH "+command.Name) && !strings.Contains(page.out, command.Usage) {
			t.Errorf("the manual page does not mention %s", command.Name)
		}
	}
	groff, err := exec.LookPath("groff")
	if err != nil {
		t.Skipf("no groff to read the page: %v", err)
	}
	reader := exec.Command(groff, "-man", "-Tutf8", "-ww", "-z")
	reader.Stdin = strings.NewReader(page.out)
	if warnings, err := reader.CombinedOutput(); err != nil {
		t.Errorf("groff: %v\n%s", err, warnings)
	}
}

func TestTheTableOfStagesRespectsCOLUMNS(t *testing.T) {
	needTools(t, "leader.py")
	t.Setenv("COLUMNS", "60")
	done := call(t, "check", "submissions/isr/accepted/leader.py", "--stage", "1", "--stage", "6")
	for line := range strings.Lines(done.out) {
		if strings.Contains(line, "[") && len(line) > len("\n")+60 {
			t.Errorf("more than 60 columns: %q", line)
		}
	}
	checkContains(t, done.out, "6-high-watermark  [####")
}
