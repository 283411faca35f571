package batch

import (
	"fmt"
	"testing"

	"isrgrade/grader/class/store/journal"
)

func TestAResultIsKeptIfItsToolHasBecomeOlder(t *testing.T) {
	tools := func(line string) journal.Versions {
		return journal.Versions("").With("L", fmt.Sprintf("first %q with second %q", "same 1.0", line))
	}
	// Each pair has the lines that two releases of a tool print, the older one first.
	for _, pair := range [][2]string{
		{"gcc (Debian 12.2.0-14) 12.2.0", "x86_64-conda-linux-gnu-gcc (conda-forge gcc 16.2.0-7) 16.2.0"},
		{"gcc (crosstool-NG 1.27.0) 13.2.0", "gcc (crosstool-NG 1.26.0) 14.1.0"},
		{"Apple clang version 14.0.0 (clang-1400.0.29)", "gcc (Homebrew GCC 16.1.0) 16.1.0"},
		{"Python 3.9.2", "Python 3.15.1"},
		{"v18.19.0", "v26.15.1"},
		{"go version go1.27.4 linux/amd64", "go version go1.27.5 linux/amd64"},
		{"rustc 1.99.0 (a 2026-10-01)", "rustc 1.100.1 (20ddd0171 2026-11-25)"},
		{`openjdk version "1.8.0_402"`, `openjdk version "25.0.3" 2026-04-21 LTS`},
	} {
		old, recent := tools(pair[0]), tools(pair[1])
		for _, test := range []struct {
			situation   string
			stored, now journal.Versions
			weights     string
			regrade     bool
			want        action
		}{
			{"an older tool", recent, old, "", false, leave},
			{"an older tool and other weights", recent, old, "other", false, reuse},
			{"an older tool and --regrade", recent, old, "", true, execute},
			{"a newer tool", old, recent, "", false, execute},
		} {
			stored := &journal.Key{Versions: test.stored}
			settings := workSettings{key: journal.Key{Weights: test.weights}, tools: test.now, regrade: test.regrade}
			w := planWork([]candidate{{isSelected: true, last: stored, twin: stored}}, settings)
			if w.tasks[0].action != test.want || (w.olderTools != nil) != (test.want != execute) {
				t.Errorf("%s, of %q: the work is %+v; want the action %d", test.situation, pair, w, test.want)
			}
		}
	}
}
