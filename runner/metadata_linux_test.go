package runner

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestRunsOfBuildsChangeModesAndTimesOfTheirOwnFilesOnly(t *testing.T) {
	const script = `
		ln -s "$OTHER" link
		for other in "$OTHER" link "../${OTHER##*/}" "$PWD/.."; do chmod 711 "$other"; touch -c -d @5 "$other"; done
		set -e
		touch -h -d @1000 link
		mkdir sub; cd sub; touch -d @2000 a; chmod 750 a
		cp -p a b; install -m 711 a "$PWD/c"; tar cf t a; rm a; tar xpf t --no-same-owner
		chmod 600 missing || stat -c '%a %Y' ../link a b
		stat -c %a c`
	for _, level := range []Level{LevelRestricted, LevelFull} {
		t.Run(level.String(), func(t *testing.T) {
			r := openAt(t, level)
			isAboutModes := func(gap string) bool { return strings.Contains(gap, "modes and times") }
			if slices.ContainsFunc(r.Confinement().NotEnforced, isAboutModes) {
				t.Skip("this machine does not let the supervisor handle system calls")
			}
			build := t.TempDir()
			other := build + "-other" // The build's path is a prefix of this one.
			if err := os.WriteFile(other, nil, 0o600); err != nil {
				t.Fatal(err)
			}
			spec := buildIn(build, "OTHER="+other+script)
			spec.Read = append(spec.Read, other)
			o := run(t, r, spec, nil, Limits{})
			if want := "777 1000\n750 2000\n750 2000\n711\n"; string(o.Stdout) != want {
				t.Errorf("its own files have %q, want %q\n%s", o.Stdout, want, o.Stderr)
			}
			for _, path := range []string{other, filepath.Dir(build)} {
				info, err := os.Stat(path)
				if err != nil || info.Mode().Perm() == 0o711 || info.ModTime().Unix() <= 1000 {
					t.Errorf("the build has changed %s: %v, %v", path, info, err)
				}
			}
		})
	}
}
