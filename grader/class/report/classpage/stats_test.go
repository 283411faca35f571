package classpage

import (
	"reflect"
	"slices"
	"testing"

	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/internal/copies"
	"isrgrade/grader/result"
)

// wrongSummary returns the summary of a wrong submission with the given fingerprint.
func wrongSummary(fingerprint string, mistakes ...summary.ClaimedMistake) summary.Summary {
	return summary.Summary{Verdict: result.WrongAnswer, Fingerprint: fingerprint, Mistakes: mistakes, MaxScore: 10000}
}

func TestClassClustersOnlyUnexplainedFailures(t *testing.T) {
	certain, likely := summary.ClaimedMistake{ID: "m", Certain: true}, summary.ClaimedMistake{ID: "m"}
	accepted := summary.Summary{Verdict: result.Accepted, Fingerprint: "ok"}
	broken := summary.Summary{Verdict: result.CompileFailed}
	described, misprinted := wrongSummary("e"), wrongSummary("f")
	described.Behavior = make([]result.Behavior, 1)
	misprinted.IfFixed = "100 without the prompt"
	clusters := unexplainedClusters([]summary.Summary{
		wrongSummary("a"), wrongSummary("b"), wrongSummary("a", likely), wrongSummary("c", certain), wrongSummary("c", certain),
		accepted, accepted, broken, broken, wrongSummary("d"), wrongSummary("d"), wrongSummary("d"),
		described, described, misprinted, misprinted,
	})
	if len(clusters) != 2 {
		t.Fatalf("want the clusters d and a, got %+v", clusters)
	}
	if clusters[0].ID != "d" || !slices.Equal(clusters[0].Members, []int{9, 10, 11}) || clusters[1].ID != "a" || !slices.Equal(clusters[1].Members, []int{0, 2}) {
		t.Errorf("got %+v", clusters)
	}
}

func TestClassSortsMistakesByFrequency(t *testing.T) {
	rare := summary.ClaimedMistake{ID: "rare", Certain: true}
	common := summary.ClaimedMistake{ID: "common", Certain: true}
	maybe := summary.ClaimedMistake{ID: "common"}
	class := []summary.Summary{wrongSummary("", rare, common), wrongSummary("", maybe), wrongSummary("")}
	topics, faults := byTopic(class, func(_, _ string) string { return "Join" })
	if len(topics) != 1 || topics[0].total() != 2 {
		t.Errorf("two students have a fault of the topic, but got %+v", topics)
	}
	got := byFrequency(faults["Join"])
	if len(got) != 2 || got[0].ID != "common" || !slices.Equal(got[0].Members, []int{0}) || !slices.Equal(got[0].Likely, []int{1}) || got[1].ID != "rare" {
		t.Errorf("got %+v", got)
	}
}

func TestClassLevelsOfPoints(t *testing.T) {
	for _, row := range []struct {
		score, maxScore result.Points
		want            int
	}{
		{0, 1500, noPoints}, {1, 1500, underHalf}, {749, 1500, underHalf}, {750, 1500, halfOrMore}, {1499, 1500, halfOrMore}, {1500, 1500, allPoints},
		{0, 0, allPoints}, // a stage worth no points counts as complete
	} {
		if got := levelOf(row.score, row.maxScore); got != row.want {
			t.Errorf("%v of %v is level %d, want %d", row.score, row.maxScore, got, row.want)
		}
	}
}

func TestClassBinsCountEveryoneOnce(t *testing.T) {
	class := []summary.Summary{
		{Score: 0, MaxScore: 10000}, {Score: 999, MaxScore: 10000}, {Score: 1000, MaxScore: 10000},
		{Score: 9999, MaxScore: 10000}, {Score: 10000, MaxScore: 10000}, {},
	}
	if got := scoreBins(class); got != [11]int{0: 3, 1: 1, 9: 1, 10: 1} {
		t.Errorf("got %v", got)
	}
}

func TestClassOutliersAreJudgedByTheirLanguage(t *testing.T) {
	var class []summary.Summary
	for _, ms := range []int64{10, 11, 12, 13, 14, 900} {
		class = append(class, summary.Summary{Language: "C", CPUMS: ms, PeakRSSKB: 1})
	}
	for _, ms := range []int64{800, 900, 1000, 900, 800} {
		class = append(class, summary.Summary{Language: "Java", CPUMS: ms, PeakRSSKB: 1})
	}
	// Alone in its language, this one has nothing to compare with.
	class = append(class, summary.Summary{Language: "Rust", CPUMS: 1e6, PeakRSSKB: 1})
	class = append(class, summary.Summary{Language: "C"}) // did not run
	got := outliers(class, func(s summary.Summary) int64 { return s.CPUMS })
	if len(got) != 1 || got[0].Index != 5 || got[0].Median != 13 {
		t.Errorf("only the C program of 900 ms is far from the median 12.5, rounded up; got %+v", got)
	}
}

func TestUniformClassHasNoOutliers(t *testing.T) {
	class := slices.Repeat([]summary.Summary{{Language: "C", CPUMS: 10, PeakRSSKB: 1}}, 9)
	class = append(class, summary.Summary{Language: "C", CPUMS: 20, PeakRSSKB: 1})
	if got := outliers(class, func(s summary.Summary) int64 { return s.CPUMS }); len(got) != 0 {
		t.Errorf("twice the median is not far more; got %+v", got)
	}
}

func TestMedianIsTheMiddleOrTheMeanOfTwo(t *testing.T) {
	for _, test := range []struct {
		values []int64
		want   int64
	}{{nil, 0}, {[]int64{3}, 3}, {[]int64{9, 1, 5}, 5}, {[]int64{10000, 0}, 5000}, {[]int64{1, 4, 2, 100}, 3}, {[]int64{4, 5}, 5}} {
		if got := Median(test.values); got != test.want {
			t.Errorf("the median of %v is %d, want %d", test.values, got, test.want)
		}
	}
}

func TestClassFindsDuplicates(t *testing.T) {
	got := findDuplicates([]summary.Summary{
		{SHA256: "a", SourceSHA256: "s"}, {SHA256: "b", SourceSHA256: "s"}, {SHA256: "c", SourceSHA256: "u"}, {SHA256: "c", SourceSHA256: "u"},
		{SHA256: "a", SourceSHA256: "s"}, {}, {}, {SHA256: "d", SourceSHA256: "v"}, {SHA256: "e"}, {SHA256: "f"},
	})
	want := []copies.Group{{Members: []int{0, 4}, SameBytes: true}, {Members: []int{2, 3}, SameBytes: true}, {Members: []int{0, 1, 4}}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("the groups are %+v; want %+v", got, want)
	}
}
