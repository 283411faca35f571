package classpage

import (
	"cmp"
	"maps"
	"slices"

	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/internal/webpage"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// group lists the submissions that have something in common: a verdict, a mistake, or the same wrong
// output. Submissions are given as indexes into the slice of the class's summaries.
type group struct {
	ID, Title string
	Members   []int
	Likely    []int // submissions in which the diagnosis calls the mistake only "likely"
}

func (g group) total() int { return len(g.Members) + len(g.Likely) }

type groupsByKey map[string]*group

// add counts a submission under key, among the Members if certain is true and otherwise as Likely. A new key
// gets a group with the given id and title.
func (g groupsByKey) add(key, id, title string, submission int, certain bool) {
	if g[key] == nil {
		g[key] = &group{ID: id, Title: title}
	}
	if certain {
		g[key].Members = append(g[key].Members, submission)
	} else {
		g[key].Likely = append(g[key].Likely, submission)
	}
}

func verdictText(s summary.Summary) string {
	if s.IsAbsent() {
		return wording.NoSubmission
	}
	return wording.VerdictText(s.Verdict)
}

func byVerdict(class []summary.Summary) []group {
	groups := groupsByKey{}
	for i, submission := range class {
		groups.add(verdictText(submission), string(submission.Verdict), verdictText(submission), i, true)
	}
	return byFrequency(groups)
}

// byTopic groups the submissions by the topics of their faults, and for each topic by the faults themselves. A
// submission can be in several groups, but counts once in each.
func byTopic(
	class []summary.Summary,
	topicOf func(id, stage string) string,
) (topics []group, faults map[string]groupsByKey) {
	groups, faults := groupsByKey{}, map[string]groupsByKey{}
	for i, submission := range class {
		for _, fault := range faultsOf(submission) {
			topic := topicTitle(fault, topicOf)
			if faults[topic] == nil {
				faults[topic] = groupsByKey{}
			}
			if groups[topic] == nil || !slices.Contains(groups[topic].Members, i) {
				groups.add(topic, "", topic, i, true)
			}
			faults[topic].add(cmp.Or(fault.ID, fault.Title), fault.ID, fault.Title, i, fault.Certain)
		}
	}
	return byFrequency(groups), faults
}

// topicTitle returns the heading under which the page lists a fault. For topicOf, see [attention.Index.Topic].
func topicTitle(fault summary.ClaimedMistake, topicOf func(id, stage string) string) string {
	if topicOf == nil {
		return "All faults"
	}
	return cmp.Or(topicOf(cmp.Or(fault.ID, fault.Rule), fault.Stage), "Output, crashes and other faults")
}

// byUnfinishedStage groups the unfinished programs by the first stage that each lacks.
func byUnfinishedStage(class []summary.Summary) []group {
	groups := groupsByKey{}
	for i, submission := range class {
		if title := submission.Unfinished.Title; title != "" {
			groups.add(title, "", title, i, true)
		}
	}
	return byFrequency(groups)
}

// unexplainedClusters returns the groups of two or more submissions that print the same wrong output and
// whose failures the diagnosis could not explain.
func unexplainedClusters(class []summary.Summary) []group {
	groups := groupsByKey{}
	for i, submission := range class {
		if submission.Verdict != result.Accepted && submission.Fingerprint != "" && !isExplained(submission) {
			// The Fingerprint is a hash of everything that the submission printed.
			groups.add(submission.Fingerprint, submission.Fingerprint, wording.VerdictText(submission.Verdict), i, true)
		}
	}
	maps.DeleteFunc(groups, func(_ string, g *group) bool { return len(g.Members) < 2 })
	return byFrequency(groups)
}

func byFrequency(groups groupsByKey) []group {
	var all []group
	for _, g := range groups {
		all = append(all, *g)
	}
	slices.SortFunc(all, func(a, b group) int {
		return cmp.Or(cmp.Compare(b.total(), a.total()), cmp.Compare(a.ID, b.ID), cmp.Compare(a.Title, b.Title))
	})
	return all
}

// stageDistribution counts how many submissions earned none, under half, at least half, or all of a stage's points.
type stageDistribution struct {
	ID, Title string
	Counts    [numLevels]int
}

// A score level says what share of a stage's points a submission earned. numLevels is the number of levels.
const (
	noPoints = iota
	underHalf
	halfOrMore
	allPoints
	numLevels
)

func levelOf(score, maxScore result.Points) int {
	switch {
	case score >= maxScore:
		return allPoints
	case score == 0:
		return noPoints
	case 2*score < maxScore:
		return underHalf
	default:
		return halfOrMore
	}
}

// stagesOf returns the stages of a class in order of first appearance. Their AllRulesMax is the highest in the class.
func stagesOf(class []summary.Summary) []summary.StageScore {
	var all []summary.StageScore
	for _, submission := range class {
		for _, stage := range submission.Stages {
			if i := indexOfStage(all, stage.ID); i >= 0 {
				all[i].AllRulesMax = max(all[i].AllRulesMax, stage.AllRulesMax)
			} else {
				all = append(all, stage)
			}
		}
	}
	return all
}

func indexOfStage(stages []summary.StageScore, id string) int {
	return slices.IndexFunc(stages, func(stage summary.StageScore) bool { return stage.ID == id })
}

// stageDistributions judges each stage by its own cases. The cases in which all rules meet come last, in a row of
// their own. A row that no submission has cases for is left out.
func stageDistributions(class []summary.Summary, stages []summary.StageScore) []stageDistribution {
	var all, apart []stageDistribution
	for _, stage := range stages {
		own := stageDistribution{ID: stage.ID, Title: stage.Title}
		allRules := stageDistribution{ID: "all-rules", Title: "test every rule; their points count in " + stage.ID}
		for _, submission := range class {
			i := indexOfStage(submission.Stages, stage.ID)
			if i < 0 {
				continue
			}
			score := submission.Stages[i]
			if score.LacksCases {
				score.AllRulesMax = stage.AllRulesMax
			}
			if score.AllRulesMax > 0 {
				allRules.Counts[levelOf(score.AllRulesScore, score.AllRulesMax)]++
			}
			if score.AllRulesMax == 0 || score.AllRulesMax < score.MaxScore {
				own.Counts[levelOf(score.Score-score.AllRulesScore, score.MaxScore-score.AllRulesMax)]++
			}
		}
		all = append(all, own)
		apart = append(apart, allRules)
	}
	isEmpty := func(row stageDistribution) bool { return row.Counts == [numLevels]int{} }
	return slices.DeleteFunc(append(all, apart...), isEmpty)
}

// The histogram has a bin for each ten percent of the maximum score, and a last one for full marks.
const (
	binPercent = 10
	numBins    = 100/binPercent + 1
)

// scoreBins counts the submissions in each bin of the histogram of total scores.
func scoreBins(class []summary.Summary) [numBins]int {
	var bins [numBins]int
	for _, submission := range class {
		// The score is capped, because the instructor may have set one above the maximum.
		bins[webpage.Percent(min(submission.Score, submission.MaxScore), submission.MaxScore)/binPercent]++
	}
	return bins
}

// isExplained reports whether the diagnosis accounts for a submission's failures, either with a behavior (a
// fault that it can describe but not name) or with a mistake that it calls "certain". A known score without
// a fault of output counts too.
func isExplained(s summary.Summary) bool {
	return len(s.Behavior) > 0 || s.IfFixed != "" ||
		slices.ContainsFunc(s.Mistakes, func(m summary.ClaimedMistake) bool { return m.Certain })
}

// faultsOf also serves a summary that does not come from [summary.Of].
func faultsOf(s summary.Summary) []summary.ClaimedMistake {
	if s.Faults == nil {
		return s.Mistakes
	}
	return s.Faults
}

// Median returns the middle value, or the mean of the middle two rounded up, or 0 for no
// values.
func Median[T ~int64](values []T) T {
	if len(values) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(values))
	low, high := sorted[(len(sorted)-1)/2], sorted[len(sorted)/2]
	return low + (high-low+1)/2
}
