package class

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

// checkPrintedCommands runs each command that the list prints for a held student, in a copy of the output folder. It
// wants the command to end a reason of the hold, and to give the score that it has promised.
func checkPrintedCommands(t testing.TB, out string) {
	t.Helper()
	for id, hold := range attention.Holds(indexOf(t, out)) {
		for _, entry := range hold {
			text, ran := "", 0
			for _, choice := range (attention.Hold{entry}).Choices("OUT") {
				text = cmp.Or(choice.Text, text)
				if choice.Command != "" {
					checkPrintedCommand(t, out, id, entry.Kind, attention.Choice{Text: text, Command: choice.Command})
					ran++
				}
			}
			if ran == 0 {
				t.Errorf("no command ends the hold of %s: %s", id, entry.Text)
			}
		}
	}
}

func checkPrintedCommand(t testing.TB, out, id string, kind attention.Kind, choice attention.Choice) {
	t.Helper()
	copied := filepath.Join(t.TempDir(), "copy")
	if err := os.CopyFS(copied, os.DirFS(out)); err != nil {
		t.Fatal(err)
	}
	var err error
	if request := requestOf(t, choice.Command); len(request.IDs) == 0 {
		_, _, err = decide.RecordOnTime(copied, findTrack)
	} else {
		_, _, err = decide.Record(copied, request, findTrack)
	}
	if err != nil {
		t.Fatalf("%s: %v", choice.Command, err)
	}
	index := indexOf(t, copied)
	for _, entry := range attention.Holds(index)[id] {
		if entry.Kind == kind {
			t.Errorf("after %q, %s is still held: %s", choice.Command, id, entry.Text)
		}
	}
	promise := regexp.MustCompile(`(?:gives?|score of) ([\d.]+):$`).FindStringSubmatch(choice.Text)
	at := slices.IndexFunc(index.Summaries, func(s summary.Summary) bool { return s.ID == id })
	if got := index.Summaries[at].Score.String(); promise != nil && got != promise[1] {
		t.Errorf("%s %s gives %s", choice.Text, choice.Command, got)
	}
}

func indexOf(t testing.TB, out string) attention.Index {
	t.Helper()
	book, err := grades.Read(out)
	if err != nil {
		t.Fatal(err)
	}
	return book.Index()
}

// requestOf reads a printed command. Its placeholders become 1 point, and no lateness.
func requestOf(t testing.TB, command string) (request decide.Request) {
	_, arguments, _ := strings.Cut(command, "decide OUT ")
	parts := strings.Split(" "+arguments, " --")
	request.IDs = strings.Fields(parts[0])
	for _, part := range parts[1:] {
		flag, value, _ := strings.Cut(part, " ")
		value = strings.NewReplacer("TIME", "0", "N", "1").Replace(strings.Trim(value, `'"%`))
		number, set := new(result.Points), &request.Adjustment
		_ = number.UnmarshalJSON([]byte(value)) // Not every flag has a number.
		switch flag {
		case "accept":
			set.Reviewed = true
		case "undo":
			request.Undo = true
		case "points":
			set.Points = number
		case "deduct":
			set.Deduct = number
		case "note":
			set.Note = value
		case "late":
			delay, _ := late.ParseDuration(value)
			set.Late = &delay
		default:
			t.Fatalf("%q has an unknown flag", command)
		}
	}
	return request
}
