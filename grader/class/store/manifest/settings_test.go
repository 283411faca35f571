package manifest

import "testing"

func TestAFileKeepsItsSettingsUntilAKeyChanges(t *testing.T) {
	now := ConfigFile{Digest: "text", Settings: "keys"}
	for _, test := range []struct {
		name      string
		now, then ConfigFile
		want      bool
	}{
		{"an earlier release read the same text", now, ConfigFile{Digest: "text"}, true},
		{"an earlier release read another text", now, ConfigFile{Digest: "other"}, false},
		{"a comment was added", now, ConfigFile{Digest: "other", Settings: "keys"}, true},
		{"a key was changed", now, ConfigFile{Digest: "other", Settings: "other"}, false},
		{"the keys of both are unknown", ConfigFile{Digest: "text"}, ConfigFile{Digest: "other"}, false},
	} {
		if got := test.now.HasSettingsOf(test.then); got != test.want {
			t.Errorf("%s: got %t, want %t", test.name, got, test.want)
		}
	}
}
