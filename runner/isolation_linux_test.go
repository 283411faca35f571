package runner

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// writablePlaces asks the kernel where a program can write, so that a new place is tested without being listed here.
func writablePlaces(t *testing.T, r Runner) []string {
	t.Helper()
	if r.Confinement().Level != LevelFull {
		return []string{"."}
	}
	var places []string
	for line := range strings.Lines(string(run(t, r, shell("cat /proc/self/mountinfo"), nil, Limits{}).Stdout)) {
		const mountPoint, options = 4, 5
		if fields := strings.Fields(line); strings.HasPrefix(fields[options], "rw") {
			places = append(places, fields[mountPoint])
		}
	}
	// Any other mount is a part of the machine, which the test must not change.
	if want := temporaryFolders(Spec{}); !slices.Equal(places, want) {
		t.Fatalf("the writable mounts are %v, want only the temporary folders %v", places, want)
	}
	return places
}

// The program takes its commands from its input, because only runs of one command line can share a sandbox.
func TestNothingOfOneRunReachesTheNext(t *testing.T) {
	changes := []string{
		":", "echo secret >file", "mkdir secret", "mkdir -p a/b && echo secret >a/b/c", "ln -s secret link",
		"mkfifo secret", ": >.secret", "chmod 750 .", "touch -m -d @86400 .", "touch -a -d @86400 .",
	}
	const look = "(cd %s && stat -c '%%a %%X %%Y' . | sed -E 's/ [0-9]{9,}/ recent/g' && ls -A)\n"
	for _, level := range []Level{LevelRestricted, LevelFull} {
		t.Run(level.String(), func(t *testing.T) {
			r, program := openAt(t, level), shell(`eval "$(cat)"`)
			places := writablePlaces(t, r)
			var lookEverywhere []byte
			for _, place := range places {
				lookEverywhere = fmt.Appendf(lookEverywhere, look, place)
			}
			fresh := run(t, r, program, lookEverywhere, Limits{})
			if strings.Count(string(fresh.Stdout), "recent recent\n") != len(places) {
				t.Fatalf("a first run sees %q, and reports %q", fresh.Stdout, fresh.Stderr)
			}
			for _, place := range places {
				for _, change := range changes {
					o := run(t, r, program, []byte("cd "+place+" && "+change), Limits{})
					if o.ExitCode != 0 && level == LevelFull { // Restricted refuses changes of modes and times.
						t.Fatalf("%q fails in %s: %s", change, place, o.Stderr)
					}
					if seen := run(t, r, program, lookEverywhere, Limits{}).Stdout; !slices.Equal(seen, fresh.Stdout) {
						t.Errorf("after %q in %s, the next run sees\n%swant\n%s", change, place, seen, fresh.Stdout)
					}
				}
			}
		})
	}
}

func TestNoProgramCanCallAnInstalledGrader(t *testing.T) {
	r := openAt(t, LevelFull)
	dir := t.TempDir()
	// The layout is that of a package manager: the command on PATH is a link to a file with another name.
	installed, command := filepath.Join(dir, "store", "grader-1.0"), filepath.Join(dir, "bin", "isrgrade")
	neighbor, alias := filepath.Join(dir, "store", "tool"), filepath.Join(t.TempDir(), "alias")
	const setUp = `mkdir bin store && printf '#!/bin/sh\necho answers\n' | tee "$1" >"$2" && chmod +x store/* &&
		ln -s "$1" "$3" && ln -s "$PWD" "$4"`
	prepare := exec.Command("sh", "-c", setUp, "sh", installed, neighbor, command, alias)
	prepare.Dir = dir
	if out, err := prepare.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	t.Setenv("PATH", os.Getenv("PATH")+":"+filepath.Dir(command))
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		situation, file, read string
		reached               bool
	}{
		{"another tool beside it", neighbor, dir, true},
		{"the command on PATH", command, dir, false},
		{"the file behind that link", installed, dir, false},
		{"that file, if it alone may be read", installed, installed, false},
		{"that file, through a link to its folder", filepath.Join(alias, "store", "grader-1.0"), alias, false},
		{"the running grader, under any name", self, filepath.Dir(self), false},
		{"the supervisor's executable", "/proc/1/exe", dir, false},
	} {
		spec := shell(fmt.Sprintf("head -c 4 %[1]s; %[1]s -test.list NoProgram", test.file))
		spec.Read = []string{test.read}
		if o := run(t, r, spec, nil, Limits{}); (len(o.Stdout) > 0) != test.reached {
			t.Errorf("%s: the program printed %q; want it to be reached: %v", test.situation, o.Stdout, test.reached)
		}
	}
	if o := run(t, r, Spec{Argv: []string{command}}, nil, Limits{}); string(o.Stdout) != "answers\n" {
		t.Errorf("as the user's own command, it printed %q and %q", o.Stdout, o.Stderr)
	}
}
