package gradesheet

import (
	"strings"
	"testing"
)

func TestAListWithoutAHeaderRowIsRefused(t *testing.T) {
	for text, want := range map[string]bool{
		"cy,Cy,Example,cy@example.edu\nada,Ada,Example,ada@example.edu\n": true,
		"cy@example.edu\nada@example.edu\n":                               true,
		"40017;de Wit\n40018;Example\n":                                   true,
		"cy,Cy Example\nada,Ada Example\n":                                true,
		"cy\nada\nben\n":                                                  true,
		"cy@example.edu,Cy Example 2nd\nada@example.edu,Ada\n":            true,
		"40017,Cy Example 2nd\n40018,Ada\n":                               true,
		"cy,,Cy Example\nada,,Ada Example\n":                              true,
		"code1,Nimi\nada,Ada\n":                                           false,
		"code,note\nada,\nben,\n":                                         false,
		"cy,Cy Example,Student\nada,Ada Example,Student\n":                true,
		"netid\nada\nben\n":                                               false,
		"Uni,Nimi\nada,Ada\n":                                             false,
		"code,Name\nada,Ada\n":                                            false,
		"code,name\nada,ada ash\ncode,name\nben,ben birch\n":              false,
		"code,2027\nae12,85\n":                                            false,
	} {
		_, problem := FromCSV([]byte(text))
		if got := problem != nil && strings.Contains(problem.What, "no header row"); got != want {
			t.Errorf("%q: the problem is %+v; want that of a missing header: %t", text, problem, want)
		}
	}
}
