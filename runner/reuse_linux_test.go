package runner

import (
	"cmp"
	"testing"
	"time"
)

// The first run of each pair does nothing, and only leaves its sandbox behind. The second one must then end as it does
// in a new sandbox, whether its limit is tighter or looser than before.
func TestAUsedSandboxKeepsNoLimitOfAnEarlierRun(t *testing.T) {
	const short, long = 100 * time.Millisecond, time.Minute
	const count = `i=0; while [ $i -lt 200000 ]; do i=$((i + 1)); done`
	const grow = `a=$(printf %40000000s a); sleep 0.3`
	for name, test := range map[string]struct {
		tight, loose Limits
		exceeds      string // a script that exceeds the tight limit
		fits         string // if exceeds would also reach the loose limit, a shorter one
	}{
		"CPU":  {Limits{CPU: short, Wall: long}, Limits{CPU: long, Wall: long}, "while :; do :; done", count},
		"Wall": {Limits{Wall: short}, Limits{Wall: long}, "sleep 10", "sleep 0.3"},
		"Lines": {
			Limits{Lines: 1, Linger: short}, Limits{Lines: 2, Linger: short}, "echo; sleep 10", "echo; sleep 0.3",
		},
		"Linger": {
			Limits{Lines: 1, Linger: short}, Limits{Lines: 1, Linger: long}, "echo; sleep 10", "echo; sleep 0.3",
		},
		"Memory":    {Limits{Memory: 16 << 20}, Limits{Memory: 512 << 20}, grow, ""},
		"Stdout":    {Limits{Stdout: 1000}, Limits{Stdout: 1 << 20}, "printf %100000s a", ""},
		"Scratch":   {Limits{Scratch: 1 << 20}, Limits{Scratch: 8 << 20}, "printf %4000000s a >file", ""},
		"Processes": {Limits{Processes: 2}, Limits{Processes: 64}, "sleep 0.3 | sleep 0.3 | sleep 0.3 | sleep 0.3", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := openAt(t, LevelFull)
			succeedsAfter := func(before, limits Limits, script string) bool {
				spec := shell(`read -r script; eval "$script"`)
				run(t, r, spec, []byte(":\n"), before)
				o := run(t, r, spec, []byte(script+"\n"), limits)
				return o.Ending == Exited && o.ExitCode == 0
			}
			if succeedsAfter(test.loose, test.tight, test.exceeds) {
				t.Error("the looser limit of the run before still applies")
			}
			if err := r.Close(); err != nil {
				t.Fatal(err)
			}
			if !succeedsAfter(test.tight, test.loose, cmp.Or(test.fits, test.exceeds)) {
				t.Error("the tighter limit of the run before still applies")
			}
		})
	}
}
