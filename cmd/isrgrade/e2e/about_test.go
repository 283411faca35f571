package e2e

import (
	"os/exec"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/rootcmd"
)

func TestTheManualPageHasEveryCommandAndIsFreeOfErrors(t *testing.T) {
	page := call(t, "man")
	for _, command := range rootcmd.New(&console.Console{}).Commands {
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
	t.Parallel()
	done := callInEnv(t, []string{"COLUMNS=60"}, "", "check", "--stage", "1", "--stage", "6", "--", binary, "expect")
	for line := range strings.Lines(done.out) {
		if strings.Contains(line, "[") && len(line) > len("\n")+60 {
			t.Errorf("more than 60 columns: %q", line)
		}
	}
	checkContains(t, done.out, "6-high-watermark  [####")
}
