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
		"cy12,Cy\nada,Ada\nbb34,Ben\n":                                    true,
		"cy@example.edu,Cy Example 2nd\nada@example.edu,Ada\n":            true,
		"cy,40017\nada,40018\n":                                           true,
		"1,cy\n2,ada\n":                                                   true,
		"Cy Example,cy12\nAda Example,ae34\n":                             true,
		"Ben\nada\ncy\n":                                                  true,
		"cy,Cy Example,Student\nada,Ada Example,Student\n":                true,
		"uniqname\nada\nben\ncy\n":                                        false,
		"uniqname,nick name\nada,ada ash\n":                               false,
		"uniqname,ben\nada,\ncy,\n":                                       false,
		"uniqname,1,2\nada,7,9\nben,8,8\n":                                false,
		"code1,Nimi\nada,Ada\n":                                           false,
		"netid2\nae12\nbb34\n":                                            false,
		"CS12\nae12\nbb34\n":                                              false,
		"id,ta@example.edu\nada,ta@example.org\n":                         false,
		"code,Name\nada,Ada\n":                                            false,
		"code,name\nada,ada ash\ncode,name\nben,ben birch\n":              false,
		"code,2027\nae12,2026\n":                                          false,
	} {
		list, problem := FromCSV([]byte(text))
		if problem != nil {
			t.Fatalf("%q cannot be read: %+v", text, problem)
		}
		problem = list.CheckHeader([]Author{{ID: "ada"}, {ID: "ben"}})
		if got := problem != nil && strings.Contains(problem.What, "no header row"); got != want {
			t.Errorf("%q: the problem is %+v; want that of a missing header: %t", text, problem, want)
		}
	}
}
