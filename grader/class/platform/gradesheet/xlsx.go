package gradesheet

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"strconv"
	"strings"

	"isrgrade/grader/internal/table"
	"isrgrade/internal/inputfile"
)

// FromXLSX reads a list from the first visible sheet of an Excel workbook, which is a zip archive of XML
// files. It evaluates no formulas and applies only the number formats of times.
func FromXLSX(content []byte) (*List, *inputfile.Error) {
	rows, err := xlsxRows(content)
	if err != nil {
		what := fmt.Sprintf("this Excel workbook cannot be read (%v)", err)
		return nil, inputfile.ErrorAt(1, what, `save it as "CSV UTF-8"`)
	}
	return FromRows(rows)
}

const (
	maxXMLSize = 32 << 20 // bytes of one unpacked XML file
	maxColumns = 1024     // later columns are ignored
)

// richText is a string in a workbook. It is stored either in one piece or as a sequence of differently
// formatted runs.
type richText struct {
	Text string   `xml:"t"`
	Runs []string `xml:"r>t"`
}

func (r richText) String() string { return r.Text + strings.Join(r.Runs, "") }

type xlsxCell struct {
	Ref    string   `xml:"r,attr"` // such as "AB12"
	Type   string   `xml:"t,attr"` // "s": Value is an index in the shared strings; "n" or "": a number
	Style  int      `xml:"s,attr"` // an index in the workbook's styles of cells
	Value  string   `xml:"v"`
	Inline richText `xml:"is"`
}

// xlsxRows returns the non-empty rows of the first visible sheet. The Line field of each is its row number
// in the sheet.
func xlsxRows(content []byte) ([]table.Row, error) {
	book, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, err
	}
	name, err := firstSheet(book)
	if err != nil {
		return nil, err
	}
	var shared struct {
		Strings []richText `xml:"si"`
	}
	if err := decodeXML(book, "xl/sharedStrings.xml", &shared); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	formats, err := numberFormats(book)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	rows := &rowCollector{shared: shared.Strings, formats: formats}
	sheet := struct {
		Rows *rowCollector `xml:"sheetData>row"`
	}{rows}
	err = decodeXML(book, name, &sheet)
	return rows.kept, err
}

// A rowCollector decodes a sheet one row at a time, because a sheet may have a million empty ones.
type rowCollector struct {
	shared  []richText
	formats map[int]string // by the index of the style
	line    int            // the number of the latest row
	kept    []table.Row
}

// UnmarshalXML decodes the next row, and keeps it unless it is empty.
func (c *rowCollector) UnmarshalXML(decoder *xml.Decoder, start xml.StartElement) error {
	var row struct {
		Number int        `xml:"r,attr"`
		Cells  []xlsxCell `xml:"c"`
	}
	if err := decoder.DecodeElement(&row, &start); err != nil {
		return err
	}
	c.line = max(row.Number, c.line+1)
	for i, cell := range row.Cells {
		row.Cells[i].Value = cell.formatted(c.formats[cell.Style])
	}
	cells, err := rowCells(row.Cells, c.shared)
	if len(cells) > 0 {
		c.kept = append(c.kept, table.Row{Line: c.line, Cells: cells})
	}
	return err
}

// firstSheet returns the path of the first visible sheet in the archive.
func firstSheet(book fs.FS) (string, error) {
	var workbook struct {
		Sheets []struct {
			ID    string `xml:"id,attr"`
			State string `xml:"state,attr"`
		} `xml:"sheets>sheet"`
	}
	var links struct {
		All []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	if err := errors.Join(decodeXML(book, "xl/workbook.xml", &workbook), decodeXML(book, "xl/_rels/workbook.xml.rels", &links)); err != nil {
		return "", err
	}
	for _, sheet := range workbook.Sheets {
		for _, link := range links.All {
			if link.ID != sheet.ID || sheet.State != "" && sheet.State != "visible" {
				continue
			}
			if absolute, found := strings.CutPrefix(link.Target, "/"); found {
				return absolute, nil
			}
			return path.Join("xl", link.Target), nil
		}
	}
	return "", errors.New("it has no visible sheet")
}

func decodeXML(book fs.FS, name string, into any) error {
	file, err := book.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	if info, err := file.Stat(); err == nil && info.Size() > maxXMLSize {
		return fmt.Errorf("%s is larger than %d MiB", name, maxXMLSize>>20)
	}
	return xml.NewDecoder(io.LimitReader(file, maxXMLSize)).Decode(into)
}

// rowCells returns the cells of a row, each at the index of its column. It fills the gaps, because the
// file omits empty cells.
func rowCells(cells []xlsxCell, shared []richText) ([]table.Cell, error) {
	var row []table.Cell
	at := -1
	for _, c := range cells {
		text, err := c.text(shared)
		if err != nil {
			return nil, err
		}
		if at = max(columnIndex(c.Ref), at+1); strings.TrimSpace(text) != "" && at < maxColumns {
			row = append(row, make([]table.Cell, at+1-len(row))...)
			row[at].Text = text
		}
	}
	return row, nil
}

// columnIndex returns the index of the column in a cell reference such as "AB12", or -1 if it names no column.
func columnIndex(ref string) int {
	number := 0
	for _, letter := range strings.TrimRight(ref, "0123456789") {
		number = min(number*26+int(letter-'A')+1, maxColumns+1)
	}
	return number - 1
}

func (c xlsxCell) text(shared []richText) (string, error) {
	switch c.Type {
	case "inlineStr":
		return c.Inline.String(), nil
	case "s":
		at, err := strconv.Atoi(c.Value)
		if err != nil || at < 0 || at >= len(shared) {
			return "", fmt.Errorf("cell %q refers to a missing string", c.Ref)
		}
		return shared[at].String(), nil
	case "b":
		return strings.ToUpper(strconv.FormatBool(c.Value == "1")), nil
	case "", "n":
		// Some programs store an id like 20260001 as 2.0260001E7. Convert it back if it has at most 15
		// digits, which is as many as Excel keeps.
		if number, err := strconv.ParseFloat(c.Value, 64); err == nil && strings.ContainsAny(c.Value, "eE") && number < 1e15 {
			return strconv.FormatFloat(number, 'f', -1, 64), nil
		}
	}
	return c.Value, nil
}
