package versioncmd

import (
	"runtime/debug"
	"testing"

	"isrgrade/cmd/isrgrade/internal/console"
)

func TestVersionShowsTheCommitWhereItIsKnown(t *testing.T) {
	recorded := func(modified string) *debug.BuildInfo {
		return &debug.BuildInfo{Settings: []debug.BuildSetting{
			{Key: "vcs.modified", Value: modified},
			{Key: "vcs.revision", Value: "0123456789abcdef0123456789abcdef01234567"},
		}}
	}
	for _, test := range []struct {
		linked string
		info   *debug.BuildInfo
		want   string
	}{
		{"", nil, ""},
		{"", &debug.BuildInfo{}, ""},
		{"", recorded("false"), " (commit 0123456789ab)"},
		{"", recorded("true"), " (commit 0123456789ab-dirty)"},
		{"fedcba987654", recorded("true"), " (commit fedcba987654)"},
	} {
		if got, want := versionLine(test.linked, test.info), "isrgrade "+console.Version+test.want; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
