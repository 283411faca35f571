package gradesheet

import (
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"isrgrade/grader/internal/table"
)

// keyKind is the kind of value by which a column identifies students.
type keyKind int

const (
	idKey keyKind = iota
	loginKey
	emailKey
)

// keyTitles lists the titles of the columns that identify a student, by kind. Reports refer to a student
// by the first of these columns that has a value.
func keyTitles() [][]string {
	return [][]string{
		idKey: {
			"id", "sid", "student id", "student number", "id number", "number", "identifier", "sis user id", "external id", "orgdefinedid",
			"org defined id", "display id", "identifiant", "identificador", "identificativo", "kennung", "id-nummer", "matrikelnummer",
		},
		loginKey: {"username", "user name", "login", "sis login id", "github username", "github id", "github"},
		emailKey: {
			"email", "email address", "e-mail", "e-mail address", "e-mail-adresse", "adresse de courriel", "dirección de correo",
			"indirizzo email", "endereço de email", "e-mailadres",
		},
	}
}

// keyColumn is a column that identifies students. Each such column is a separate namespace: one
// student's id in the school's information system (SIS) may equal another student's Canvas id.
type keyColumn struct {
	index int // the index of the column
	title string
	kind  keyKind
	rows  map[string]int // maps an id, normalized by normalizeKey, to its index in List.Students
}

// columns holds the indices of the known columns. An index is -1 if the table lacks that column.
type columns struct {
	keys                      []keyColumn
	name, firstName, lastName int
	identifier                int
	late, submissionTime      int
	submissionID, commit, tag int
	isLateOwn                 bool  // the column for lateness is the instructor's
	groups                    []int // the Group column or, if its title is unknown, all candidates for it
}

// NormalizeTitle normalizes the title of a column for comparison.
func NormalizeTitle(text string) string {
	text = strings.ReplaceAll(strings.ToLower(norm.NFC.String(text)), "_", " ")
	return strings.Join(strings.Fields(text), " ")
}

func findColumns(header table.Row) columns {
	var titles []string
	for _, text := range header.Texts() {
		titles = append(titles, NormalizeTitle(text))
	}
	find := func(known ...string) int {
		return slices.IndexFunc(titles, func(title string) bool { return slices.Contains(known, title) })
	}
	c := columns{
		name: find("name", "full name", "fullname", "student", "student name",
			"vollständiger name", "nom complet", "nombre completo", "nome completo", "volledige naam"),
		firstName:  find("first name", "firstname", "given name", "vorname", "prénom", "voornaam"),
		lastName:   find("last name", "lastname", "surname", "family name", "nachname", "nom", "achternaam"),
		identifier: find("identifier"),
	}
	c.findLateness(titles)
	if at := find("group", "gruppe", "groupe", "grupo", "gruppo", "groep", "grup"); at >= 0 {
		c.groups = []int{at}
	}
	for kind, known := range keyTitles() {
		for _, want := range known {
			for at, title := range titles {
				if title == want {
					c.keys = append(c.keys, keyColumn{at, title, keyKind(kind), map[string]int{}})
				}
			}
		}
	}
	return c
}

// countKnown returns the number of recognized columns, or 0 if no column identifies a student.
func (c columns) countKnown() int {
	if len(c.keys) == 0 {
		return 0
	}
	known := len(c.keys)
	for _, at := range []int{c.name, c.firstName, c.lastName, c.late} {
		if at >= 0 {
			known++
		}
	}
	return known
}

// keysTitled returns the key columns with one of the titles.
func (c columns) keysTitled(titles ...string) []keyColumn {
	return slices.DeleteFunc(slices.Clone(c.keys), func(key keyColumn) bool { return !slices.Contains(titles, key.title) })
}

// hasCanvasIDs reports whether the table has the id columns that only Canvas exports.
func (c columns) hasCanvasIDs() bool { return len(c.keysTitled("sis user id", "sis login id")) > 0 }

// maxTitleRows is how many rows may precede the header.
const maxTitleRows = 10

// findHeader returns the index of the row with the most recognized column titles, and the number of
// those titles. In a tie, the earlier row wins.
func findHeader(rows []table.Row) (at, known int) {
	for i, row := range rows[:min(len(rows), 1+maxTitleRows)] {
		if count := findColumns(row).countKnown(); count > known {
			at, known = i, count
		}
	}
	return at, known
}
