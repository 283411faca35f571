package gradesheet

import (
	"archive/zip"
	"bytes"
	"strings"
	"testing"
)

func TestEmptyRowsAreCountedButNotKept(t *testing.T) {
	for _, empty := range []string{"\n", ",,\n", ";;\r\n", "\t\t\r", ` , "",""` + "\n"} {
		gap := strings.Repeat(empty, 20)
		list := read(t, gap+"id,name\n"+gap+"ada,Ada\n"+gap+strings.TrimRight(empty, "\r\n"))
		if len(list.Rows) != 1 || list.Rows[0].Line != 42 || list.Students[0].Name != "Ada" {
			t.Errorf("with the empty row %q, the rows are %+v; want Ada alone, on line 42", empty, list.Rows)
		}
	}
}

func TestARowMayBeginWithEmptyCellsOrALineBreakInQuotes(t *testing.T) {
	list := read(t, "note,name,id\n,,ada\n\"\nlate\",Bo,bo\n")
	if len(list.Students) != 2 || list.Students[1].Row.Text(0) != "late" {
		t.Errorf("the students are %+v; want ada, and bo with a note", list.Students)
	}
}

func TestEmptyRowsOfAWorkbookAreCountedButNotKept(t *testing.T) {
	row := func(text string) string { return `<row><c t="inlineStr"><is><t>` + text + `</t></is></c></row>` }
	rows := row("id") + `<row r="7"/><row><c s="1"/></row>` + row(" ") + row("ada")
	var content bytes.Buffer
	book := zip.NewWriter(&content)
	for name, text := range map[string]string{
		"xl/workbook.xml":            `<workbook><sheets><sheet id="a"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="a" Target="s.xml"/></Relationships>`,
		"xl/s.xml":                   "<worksheet><sheetData>" + rows + "</sheetData></worksheet>",
	} {
		file, _ := book.Create(name)
		_, _ = file.Write([]byte(text))
	}
	if err := book.Close(); err != nil {
		t.Fatal(err)
	}
	list, problem := FromXLSX(content.Bytes())
	if problem != nil || len(list.Rows) != 1 || list.Rows[0].Line != 10 {
		t.Errorf("got %+v and the problem %v; want ada alone, in row 10", list, problem)
	}
}
