package session

import (
	"slices"
	"testing"
)

func TestTheSmallerGroupIsListedAsGradedOnOtherCases(t *testing.T) {
	for _, test := range []struct {
		situation           string
		onThese, kept, want []string
	}{
		{"all have the same cases", []string{"ada", "ben"}, nil, nil},
		{"all are kept", nil, []string{"ada", "ben"}, nil},
		{"a merge has kept one student", []string{"ada", "ben"}, []string{"cy"}, []string{"cy"}},
		{"it has kept one of two", []string{"ada"}, []string{"cy"}, []string{"cy"}},
		{"one has handed in after an upgrade", []string{"ada"}, []string{"ben", "cy"}, []string{"ada"}},
	} {
		t.Run(test.situation, func(t *testing.T) {
			if got := exceptionalGroup(test.onThese, test.kept); !slices.Equal(got, test.want) {
				t.Errorf("got %q", got)
			}
		})
	}
}
