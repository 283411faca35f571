package runner

import (
	"fmt"
	"os"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// openAsOnMacOS returns the runner that macOS uses at LevelLimits.
func openAsOnMacOS(t *testing.T) Runner {
	t.Helper()
	if _, err := os.Stat("/bin/ps"); err != nil {
		t.Skip("no /bin/ps")
	}
	r, err := newPlainRunner(Options{TempDir: t.TempDir()}, Confinement{Level: LevelLimits})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = r.Close() })
	return r
}

// Each program would wait until the wall limit, and only its children consume resources.
func TestPlainRunnerWatchesTheProcessGroup(t *testing.T) {
	for _, test := range []struct {
		script string
		limits Limits
		want   Ending
	}{
		{`trap "" XCPU; while :; do :; done & sleep 600`, Limits{CPU: 200 * time.Millisecond, Wall: time.Minute}, CPULimit},
		{`(x=$(head -c 30000000 /dev/zero | tr '\0' x); sleep 600; echo "$x") & sleep 600`, Limits{Memory: 20 * mebibyte}, MemoryLimit},
		{`sleep 600 & sleep 600 & sleep 600 & sleep 600`, Limits{Processes: 3}, ProcessLimit},
	} {
		t.Run(test.want.String(), func(t *testing.T) {
			t.Parallel()
			if o := run(t, openAsOnMacOS(t), Spec{Argv: []string{"/bin/sh", "-c", test.script}}, nil, test.limits); o.Ending != test.want {
				t.Errorf("the ending is %v; want %v", o.Ending, test.want)
			}
		})
	}
}

func TestARefusedShellLimitDoesNotFailTheRun(t *testing.T) {
	// The lowered limit on files stops an ordinary user; a negative time stops root too.
	argv := shellLimits([]string{"/bin/echo", "ran"}, Limits{CPU: -time.Hour})
	argv = append([]string{"/bin/sh", "-c", `ulimit -n 64; exec "$@"`, "sh"}, argv...)
	o := run(t, openAt(t, LevelNone), Spec{Argv: argv}, nil, Limits{})
	if o.Ending != Exited || o.ExitCode != 0 || string(o.Stdout) != "ran\n" || len(o.Stderr) > 0 {
		t.Errorf("%v, exit code %d, stdout %q, stderr %q; want only the program's output", o.Ending, o.ExitCode, o.Stdout, o.Stderr)
	}
}

func TestTheFileLimitIsGivenInTheUnitOfTheShell(t *testing.T) {
	for version, want := range map[string]string{"": "2049\n", "5.2.15(1)-release": "2049\n", "3.2.57(1)-release": "1025\n"} {
		argv := shellLimits([]string{"/bin/sh", "-c", "ulimit -f"}, Limits{CPU: time.Minute, Scratch: mebibyte})
		argv[2] = "BASH_VERSION='" + version + "'; " + argv[2]
		if o := run(t, openAt(t, LevelNone), Spec{Argv: argv}, nil, Limits{}); string(o.Stdout) != want {
			t.Errorf("bash %q gets %q blocks for 1 MiB; want %q", version, o.Stdout, want)
		}
	}
}

func TestGroupWatchFailsIfPsKeepsFailing(t *testing.T) {
	for _, ps := range []string{"/bin/false", "/bin/true", "/no/ps"} {
		w := newGroupWatch(1)
		w.psPath = ps
		for call := 1; call <= maxPSFailures; call++ {
			w.lastSample = time.Time{}
			if _, err := w.overLimit(t.Context(), DefaultLimits()); (err != nil) != (call == maxPSFailures) {
				t.Errorf("%s, call %d: %v", ps, call, err)
			}
		}
	}
}

func TestGroupWatchKeepsTheTimeOfEndedProcesses(t *testing.T) {
	w := newGroupWatch(501)
	w.add("  501   2048   0:01.50\n  502   1024   1:00.25\n  503    512   0:00.25\n")
	processes := w.add("  501   1024   0:02.00\n  503      0   0:00.00\n")
	if processes != 2 || w.totalCPU() != 62500*time.Millisecond || w.peakRSS != 3584*kibibyte {
		t.Errorf("%d processes, %v, peak %d; want 2, 1m2.5s and 3584 KiB", processes, w.totalCPU(), w.peakRSS)
	}
}

func TestParseCPUTimeReadsBothFormats(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(0, 24*360000-1).Draw(t, "hundredths")
		want, s := time.Duration(n)*10*time.Millisecond, n/100
		macOS, linux := fmt.Sprintf("%d:%02d.%02d", s/60, s%60, n%100), fmt.Sprintf("%02d:%02d:%02d", s/3600, s/60%60, s%60)
		if parseCPUTime(macOS) != want || parseCPUTime(linux) != want.Truncate(time.Second) {
			t.Errorf("%s is %v and %s is %v; want %v", macOS, parseCPUTime(macOS), linux, parseCPUTime(linux), want)
		}
	})
}

func FuzzGroupWatch(f *testing.F) {
	f.Add("  501   2048   0:01.50\n502 - 00:00:01\n")
	f.Fuzz(func(_ *testing.T, table string) { newGroupWatch(1).add(table) })
}
