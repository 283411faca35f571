package attention

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestOneEntryOfAStudentHasTheChoicesOfAll(t *testing.T) {
	plain := AttentionEntry{ID: "ada", NotDismissible: true}
	special := AttentionEntry{
		ID: "ada", HidesWork: true, IsOneOfSeveral: true, CanUndo: true, CanDeduct: true, CanZero: true,
	}
	for _, pair := range [][2]AttentionEntry{{plain, special}, {special, plain}} {
		list := Attention{{"a", []AttentionEntry{pair[0], {}}}, {"b", []AttentionEntry{pair[1], {}}}}.ByStudent()
		got := list[0].Entries[0]
		if got.Also = ""; !reflect.DeepEqual(got, special) || len(list) != 2 {
			t.Errorf("got %+v; want the entries without a student to stay apart", list)
		}
	}
}

func TestWhichChoicesAnEntryHas(t *testing.T) {
	offer := PointsOffer{Note: "by hand"}
	for _, test := range []struct {
		name  string
		entry AttentionEntry
		want  []string
	}{
		{"a plain one", AttentionEntry{}, nil},
		{"late work", AttentionEntry{CanDeduct: true}, []string{"--deduct"}},
		{"late work with a low score", AttentionEntry{CanDeduct: true, Offer: offer}, []string{"--points"}},
		{"an outdated decision", AttentionEntry{CanUndo: true}, []string{"whole decision"}},
		{"points that hide work", AttentionEntry{CanUndo: true, HidesWork: true}, []string{"has arrived"}},
		{"one of several", AttentionEntry{IsOneOfSeveral: true, Score: "80"}, []string{"count only"}},
		{"one of several without a score", AttentionEntry{IsOneOfSeveral: true}, nil},
	} {
		test.entry.ID = "ada"
		text := ""
		for _, choice := range (Concern{Entries: []AttentionEntry{test.entry, {ID: "ben"}}}).Choices("out") {
			text += choice.Text + " " + choice.Command + "\n"
		}
		for _, words := range []string{
			"--deduct", "--points", "other points", "whole decision", "has arrived", "count only",
		} {
			if strings.Contains(text, words) != slices.Contains(test.want, words) {
				t.Errorf("%s: want the choices %q in\n%s", test.name, test.want, text)
			}
		}
	}
}

func TestWhatAcceptingIsSaidToDo(t *testing.T) {
	advised := AttentionEntry{Kind: notInSheet, Score: "80", Advice: "rename it"}
	scored := advised
	scored.Kind = outdated
	for _, test := range []struct {
		entries []AttentionEntry
		want    string
	}{
		{[]AttentionEntry{advised}, "leave it out of the sheet"},
		{[]AttentionEntry{scored}, "keep the score of 80"},
		{[]AttentionEntry{{Kind: notInSheet, Score: "80"}}, "keep the score of 80"},
		{[]AttentionEntry{{Kind: missing, Score: "80"}}, "keep the score of 80"},
		{[]AttentionEntry{{Score: "80"}, {Score: "70"}}, "keep the scores (80"},
		{[]AttentionEntry{{Kind: outdated}}, "give no score"},
		{[]AttentionEntry{{Kind: missing}}, "leave the grade as it is"},
		{[]AttentionEntry{{Kind: emptyRow, CanZero: true}}, "leave the grade empty"},
		{
			[]AttentionEntry{{Kind: emptyRow, CanZero: true, NotDismissible: true}, {Kind: emptyRow}},
			"leave the grade as it is",
		},
	} {
		for i := range test.entries {
			test.entries[i].ID = []string{"ada", "ben"}[i]
		}
		if got := (Concern{Entries: test.entries}).effectOfAccepting(); !strings.Contains(got, test.want) {
			t.Errorf("got %q, want %q", got, test.want)
		}
	}
}

func TestWorkThatPointsHideIsNotAcceptedAlongWithOthers(t *testing.T) {
	ada := AttentionEntry{ID: "ada", HidesWork: true}
	for _, test := range []struct {
		name  string
		other AttentionEntry
		want  string
	}{
		{"Ben has an ordinary entry", AttentionEntry{ID: "ben"}, "ben"},
		{"his points hide work too", AttentionEntry{ID: "ben", HidesWork: true}, "ada ben"},
		{"his entry cannot be accepted", AttentionEntry{ID: "ben", NotDismissible: true}, "ada"},
	} {
		got := Concern{Entries: []AttentionEntry{ada, test.other}}.acceptChoices("out")
		if len(got) != 2 || got[1].Command != "isrgrade decide out "+test.want+" --accept" {
			t.Errorf("%s: got %+v", test.name, got)
		}
	}
}

func TestAChoiceThatLeavesOutAStudentSaysSo(t *testing.T) {
	ben, cy := AttentionEntry{ID: "ben", Score: "19"}, AttentionEntry{ID: "cy", Score: "10", HidesWork: true}
	for want, entries := range map[string][]AttentionEntry{
		"for the others, to keep the score of 19:": {cy, ben},
		"to keep the score of 19:":                 {ben},
		"to keep the score of 10:":                 {cy},
	} {
		if got := (Concern{Entries: entries}).acceptChoices("out")[0].Text; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAScoreThatManyStudentsShareIsNamed(t *testing.T) {
	var c Concern
	for id := range strings.SplitSeq("abcdefghijkl", "") {
		c.Entries = append(c.Entries, AttentionEntry{ID: id, Score: "0"})
	}
	if got := c.effectOfAccepting(); got != "to keep the score of 0:" {
		t.Errorf("got %q", got)
	}
}

func TestEntriesWithoutAKeyAreNotGrouped(t *testing.T) {
	entries := []AttentionEntry{{}, {ID: "ada"}, {}, {ID: "ada"}, {ID: "ben"}}
	if got := groupBy(entries, func(e AttentionEntry) string { return e.ID }); len(got) != 4 {
		t.Errorf("got %d groups, want 4", len(got))
	}
}
