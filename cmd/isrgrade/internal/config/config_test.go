package config

import (
	"errors"
	"testing"

	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/textfmt"
	"isrgrade/internal/yamlfile"
)

// Reading any grading.yaml must return either a valid configuration or a usage error,
// never an internal error.
func FuzzAConfigurationIsReadOrRefused(f *testing.F) {
	for _, text := range []string{
		"", "---\n", "weights:\n  1-log: 3\n", "limits: {wall: 3s, memory: 1GiB}\n", "suites:\n  random: {count: 3, seed: 7}\n",
		"show: [a]\n", "a: &a [*a]\n", "jobs: 1e9\n", "weights: {hidden: !!int \"5\"}\n", "? [x]\n: y\n", "<<: {jobs: 3}\n", "0\n---",
		"title: 1.10\noverrides:\n  007: &a {deduct: 1.5, note: late}\n  b: *a\n",
	} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		config := Default(&defaultTrack().Track)
		err := config.parse(yamlfile.File{Name: "grading.yaml", Text: text})
		if err == nil {
			_, err = config.Validate()
		}
		if wrong := (usage.Error{}); err != nil && !errors.As(err, &wrong) {
			t.Errorf("%q: %v is not a usage error", text, err)
		}
	})
}

func defaultTrack() *gen.Exercise {
	exercise, _ := tracks.Find(tracks.Default)
	return &exercise
}

func TestSizesAreReadAndWritten(t *testing.T) {
	for text, want := range map[string]int64{"64KiB": 64 << 10, "512MiB": 512 << 20, "2GiB": 2 << 30, "1024GiB": 1 << 40} {
		got, ok := textfmt.ParseSize(text)
		if !ok || got != want || text != "1024GiB" && textfmt.Size(got, "") != text {
			t.Errorf("%s is read as %d (%t) and written as %s", text, got, ok, textfmt.Size(got, ""))
		}
	}
	for _, text := range []string{"", "5", "5MB", "-1MiB", "0KiB", "1.5GiB", "99999999999GiB", "KiB"} {
		if got, ok := textfmt.ParseSize(text); ok {
			t.Errorf("%q is read as %d", text, got)
		}
	}
}
