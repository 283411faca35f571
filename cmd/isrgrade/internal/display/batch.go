// Package display writes the terminal output other than the report of a check: progress, summaries,
// listings and explanations.
package display

import (
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// Submissions writes how many submissions were found in the folder of a class, and what was skipped.
func Submissions(w io.Writer, folder string, found collect.Listing) {
	for _, output := range found.Outputs { // Outputs are output folders of "isrgrade batch" among the submissions
		fmt.Fprintf(w, "skipped %s: it is the output of an earlier run\n", textfmt.Visible(output))
	}
	if found.Folder != folder {
		fmt.Fprintf(w, "%s contains only the folder %s; grading the submissions in it\n", folder, textfmt.Visible(filepath.Base(found.Folder)))
	}
	for _, note := range found.Notes {
		fmt.Fprintf(w, "note: %s\n", textfmt.Visible(note))
	}
	for _, submission := range found.Submissions {
		if len(submission.LeftOut) > 0 {
			fmt.Fprintf(w, "note: %s uploaded a file again; the earlier upload is left out: %s\n",
				textfmt.Visible(submission.ID), textfmt.Visible(strings.Join(submission.LeftOut, ", ")))
		}
	}
	fmt.Fprintf(w, "%s in %s (%s)",
		textfmt.Plural(len(found.Submissions), "submission", "submissions"), textfmt.Visible(found.Folder), found.Layout)
	if found.Layout == collect.PlainLayout {
		fmt.Fprint(w, ": not a platform's download, so each file or folder is one submission")
	}
	fmt.Fprintln(w)
	if found.OneFolder {
		fmt.Fprintf(w, "the folder %s is graded as one submission; if submissions are in it, give that folder\n",
			textfmt.Visible(found.Submissions[0].Files[0].Path))
	}
}

// verdicts returns the verdicts in the order in which a summary lists them.
func verdicts() []result.Verdict {
	return []result.Verdict{
		result.Accepted, result.WrongAnswer, result.TimeLimitExceeded, result.RunTimeError, result.MemoryLimitExceeded,
		result.OutputLimitExceeded, result.CompileFailed, result.JudgeError, result.NoSubmission,
	}
}

// topMistakes is how many of the most frequent mistakes a summary names.
const topMistakes = 5

// BatchSummary writes a summary of a graded class, whose reports are in outDir.
func BatchSummary(w io.Writer, outDir string, r session.Report) {
	writeChanges(w, r.Changes)
	writeKept(w, r)
	writeMerge(w, r)
	summary := r.Summary
	handedIn := summary.Count - summary.Verdicts[result.NoSubmission]
	fmt.Fprint(w, textfmt.Plural(handedIn, "submission", "submissions"))
	if r.Left > 0 { // Left counts the submissions that were not graded because of --only
		fmt.Fprintf(w, " (left out for lack of a current result: %d)", r.Left)
	}
	fmt.Fprintln(w)
	for _, verdict := range verdicts() {
		count := summary.Verdicts[verdict]
		if count > 0 {
			fmt.Fprintf(w, "  %6d %s\n", count, strings.ReplaceAll(string(verdict), "_", " "))
		}
	}
	writeScores(w, summary)
	if summary.Dialect != "" && summary.Dialect != reference.Handout {
		fmt.Fprintf(w, "dialect: %s\n", textfmt.Visible(summary.Dialect))
	}
	if summary.OtherSettings > 0 {
		fmt.Fprintf(w, "%s an isrgrade.yaml that is out of date or was edited, so isrgrade check may have shown other points\n",
			textfmt.Plural(summary.OtherSettings, "submission has", "submissions have"))
	}
	if summary.Copies > 0 {
		const text = "%d submissions are identical to another, ignoring comments; the class page names them\n"
		fmt.Fprintf(w, text, summary.Copies)
	}
	writeMistakes(w, summary.Mistakes)
	writeUnfinished(w, summary.Unfinished)
	writeRemarks(w, summary.Remarks)
	writeAttention(w, summary.Attention, outDir)
	if len(summary.Attention) > 0 {
		fmt.Fprintln(w)
	}
	EditedCSV(w, r.EditedCSV)
	if r.RemovedFeedback != "" {
		fmt.Fprintf(w, "deleted %s; to write it again, run batch with --feedback %s\n",
			filepath.Join(outDir, folder.FeedbackFile), r.RemovedFeedback)
	}
	if r.Uncleaned != nil { // errors from cleaning up, which affect no result
		fmt.Fprintf(w, "not cleaned up: %s\n", textfmt.Visible(r.Uncleaned.Error()))
	}
	fmt.Fprintf(w, "reports: %s, %s\n", filepath.Join(outDir, folder.IndexFile), filepath.Join(outDir, folder.CSVFile))
	for _, page := range r.RevealingPages {
		const text = "page with hidden cases, to send yourself, since neither %s nor grades send has them: %s\n"
		fmt.Fprintf(w, text, folder.FeedbackFile, textfmt.Visible(filepath.Join(outDir, page)))
	}
	if r.Feedback != "" {
		writeFeedback(w, outDir, r.Feedback, r.NoFeedback)
	}
	if !r.Summary.Attention.NeedsDownload() {
		writeChangedPages(w, outDir, r.ChangedPages)
	} else if r.Feedback != "" {
		fmt.Fprintln(w, "do not upload the feedback yet: some pages are for files that have been replaced")
	}
}

// EditedCSV says where an edited results.csv was kept. It prints nothing if kept is "".
func EditedCSV(w io.Writer, kept string) {
	if kept == "" {
		return
	}
	fmt.Fprintf(w, "%s had been edited, and is kept as %s; edits there change no grade\n", folder.CSVFile,
		textfmt.Visible(kept))
	fmt.Fprintf(w, "  to change a grade: %s\n",
		textfmt.Visible(suggest.Example("decide %s ID --points N", filepath.Dir(kept))))
}

func writeChangedPages(w io.Writer, outDir string, count int) {
	if count > 0 {
		fmt.Fprintf(w, "%s changed; if you have uploaded %s, upload it again\n",
			textfmt.Plural(count, "page has", "pages have"),
			textfmt.Visible(filepath.Join(outDir, folder.FeedbackFile)))
	}
}

// writeMerge writes the outcome of "isrgrade merge". It lists the decisions that the merge has changed, and the results and
// settings that it has kept because the other folders had older ones.
func writeMerge(w io.Writer, result session.Report) {
	if len(result.TakenByMerge) > 0 {
		fmt.Fprintln(w, "changed by the merge")
	}
	for _, taken := range result.TakenByMerge {
		fmt.Fprintf(w, "  %s\n", textfmt.Visible(taken))
	}
	if result.SameShards {
		fmt.Fprintln(w, "No shard has run since the last merge into this folder; if you expected new grades, run the shards again.")
	}
	for _, kept := range result.KeptByMerge {
		fmt.Fprintf(w, "kept %s\n", textfmt.Visible(kept))
	}
	if len(result.KeptByMerge) > 0 {
		fmt.Fprintln(w, "  if that is wrong, run batch on the merged folder with the newest download")
	}
}

// writeKept writes how many results were reused although a different build of isrgrade produced them, and which
// newer tools did.
func writeKept(w io.Writer, result session.Report) {
	for _, change := range result.OlderTools {
		const text = "kept the results of a tool that has become older: %s; check PATH, or grade again with --regrade\n"
		fmt.Fprintf(w, text, textfmt.Visible(change))
	}
	if result.Kept == 0 {
		return
	}
	fmt.Fprintf(w, "kept %s of another build of isrgrade; --regrade grades again and lists old and new scores\n",
		textfmt.Plural(result.Kept, "result", "results"))
}

// writeFeedback writes the path of the feedback archive and lists the submissions that were left out of it.
func writeFeedback(w io.Writer, outDir string, platform pages.Platform, omitted []students.Person) {
	fmt.Fprintf(w, "feedback for %s: %s\n", platform, filepath.Join(outDir, folder.FeedbackFile))
	if len(omitted) > 0 {
		fmt.Fprintf(w, "left out of it: %d\n", len(omitted))
	}
	for _, student := range omitted {
		fmt.Fprintf(w, "  %s\n", textfmt.Visible(student.Label()))
	}
}

// NextDownload is the next step while scores are held back.
const NextDownload = "Next, download the submissions again and run batch, or accept the replaced files above; " +
	"until then, their scores are held back."

func writeMistakes(w io.Writer, mistakes []pages.MistakeCount) {
	if len(mistakes) == 0 {
		return
	}
	fmt.Fprintln(w, "most frequent mistakes")
	for _, mistake := range mistakes[:min(topMistakes, len(mistakes))] {
		likely := ""
		if mistake.Likely > 0 {
			likely = fmt.Sprintf(" (%d likely)", mistake.Likely)
		}
		label := textfmt.Visible(mistake.Title)
		if mistake.ID != "" {
			label = mistake.ID + ": " + label
		}
		fmt.Fprintf(w, "  %6d %s%s\n", mistake.Certain+mistake.Likely, label, likely)
	}
}

// writeUnfinished writes how many programs stop at each stage, in the order of the stages.
func writeUnfinished(w io.Writer, counts map[string]int) {
	if len(counts) == 0 {
		return
	}
	fmt.Fprintln(w, "unfinished programs")
	for _, title := range slices.Sorted(maps.Keys(counts)) {
		fmt.Fprintf(w, "  %6d %s\n", counts[title], textfmt.Visible(title))
	}
}

// writeChanges lists the grades that changed and counts those that did not.
func writeChanges(w io.Writer, changes []session.Change) {
	if len(changes) == 0 {
		return
	}
	heading := "points recalculated without running any program"
	if slices.ContainsFunc(changes, func(change session.Change) bool { return !change.OnlyWeights }) {
		heading = "graded again"
	}
	if !slices.ContainsFunc(changes, session.Change.Moved) {
		count := textfmt.Plural(len(changes), "submission", "submissions")
		fmt.Fprintf(w, "%s: %s kept the score and the verdict\n", heading, count)
		return
	}
	fmt.Fprintln(w, heading+", old -> new score")
	unchanged := 0
	for _, change := range changes {
		if !change.Moved() { // same score and verdict
			unchanged++
			continue
		}
		label := change.ID
		if change.Name != "" {
			label = change.Name + " (" + change.ID + ")"
		}
		before := scoreText(change.FinalBefore, change.HadNoScore)
		after := scoreText(change.FinalAfter, change.HasNoScore)
		fmt.Fprintf(w, "  %s: %s -> %s%s\n", textfmt.Visible(label), before, after, changeNotes(change))
	}
	if unchanged > 0 {
		fmt.Fprintf(w, "  %s kept the score and the verdict\n", textfmt.Plural(unchanged, "other", "others"))
	}
}

func scoreText(score result.Points, isMissing bool) string {
	if isMissing {
		return "no score"
	}
	return score.String()
}

func changeNotes(change session.Change) string {
	var notes []string
	if change.OldVerdict != change.NewVerdict {
		notes = append(notes, fmt.Sprintf("%s -> %s", change.OldVerdict, change.NewVerdict))
	}
	if len(change.Why) > 0 {
		notes = append(notes, "changed: "+strings.Join(change.Why, ", "))
	}
	isAdjusted := change.FinalBefore != change.Before || change.FinalAfter != change.After
	if isAdjusted && change.Before != change.After {
		before := scoreText(change.Before, change.OldVerdict == result.JudgeError)
		after := scoreText(change.After, change.NewVerdict == result.JudgeError)
		notes = append(notes, fmt.Sprintf("measured: %s -> %s", before, after))
	}
	if len(notes) == 0 {
		return ""
	}
	return " (" + strings.Join(notes, "; ") + ")"
}

// writeScores writes the mean and the median, and how many hidden cases count. A class without scores, such as an
// empty shard, has none of these.
func writeScores(w io.Writer, summary pages.Summary) {
	if summary.Count == summary.WithoutScore {
		return
	}
	fmt.Fprintf(w, "mean %s, median %s of %s points", summary.Mean, summary.Median, summary.MaxScore)
	if summary.Hidden > 0 {
		scored := summary.Hidden - summary.UnscoredHidden
		fmt.Fprintf(w, "; %s\n", textfmt.Plural(scored, "hidden case counts", "hidden cases count"))
	} else {
		fmt.Fprint(w, "; no hidden cases count\n")
	}
}
