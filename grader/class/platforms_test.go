package class

import (
	"slices"
	"testing"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/students"
)

func TestARosterGivesAMoodleGroupItsMembers(t *testing.T) {
	t.Parallel()
	const text = "Identifier,Full name,Group\n" +
		"Participant 5,Ann Ash,Team A\nParticipant 6,Bo Birch,Team A\nParticipant 7,Cy Dale,Team B\n"
	roster, err := collect.ParseRoster("ws.csv", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	submissions := collect.FromStored([]students.Student{
		{ID: "7", Name: "Team A", Program: "Team A_7_assignsubmission_file"},
	})
	gaps := roster.Join(submissions)
	if got := submissions[0].MemberIDs(); !slices.Equal(got, []string{"5", "6"}) ||
		!slices.Equal(labels(gaps.Missing), []string{"Cy Dale (7)"}) {
		t.Errorf("members %q, missing %v; want 5 and 6, and Cy", got, gaps.Missing)
	}
}

func TestARosterMayBeAWorkbook(t *testing.T) {
	t.Parallel()
	book := zipOf(t,
		packed{name: "xl/workbook.xml", text: `<workbook xmlns:r="r"><sheets><sheet state="hidden" r:id="a"/><sheet r:id="b"/></sheets></workbook>`},
		packed{name: "xl/_rels/workbook.xml.rels", text: `<Relationships><Relationship Id="a" Target="none.xml"/><Relationship Id="b" Target="s.xml"/></Relationships>`},
		packed{name: "xl/sharedStrings.xml", text: `<sst><si><t>id</t></si><si><t>name</t></si><si><r><t>Ann </t></r><r><t>Ash</t></r></si></sst>`},
		packed{name: "xl/s.xml", text: `<worksheet><sheetData><row r="2"><c r="A2" t="s"><v>0</v></c><c r="C2" t="s"><v>1</v></c></row>
			<row r="3"><c r="A3"><v>2.0260001E7</v></c><c r="B3"><v>1</v></c><c r="C3" t="s"><v>2</v></c></row></sheetData></worksheet>`})
	roster, err := collect.ParseRoster("r.xlsx", book)
	if err != nil {
		t.Fatal(err)
	}
	if got := labels(roster.Join(nil).Missing); !slices.Equal(got, []string{"Ann Ash (20260001)"}) {
		t.Errorf("the students are %q", got)
	}
}
