package runner

import (
	"context"
	"os/exec"
	"strings"
	"testing"
	"time"

	"os"

	"isrgrade/internal/debuglog"
	"isrgrade/internal/testing/tier"
)

const noNamespacesVariable = "ISRGRADE_TEST_NO_NAMESPACES"

// TestIntegrationWithoutUserNamespaces runs itself, and the hostile programs, where user
// namespaces are forbidden, as in most containers.
func TestIntegrationWithoutUserNamespaces(t *testing.T) {
	tier.Integration(t)
	if err := exec.Command("unshare", "-Ur", "true").Run(); err != nil {
		t.Skipf("the emulation itself needs user namespaces: %v", err)
	}
	t.Parallel() // safe: the subprocess uses its own process marker
	program, temp := testBinary(t)
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	const forbid = `echo 0 >/proc/sys/user/max_user_namespaces && export ` + noNamespacesVariable + `=1 && exec "$@"`
	cmd := exec.CommandContext(ctx, "unshare", "-Ur", "sh", "-c", forbid, "sh",
		program, "-test.v", "-test.run", "^(TestIntegrationHostile.*|TestAutoTakesTheSecondBest)$/^restricted$")
	checkSubprocessTests(t, cmd, temp, "TestAutoTakesTheSecondBest",
		"TestIntegrationHostileProgramsAreHeldAndTheTableSaysSo/restricted", "TestIntegrationHostileBuildIsHeld/restricted")
}

func TestAutoTakesTheSecondBest(t *testing.T) {
	if os.Getenv(noNamespacesVariable) == "" {
		t.Skip("runs only as a subprocess of TestIntegrationWithoutUserNamespaces")
	}
	var log strings.Builder
	ctx := debuglog.NewContext(t.Context(), &log)
	r, err := Open(ctx, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	if o, err := r.Run(ctx, shell("exit 4"), nil, Limits{}); err != nil || o.ExitCode != 4 {
		t.Errorf("a run before anything is decided: %+v, %v", o, err)
	}
	c := r.Confinement()
	for _, want := range []string{`msg=fallback from="sandbox level full" reason=`, "msg=sandbox confinement=restricted"} {
		if !strings.Contains(log.String(), want) {
			t.Errorf("the log lacks %s:\n%s", want, &log)
		}
	}
	if c.Level != LevelRestricted || !strings.Contains(c.Why, "full") || len(c.NotEnforced) == 0 {
		t.Errorf("auto chose %+v, want restricted and a reason", c)
	}
	if _, err := Open(t.Context(), Options{Level: LevelFull}); err == nil {
		t.Error("level full was opened although namespaces are forbidden")
	}
	s := Survey(t.Context(), Options{})
	if s.Taken != LevelRestricted || s.Levels[0].Available || !strings.Contains(s.Levels[0].Remedy, "max_user_namespaces") {
		t.Errorf("the survey says %+v", s)
	}
}
