package export

import (
	"testing"
	"testing/fstest"
)

func TestOnlyAnAutograderWithoutASettingsFileHasADefaultSeed(t *testing.T) {
	const varied = "suites: {edition: 3, hidden: {seed: 7, vary: true}}"
	for _, row := range []struct {
		name, settings string
		flags          map[string]string
		want           bool
	}{
		{"no settings file", varied, map[string]string{"strict": "true"}, true},
		{"a settings file", varied, map[string]string{"config": "grading.yaml"}, false},
		{"no record", varied, nil, false},
		{"only --hidden-seed", "suites: {edition: 3, hidden: {seed: 7}}", map[string]string{"hidden-seed": ""}, false},
		{"damaged settings", "suites: [", map[string]string{}, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			d := Destination{Kind: GradescopeKind, files: fstest.MapFS{exportedConfig: {Data: []byte(row.settings)}}}
			d.record.Flags = map[Kind]map[string]string{GradescopeKind: row.flags}
			if seed := d.DefaultSeed(); (seed != nil && *seed == 7) != row.want {
				t.Errorf("got %v", seed)
			}
		})
	}
}
