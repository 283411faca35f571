package mistakesearch

import (
	"testing"

	"isrgrade/cases"
)

// countingToy returns the toy track and a counter of the programs that it creates.
func countingToy() (track *Track, programs *int) {
	track, programs = toy(), new(int)
	program := track.Program
	track.Program = func(h Hypothesis) Program {
		*programs++
		return program(h)
	}
	return track, programs
}

func TestCacheSimulatesEachHypothesisOnce(t *testing.T) {
	track, programs := countingToy()
	hypotheses := []Hypothesis{nil, single(aboveTen), single(neverLevel)}
	traces := distinguishingTraces()
	var cache Cache
	first := track.Answers(&cache, hypotheses[:2], traces)
	again := track.Answers(&cache, hypotheses, traces)
	if *programs != 3 {
		t.Errorf("%d programs were created for three hypotheses", *programs)
	}
	if a, b := first.MostDiscriminating(hypotheses[:2]), again.MostDiscriminating(hypotheses[:2]); a != b || a == nil {
		t.Error("MostDiscriminating is nil, or differs between cached and simulated outputs")
	}
	fresh := track.Answers(new(Cache), hypotheses, traces)
	if a, b := again.Refuting(nil, hypotheses[1:]), fresh.Refuting(nil, hypotheses[1:]); a != b || a == nil {
		t.Error("Refuting is nil, or differs between cached and simulated outputs")
	}
}

func TestCacheDistinguishesListsOfTraces(t *testing.T) {
	track := toy()
	hypotheses := []Hypothesis{nil, single(aboveTen)}
	none, ten, one := toyTrace(1), toyTrace(10), toyTrace(1)
	var cache Cache
	for _, row := range []struct {
		traces []*cases.Trace
		want   *cases.Trace
		why    string
	}{
		{[]*cases.Trace{none}, nil, "the first list"},
		{[]*cases.Trace{none, ten}, ten, "a longer list that begins with the same trace"},
		{[]*cases.Trace{ten, none}, ten, "a list of the same length in another order"},
		{[]*cases.Trace{one}, nil, "an equal but distinct trace"},
		{nil, nil, "no traces"},
	} {
		if got := track.Answers(&cache, hypotheses, row.traces).MostDiscriminating(hypotheses); got != row.want {
			t.Errorf("%s: MostDiscriminating = %v", row.why, got)
		}
	}
}

func TestFullCacheIsEvictedWithoutChangingResults(t *testing.T) {
	track, programs := countingToy()
	hypotheses, traces := []Hypothesis{nil, single(aboveTen)}, distinguishingTraces()
	var cache Cache
	before := track.Answers(&cache, hypotheses, traces).MostDiscriminating(hypotheses)
	cache.put(cacheKey{"other", traces[0], maxCachedHashes}, make([]outputHash, maxCachedHashes))
	if len(cache.hashes) != 1 || cache.size != maxCachedHashes {
		t.Fatalf("a full cache holds %d lists and %d answers; want the last one alone", len(cache.hashes), cache.size)
	}
	if after := track.Answers(&cache, hypotheses, traces).MostDiscriminating(hypotheses); after != before || *programs != 4 {
		t.Errorf("after eviction, %d programs were created; want 2, with the same outputs", *programs-2)
	}
}
