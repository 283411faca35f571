package classpage

import (
	"slices"
	"strings"

	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/result"
)

// This file prepares the table "Needs your attention" of the class page.

// The grades follow the table, and must stay near the top. In a table of more than shortTable entries, the entries of
// a heading that has more than shortConcern are folded away with its commands.
const (
	shortTable   = 8
	shortConcern = 2
)

// concernView is one thing that the instructor should check, with the students that it affects.
type concernView struct {
	Count    int
	Title    string
	IsFolded bool
	Entries  []entryView
	Choices  []attention.Choice
}

// entryView is a row of the table. One without a student is about the class, or about the rows above it.
type entryView struct {
	Student, Href, Score, Cause string
	Also                        []string
}

func concernViews(list attention.Attention, people []person) (views []concernView) {
	pages := map[string]string{}
	for _, p := range people {
		pages[p.ID] = p.Href
	}
	total := 0
	for _, concern := range list {
		total += len(concern.Entries)
	}
	for _, concern := range list {
		view := concernView{Title: strings.ToUpper(concern.Title[:1]) + concern.Title[1:], Count: concern.Count()}
		// The commands call the output folder ".", and the page says to run them there. They therefore stay valid if
		// the folder is moved, and the page does not depend on the folder into which results were merged.
		view.Choices = concern.Choices(".")
		view.IsFolded = total > shortTable && view.Count > shortConcern && view.Choices != nil
		for _, entry := range concern.Lines() {
			view.Entries = append(view.Entries, newEntryView(entry, pages[entry.ID]))
		}
		views = append(views, view)
	}
	return views
}

func newEntryView(entry attention.AttentionEntry, href string) entryView {
	view := entryView{Student: entry.Student, Href: href, Score: entry.Score, Cause: entry.Text}
	if entry.Student != "" {
		view.Cause = result.WithAdvice(entry.Problem, entry.Advice)
	}
	view.Also = slices.Collect(strings.Lines(entry.Also))
	return view
}

// markHeld adds a remark to the score of each held student. The rows are in the order of index.Summaries.
func markHeld(rows []rowView, index attention.Index) {
	holds := attention.Holds(index)
	for i, summary := range index.Summaries {
		if holds[summary.ID] != nil {
			rows[i].Steps = append(rows[i].Steps, "held")
		}
	}
}
