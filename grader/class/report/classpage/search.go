package classpage

import (
	"strings"

	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/internal/wording"
	"isrgrade/internal/lists"
)

// addSearchWords gives each row the words that the rest of the page has about its student, so that the search finds
// them too: the faults with their topics, the entries of the list, and the note of a decision. The rows are in the
// order of class.
func addSearchWords(rows []rowView, class []summary.Summary, index attention.Index, list attention.Attention) {
	entries := map[string][]string{}
	for _, concern := range list {
		for _, entry := range concern.Entries {
			if entry.ID != "" {
				entries[entry.ID] = []string{concern.Title, entry.Reason, entry.Also}
			}
		}
	}
	for i, submission := range class {
		texts := append(entries[submission.ID], submission.Override)
		for _, fault := range faultsOf(submission) {
			texts = append(texts, fault.Title, topicTitle(fault, index.Topic))
		}
		for _, mistake := range submission.Mistakes { // results.csv can have more of them than the row
			texts = append(texts, wording.MistakeID(mistake.ID, mistake.Certain))
		}
		// The search looks for each word on its own, so the page need not repeat any.
		rows[i].Words = strings.Join(lists.Unique(strings.Fields(strings.Join(texts, " "))), " ")
	}
}
