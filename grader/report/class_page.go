package report

import (
	"cmp"
	"io"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/html"
	"isrgrade/grader/report/internal/wording"
)

// WriteIndex writes the self-contained page of a class: statistics, mistakes, and a table of
// submissions. Only sorting and searching need JavaScript.
func WriteIndex(w io.Writer, index Index) error {
	return html.WritePage(w, html.IndexPageFile, func(frame html.Frame) any {
		frame.Title = wording.Visible(index.Title)
		return newIndexView(frame, index)
	})
}

// indexView is the data for the template index.html. Control characters in its strings have already been
// replaced by [Visible].
type indexView struct {
	html.Frame
	Exercise      string // the track's id; "" for an empty class
	Count, Hidden int
	Confinement   string // the confinement levels that were used
	Median, Most  grader.Points
	Verdicts      []countView
	Bins          []binView
	Stages        []spreadView
	Mistakes      []countView
	Clusters      []countView
	Copies        []copiesView
	Date          string
	AnyLate       bool // whether the platform marks any submission as late
	CPU, Memory   []outlierView
	First         []rowView   // the rows that are rendered on load
	Folded        [][]rowView // the other rows, in chunks
	MinSampleSize int
	Attention     []concernView
	Advice        string // DecisionAdvice, or "" if no entry in Attention suggests an override
	Overrides     []overrideView
	AnyFile       bool // whether any result names its graded file
}

// person identifies a submission and links to its page.
type person struct{ Name, ID, Href string }

type concernView struct {
	Title   string
	Entries []entryView
}

type entryView struct {
	AttentionEntry
	Href string
}

type overrideView struct {
	person
	Measured, Final grader.Points
	Note            string
}

type countView struct {
	ID, Title       string
	Count           int
	Members, Likely []person
	Percent         int // Count as a percentage of the largest count
}

// binView is a bar of the histogram.
type binView struct {
	Label                string
	Count                int
	X, Y, Height, Middle int
}

type spreadView struct {
	ID, Title string
	Parts     []spreadPart
}

type spreadPart struct {
	Level, Name string
	Count       int
	X, Width    int // in thousandths of the bar
}

type copiesView struct {
	What    string
	Members []person
}

type outlierView struct {
	person
	Language, Used, Median string
}

type rowView struct {
	person
	Language, Verdict string
	Passed            bool
	Score             grader.Points
	Cells             []stageCell
	Mistakes          string
	Note              string
	CPUMS             int64
	Memory            string
	ShowLate          bool
	Late              string
	ShowFile          bool
	GradedFile        string
}

type stageCell struct {
	Stage string // the stage's id, shown instead of the column heading on narrow screens
	Level int    // the score level (see levelOf), which selects the cell's color
	Score grader.Points
}

// chunkRows is the number of table rows that the browser renders at once. The page's script adds the
// next chunk when the user scrolls.
const chunkRows = 200

func newIndexView(frame html.Frame, index Index) indexView {
	class := wording.MapStrings(index.Summaries, wording.Visible)
	people := make([]person, len(class))
	for i, one := range class {
		people[i] = person{Name: cmp.Or(one.Name, one.ID, one.Program), ID: one.ID}
		if index.Page != nil {
			people[i].Href = href(index.Page(index.Summaries[i]))
		}
	}
	view := indexView{
		Frame: frame, Count: len(class), MinSampleSize: minSampleSize,
		Verdicts: countViews(byVerdict(class), people),
		Mistakes: countViews(byMistake(class), people),
		Clusters: countViews(unexplainedClusters(class), people),
		Copies:   copiesViews(sameSubmissions(class), people), Date: wording.Visible(index.Date),
		AnyLate: slices.ContainsFunc(class, func(s Summary) bool { return s.Late != "" }),
		Bins:    binViews(scoreBins(class)), Stages: spreadViews(spreads(class), len(class)),
		CPU: outlierViews(class, people, minExtraCPUMS, func(s Summary) int64 { return s.CPUMS },
			func(ms int64) string { return strconv.FormatInt(ms, 10) + " ms" }),
		Memory: outlierViews(class, people, 0, func(s Summary) int64 { return s.PeakRSSKB },
			func(kib int64) string { return html.Megabytes(kib) + " MiB" }),
	}
	if len(class) > 0 { // a class has one track
		view.Exercise = class[0].Track
	}
	attention := NeedsAttention(index, SheetGaps{})
	view.Attention, view.Overrides = concernViews(attention, people), overrideViews(class, people)
	if attention.HasOverrides() {
		view.Advice = DecisionAdvice
	}
	view.AnyFile = slices.ContainsFunc(class, func(s Summary) bool { return s.GradedFile != "" })
	view.Median, view.Most, view.Hidden = totals(class)
	view.Confinement = strings.Join(confinements(class), ", ")
	rows := rowViews(class, people, view)
	first := min(len(rows), chunkRows)
	view.First, view.Folded = rows[:first], slices.Collect(slices.Chunk(rows[first:], chunkRows))
	return view
}

func concernViews(attention Attention, people []person) []concernView {
	pages := map[string]string{}
	for _, one := range people {
		pages[one.ID] = one.Href
	}
	views := make([]concernView, len(attention))
	for i, concern := range attention {
		views[i].Title = strings.ToUpper(concern.Title[:1]) + concern.Title[1:]
		for _, entry := range concern.Entries {
			views[i].Entries = append(views[i].Entries, entryView{entry, pages[entry.ID]})
		}
	}
	return views
}

func overrideViews(class []Summary, people []person) []overrideView {
	var views []overrideView
	for i, one := range class {
		if one.GradedScore != nil {
			views = append(views, overrideView{people[i], *one.GradedScore, one.Score, one.Override})
		}
	}
	return views
}

// href escapes a path as a relative URL.
func href(path string) string {
	if path == "" {
		return ""
	}
	return (&url.URL{Path: path}).String()
}

func totals(class []Summary) (median, highest grader.Points, hidden int) {
	scores := make([]grader.Points, len(class))
	for i, one := range class {
		scores[i] = one.Score
		highest = max(highest, one.MaxScore)
		hidden = max(hidden, one.HiddenCases)
	}
	return Median(scores), highest, hidden
}

func confinements(class []Summary) []string {
	var levels []string
	for _, one := range class {
		if one.Confinement != "" && !slices.Contains(levels, one.Confinement) {
			levels = append(levels, one.Confinement)
		}
	}
	slices.Sort(levels)
	return levels
}

func countViews(all []tally, people []person) []countView {
	views := make([]countView, len(all))
	for i, one := range all {
		views[i] = countView{ID: one.ID, Title: one.Title, Count: one.total(), Percent: one.total() * 100 / all[0].total()}
		views[i].Members, views[i].Likely = pick(people, one.Members), pick(people, one.Likely)
	}
	return views
}

func copiesViews(all []copies, people []person) []copiesView {
	views := make([]copiesView, len(all))
	for i, one := range all {
		views[i] = copiesView{"identical except for comments and whitespace", pick(people, one.Members)}
		if one.SameBytes {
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

// Dimensions of the histogram, in viewBox units.
const (
	binWidth  = 60
	binHeight = 140
)

func binViews(bins [11]int) []binView {
	highest := 1
	for _, count := range bins {
		highest = max(highest, count)
	}
	views := make([]binView, len(bins))
	for i, count := range bins {
		height := count * binHeight / highest
		if count > 0 {
			height = max(height, 2)
		}
		label := strconv.Itoa(10*i) + "–" + strconv.Itoa(10*i+9)
		if i == len(bins)-1 {
			label = "100"
		}
		views[i] = binView{Label: label, Count: count, X: i*binWidth + 4, Y: binHeight - height, Height: height, Middle: i*binWidth + binWidth/2}
	}
	return views
}

var levelNames = [levels]string{"none", "under half", "half or more", "all"}

func spreadViews(all []stageSpread, students int) []spreadView {
	views := make([]spreadView, len(all))
	for i, one := range all {
		views[i] = spreadView{ID: one.ID, Title: one.Title}
		before := 0
		for level := levels - 1; level >= 0; level-- {
			count := one.Level[level]
			x := before * 1000 / students
			before += count
			views[i].Parts = append(views[i].Parts, spreadPart{
				Level: "h" + strconv.Itoa(level), Name: levelNames[level], Count: count, X: x, Width: before*1000/students - x,
			})
		}
	}
	return views
}

// minExtraCPUMS is how many milliseconds above the median a submission's CPU time must be to count as an
// outlier. The margin is needed because even a fast program's total varies by tens of milliseconds
// between runs.
const minExtraCPUMS = 250

func outlierViews(class []Summary, people []person, minExtra int64, use func(Summary) int64, unit func(int64) string) []outlierView {
	var views []outlierView
	for _, one := range outliers(class, use) {
		if one.Used-one.Median < minExtra {
			continue
		}
		views = append(views, outlierView{people[one.Index], class[one.Index].Language, unit(one.Used), unit(one.Median)})
	}
	return views
}

func rowViews(class []Summary, people []person, view indexView) []rowView {
	rows := make([]rowView, len(class))
	for i, one := range class {
		rows[i] = rowView{
			person: people[i], Language: one.Language, Verdict: wording.VerdictText(one.Verdict), Passed: one.Verdict == grader.Accepted,
			Score: one.Score, Cells: stageCells(one, view.Stages),
			Mistakes: strings.TrimSpace(mistakeIDs(one.Mistakes) + " " + strings.Join(wording.BehaviorRules(one.Behavior), " ")), Note: one.Note,
			CPUMS: one.CPUMS, Memory: html.Megabytes(one.PeakRSSKB), ShowLate: view.AnyLate, Late: one.Late,
			ShowFile: view.AnyFile, GradedFile: one.GradedFile,
		}
	}
	return rows
}

func stageCells(one Summary, stages []spreadView) []stageCell {
	cells := make([]stageCell, len(stages))
	for i, stage := range stages {
		cells[i].Stage = stage.ID
		for _, has := range one.Stages {
			if has.ID == stage.ID {
				cells[i] = stageCell{stage.ID, levelOf(has.Score, has.MaxScore), has.Score}
			}
		}
	}
	return cells
}

func mistakeIDs(mistakes []ClaimedMistake) string {
	var ids []string
	for _, mistake := range mistakes {
		ids = append(ids, wording.MistakeID(mistake.ID, mistake.Certain))
	}
	return strings.Join(ids, " ")
}
