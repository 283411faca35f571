package manifest

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"testing"
)

func TestWhichSettingsWereDropped(t *testing.T) {
	type values = map[string]string
	const cpu, own, extra, cases = "limits.cpu", "weights.own", "suites.extra", "suites.cases"
	const wall = "limits.wall"
	for _, test := range []struct {
		name                     string
		last, now, droppedBefore values
		named                    string // The default is "suites".
		want                     string
	}{
		{
			name: "the same settings",
			last: values{cpu: "2s", HiddenSeed: "1"}, now: values{cpu: "2s", HiddenSeed: "1"},
			want: "",
		},
		{
			name: "a forgotten flag",
			last: values{cpu: "2s", HiddenSeed: "1"}, now: values{cpu: "5s", HiddenSeed: "1"},
			want: "limits.cpu",
		},
		{
			name: "a new limit",
			last: values{cpu: "2s", HiddenSeed: "1"}, now: values{cpu: "5s", HiddenSeed: "1"}, named: "limits",
			want: "",
		},
		{
			name: "an edit of the CPU limit ends --timeout",
			last: values{cpu: "2s", wall: "20s"}, now: values{cpu: "3s", wall: "50s"}, named: cpu,
			want: "",
		},
		{
			name: "a deleted wall time",
			last: values{cpu: "2s", wall: "20s"}, now: values{cpu: "2s", wall: "50s"}, named: cpu,
			want: wall,
		},
		{
			name: "both limits are deleted",
			last: values{cpu: "2s", wall: "20s"}, now: values{cpu: "5s", wall: "50s"},
			want: cpu + " " + wall,
		},
		{
			name: "a forgotten flag is given again",
			last: values{cpu: "2s", HiddenSeed: "1"}, now: values{cpu: "2s", HiddenSeed: "1"},
			droppedBefore: values{cpu: "2s"},
			want:          "",
		},
		{name: "a caller of the library states no settings", last: values{cpu: "2s", HiddenSeed: "1"}, want: ""},
		{
			name: "a new grading.yaml has another seed",
			last: values{cpu: "2s", HiddenSeed: "1"}, now: values{cpu: "2s", HiddenSeed: "2"},
			want: HiddenSeed,
		},
		{
			name: "a dropped seed is back",
			last: values{cpu: "2s", HiddenSeed: "1"}, now: values{cpu: "2s", HiddenSeed: "2"},
			droppedBefore: values{HiddenSeed: "2"},
			want:          "",
		},
		{name: "the weight of no cases", last: values{own: "5"}, now: values{own: "100"}, want: ""},
		{name: "the weight of extra cases", last: values{own: "5", extra: "x"}, now: values{extra: "x"}, want: own},
		{
			name: "the weight of cases that replace the built-in ones",
			last: values{own: "5", cases: "x"}, now: values{own: "100", cases: "x"},
			want: own,
		},
		{
			name: "the first extra cases",
			last: values{own: "100", cases: "x"}, now: values{cases: "x", extra: "y"},
			want: "",
		},
		{name: "the first seed", last: values{cpu: "2s"}, now: values{cpu: "2s", HiddenSeed: "1"}, want: ""},
		{
			name: "the seed is removed on purpose",
			last: values{cpu: "2s", HiddenSeed: "1"}, now: values{cpu: "2s"}, droppedBefore: values{HiddenSeed: "3"},
			want: "",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			last := Manifest{Values: test.last, Dropped: test.droppedBefore}
			now := Stated{Values: test.now, Named: []string{cmp.Or(test.named, "suites")}}
			got := strings.Join(slices.Sorted(maps.Keys(DroppedSettings(last, now))), " ")
			if got != test.want {
				t.Errorf("dropped settings: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhatIsAnEditOfTheWeights(t *testing.T) {
	weight := map[string]string{"weights.1-log": "5"}
	strict := map[string]string{"strict": "true"}
	for _, test := range []struct {
		name               string
		lastFile, file     string
		last, now, dropped map[string]string
		want               bool
	}{
		{name: "a new weight", lastFile: "a.yaml", file: "a.yaml", now: weight, want: true},
		{name: "a new weight in the first file", file: "a.yaml", now: weight, want: true},
		{name: "a new weight in another file", lastFile: "a.yaml", file: "b.yaml", now: weight, want: false},
		{
			name:     "a new weight with a dropped setting",
			lastFile: "a.yaml", file: "a.yaml", now: weight, dropped: strict,
			want: false,
		},
		{name: "an unchanged weight", lastFile: "a.yaml", file: "a.yaml", last: weight, now: weight, want: false},
		{name: "a new setting that is no weight", lastFile: "a.yaml", file: "a.yaml", now: strict, want: false},
	} {
		t.Run(test.name, func(t *testing.T) {
			last := Manifest{Config: ConfigFile{Path: test.lastFile}, Values: test.last}
			now := Manifest{Config: ConfigFile{Path: test.file}, Values: test.now, Dropped: test.dropped}
			now.Named = []string{"weights.1-log", "strict"}
			if got := now.EditsWeights(last); got != test.want {
				t.Errorf("edits the weights: got %t, want %t", got, test.want)
			}
		})
	}
}
