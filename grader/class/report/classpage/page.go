// Package classpage writes index.html, the self-contained page of a class: what needs attention, statistics, mistakes,
// and a table of submissions. It reads no clock or file, and escapes all text that comes from a submission.
package classpage

import (
	"cmp"
	"embed"
	"html/template"
	"io"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/internal/copies"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/internal/webpage"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

//go:embed page/*.html
var pageFiles embed.FS

//go:embed page/index.js
var script string

var templates = sync.OnceValue(func() *template.Template {
	return template.Must(webpage.Parts().ParseFS(pageFiles, "page/*.html"))
})

// Write writes the page of a class. Only sorting and searching need JavaScript.
func Write(w io.Writer, index attention.Index) error {
	frame := webpage.NewFrame(textfmt.Visible(index.Title), script)
	return webpage.Write(w, templates(), "index.html", newIndexView(frame, index))
}

// indexView is the data for the template index.html. Control characters in its strings have already been
// replaced by [textfmt.Visible].
type indexView struct {
	webpage.Frame
	Exercise         string // the track's id; "" for an empty class
	Edition          int
	Count            int    // the number of rows, with those of students who have points but no submission
	Absent           int    // the number of those students
	Scored           int    // the rows that have a score, and count in Median and Bins
	Hidden           string // see [wording.HiddenCount]
	Confinement      string // the sandbox levels that were used
	Median, MaxScore result.Points
	Verdicts         []countView
	Bins             []binView
	Stages           []summary.StageScore // the columns of the table of submissions
	Distributions    []distributionView
	Topics           []topicView
	Unfinished       []countView
	Clusters         []countView // groups of submissions with the same wrong output, which the diagnosis cannot explain
	Copies           []duplicatesView
	Date             string
	CPU, Memory      []outlierView
	FirstRows        []rowView   // the rows that are rendered on load
	LaterRows        [][]rowView // the remaining rows, which the page's script adds in chunks of chunkRows
	MinSampleSize    int
	Attention        []concernView
	Remarks          []string
	Missing          []missingView
	Decisions        []decisionView
	LateRule         *late.Rule
	HasOutputFaults  bool // whether faults of output cost any submission points
}

// person identifies a submission and links to its page.
type person struct {
	Name, ID, Href string
	// ShowID is set if the page must show the id too, because the name alone is ambiguous in the class.
	ShowID bool
}

// decisionView is a score that the instructor has changed by hand.
type decisionView struct {
	person
	Steps []string // see [stepsOf]
	Final result.Points
	Note  string
}

// countView is a group of submissions, drawn as a bar.
type countView struct {
	ID, Title string
	Count     int
	// Members are the submissions in the group. For a mistake, Members are those for which the diagnosis is certain, and
	// Likely those for which it calls the mistake only "likely".
	Members, Likely []person
	Percent         int // Count as a percentage of the largest count
}

// topicView is a topic of the catalogue, with the faults that belong to it.
type topicView struct {
	Title  string
	Count  string // how many submissions have at least one of the faults
	Faults []countView
}

func topicViews(class []summary.Summary, index attention.Index, people []person) (views []topicView) {
	topics, faults := byTopic(class, index.Topic)
	for _, topic := range topics {
		bars := countViews(byFrequency(faults[topic.Title]), people)
		for i := range bars { // all topics have one scale
			bars[i].Percent = 100 * bars[i].Count / topics[0].total()
		}
		views = append(views, topicView{topic.Title, textfmt.Plural(topic.total(), "student", "students"), bars})
	}
	return views
}

type duplicatesView struct {
	What    string // how alike the submissions are, such as "identical"
	Members []person
}

type outlierView struct {
	person
	Language, Used, Median string
}

type rowView struct {
	person
	Verdict  string
	Passed   bool
	Score    string   // "" if there is none
	Steps    []string // the remarks below the score; see stepsOf and markHeld
	IsAbsent bool
	Cells    []stageCell
	Mistakes []tag
	Note     string
	Words    string // see addSearchWords
}

type stageCell struct {
	Stage string // the stage's id, shown instead of the column heading on narrow screens
	Level int    // the score level (see levelOf), which selects the cell's color
	Score string // "" if the grader has failed
}

// chunkRows is the number of table rows that the browser renders at once. The page's script adds the
// next chunk when the user scrolls.
const chunkRows = 200

func newIndexView(frame webpage.Frame, index attention.Index) indexView {
	class := textfmt.MapStrings(index.Summaries, textfmt.Visible)
	people := peopleOf(class, index)
	scored := lists.Filter(class, summary.Summary.HasScore)
	view := indexView{
		Frame: frame, Count: len(class), Scored: len(scored), MinSampleSize: minSampleSize,
		Absent:   len(lists.Filter(class, summary.Summary.IsAbsent)),
		Verdicts: countViews(byVerdict(class), people),
		Topics:   topicViews(class, index, people),
		Clusters: countViews(unexplainedClusters(class), people),
		Copies:   duplicatesViews(findDuplicates(class), people), Date: textfmt.Visible(index.Date),
		Bins: binViews(scoreBins(scored)), Stages: stagesOf(class),
		CPU: outlierViews(class, people, minExtraCPUMS, func(s summary.Summary) int64 { return s.CPUMS },
			func(ms int64) string { return strconv.FormatInt(ms, 10) + " ms" }),
		Memory: outlierViews(class, people, minExtraKiB, func(s summary.Summary) int64 { return s.PeakRSSKB },
			memoryText),
	}
	if len(class) > 0 { // all submissions of a class are graded on the same track
		view.Exercise, view.Edition = class[0].Track, index.Edition
	}
	// Points that were set without a submission, or after a failure of the grader, belong to no stage.
	measured := lists.Filter(class, func(s summary.Summary) bool {
		return !s.IsAbsent() && s.Verdict != result.JudgeError
	})
	view.Distributions = distributionViews(stageDistributions(measured, view.Stages), len(measured))
	view.HasOutputFaults = slices.ContainsFunc(class, func(s summary.Summary) bool { return s.LostToOutput > 0 })
	view.Unfinished = countViews(byUnfinishedStage(class), people)
	view.Missing = missingViews(index)
	view.LateRule = index.Notices.Terms.Rule
	view.Remarks = index.Remarks()
	list := attention.NeedsAttention(index).ByStudent()
	view.Attention, view.Decisions = concernViews(list, people), decisionViews(class, people)
	view.Median, view.MaxScore, view.Hidden = totals(class)
	view.Confinement = strings.Join(confinements(class), ", ")
	rows := rowViews(class, people, view.Stages)
	markHeld(rows, index)
	addSearchWords(rows, class, index, list)
	byName := downloadname.IDOrder()
	slices.SortStableFunc(rows, func(a, b rowView) int { return byName(a.Name, b.Name) })
	first := min(len(rows), chunkRows)
	view.FirstRows, view.LaterRows = rows[:first], slices.Collect(slices.Chunk(rows[first:], chunkRows))
	return view
}

func decisionViews(class []summary.Summary, people []person) []decisionView {
	var views []decisionView
	for i, submission := range class {
		if submission.GradedScore != nil && submission.Override != "" {
			views = append(views, decisionView{
				person: people[i], Steps: stepsOf(submission), Final: submission.Score, Note: submission.Remark,
			})
		}
	}
	return views
}

// peopleOf returns the name, id and link of each submission. The argument class is a copy of index.Summaries whose strings
// have been made safe to print by [textfmt.Visible]. The links are computed from the unchanged summaries in index.
func peopleOf(class []summary.Summary, index attention.Index) []person {
	people := make([]person, len(class))
	uses := map[string]int{}
	for i, submission := range class {
		people[i] = person{Name: cmp.Or(submission.Name, submission.ID, submission.Program), ID: submission.ID}
		uses[foldName(people[i].Name)]++
		if index.Page != nil {
			people[i].Href = href(index.Page(index.Summaries[i]))
		}
	}
	for i, p := range people {
		people[i].ShowID = uses[foldName(p.Name)] > 1 && p.ID != "" && p.ID != p.Name
	}
	return people
}

// foldName normalizes the case and spacing of a name. Names that differ only in these look alike to a reader, so they count
// as the same name when the page decides whether to show ids.
func foldName(name string) string { return strings.ToLower(strings.Join(strings.Fields(name), " ")) }

// href escapes a path as a relative URL.
func href(path string) string {
	if path == "" {
		return ""
	}
	return (&url.URL{Path: path}).String()
}

func totals(class []summary.Summary) (median, highest result.Points, hiddenText string) {
	var hidden, unscored int
	var scores []result.Points
	for _, submission := range class {
		if submission.HasScore() {
			scores = append(scores, submission.Score)
		}
		highest = max(highest, submission.MaxScore)
		hidden = max(hidden, submission.HiddenCases)
		unscored = max(unscored, submission.UnscoredHidden)
	}
	return Median(scores), highest, wording.HiddenCount(hidden, unscored)
}

func confinements(class []summary.Summary) []string {
	var levels []string
	for _, submission := range class {
		levels = append(levels, submission.Confinement)
	}
	slices.Sort(levels)
	return slices.Compact(wording.NonEmpty(levels...))
}

func countViews(all []group, people []person) []countView {
	views := make([]countView, len(all))
	for i, t := range all {
		views[i] = countView{ID: t.ID, Title: t.Title, Count: t.total(), Percent: t.total() * 100 / all[0].total()}
		views[i].Members, views[i].Likely = pick(people, t.Members), pick(people, t.Likely)
	}
	return views
}

func duplicatesViews(all []copies.Group, people []person) []duplicatesView {
	views := make([]duplicatesView, len(all))
	for i, group := range all {
		views[i] = duplicatesView{"identical except for comments and whitespace", pick(people, group.Members)}
		if group.SameBytes {
			views[i].What = "identical"
		}
	}
	return views
}

func pick(people []person, chosen []int) []person {
	picked := make([]person, len(chosen))
	for i, at := range chosen {
		picked[i] = people[at]
	}
	return picked
}

func rowViews(class []summary.Summary, people []person, stages []summary.StageScore) []rowView {
	rows := make([]rowView, len(class))
	for i, submission := range class {
		rows[i] = rowView{
			person: people[i], Verdict: verdictText(submission), Steps: stepsOf(submission),
			Passed: submission.Verdict == result.Accepted,
			Cells:  stageCells(submission, stages), Note: submission.Note,
			Mistakes: faultIDs(submission), IsAbsent: submission.IsAbsent(),
		}
		if submission.HasScore() {
			rows[i].Score = submission.Score.String()
		}
	}
	return rows
}

// stepsOf returns what the table shows below a score: how late the work counts, and the arithmetic. That starts from
// the stages' cells, which have the points without the faults of output.
func stepsOf(s summary.Summary) (texts []string) {
	switch {
	case s.Lateness().IsLate() && len(s.Steps) == 0:
		texts = append(texts, "late") // The time has cost nothing, and would need a second line.
	case s.Lateness().IsLate():
		texts = append(texts, s.Lateness().String())
	}
	if s.LostToOutput > 0 {
		texts = append(texts, s.LostToOutput.String()+" lost to output")
	}
	if len(s.Steps) > 0 && !s.IsAbsent() && s.Verdict != result.JudgeError {
		texts = append(texts, "measured "+s.Steps[0].From.String())
	}
	for _, step := range s.Steps {
		texts = append(texts, step.String())
	}
	return texts
}

func stageCells(submission summary.Summary, stages []summary.StageScore) []stageCell {
	cells := make([]stageCell, len(stages))
	for i, stage := range stages {
		cells[i].Stage = stage.ID
		for _, score := range submission.Stages {
			if score.ID == stage.ID && submission.Verdict != result.JudgeError {
				cells[i] = stageCell{stage.ID, levelOf(score.Score, score.MaxScore), score.Score.String()}
			}
		}
	}
	return cells
}

// A tag names a fault in the table, by an id or by a phrase. Only a phrase may be wrapped.
type tag string

func (t tag) IsPhrase() bool { return strings.Contains(string(t), " ") }

func faultIDs(s summary.Summary) []tag {
	var ids []tag
	for _, mistake := range faultsOf(s) {
		ids = append(ids, tag(wording.MistakeID(cmp.Or(mistake.ID, mistake.Title), mistake.Certain)))
	}
	if s.Unfinished.Title != "" {
		ids = append(ids, tag(s.Unfinished.Title))
	}
	if s.Unfinished.ID != "" { // The column "mistakes" of results.csv has it too.
		ids = append(ids, tag(wording.MistakeID(s.Unfinished.ID, s.Unfinished.Certain)))
	}
	if ids == nil && s.FirstFinding != "" {
		return []tag{tag(s.FirstFinding)}
	}
	return ids
}

func findDuplicates(class []summary.Summary) []copies.Group {
	return copies.Find(
		class,
		func(s summary.Summary) string { return s.SHA256 },
		func(s summary.Summary) string { return s.SourceSHA256 },
	)
}

// CountCopies returns the number of submissions that the page lists as the same program as another.
func CountCopies(class []summary.Summary) int {
	isCopy := map[int]bool{}
	for _, group := range findDuplicates(class) {
		for _, member := range group.Members {
			isCopy[member] = true
		}
	}
	return len(isCopy)
}
