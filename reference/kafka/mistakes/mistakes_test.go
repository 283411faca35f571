package mistakes_test

import (
	"regexp"
	"slices"
	"testing"

	"isrgrade/cases/tracktest"
	"isrgrade/reference/kafka"
	"isrgrade/reference/kafka/mistakes"
)

// wantIDs lists the ids by stage. They come from the specification, not from the catalogue under
// test.
var wantIDs = map[string][]string{
	"1-log": {
		"hw-not-at-append",
	},
	"2-fetch": {
		"beyond-end-is-end", "reply-new-hw",
	},
	"3-acks": {
		"acks-all-at-once", "acks-off-by-one",
	},
	"4-shrink": {
		"silence-is-enough", "no-second-branch", "second-branch-now", "fetch-time-only-when-caught-up",
		"lag-inclusive", "lag-from-last-fetch", "shrink-one-at-a-time", "unknown-leo-is-zero", "reset-members-never",
		"check-while-pending", "isr-at-once", "hw-of-proposed-isr", "hw-not-at-answer", "version-not-raised",
		"leo-never-back",
	},
	"5-expand": {
		"join-needs-leader-leo", "join-needs-time", "join-ignores-hw", "join-while-pending", "hw-of-committed-isr",
		"no-wait-for-joiner", "acks-all-by-leos", "reset-outsiders-too", "hw-before-join", "hw-at-every-fetch",
		"hw-at-check",
	},
	"6-min-isr": {
		"hw-below-min-isr", "min-isr-not-capped", "min-isr-of-maximal", "min-isr-for-acks-1",
	},
	"7-refusals": {
		"refusal-keeps-pending", "bad-version-reverts", "unknown-error-reverts", "unknown-error-waits",
		"hw-at-refusal", "fenced-may-join", "shutting-down-may-join", "broker-epoch-not-compared",
		"old-incarnation-believed", "new-incarnation-refused", "fenced-leaves-at-once", "fenced-fetch-refused",
		"wait-for-everybody",
	},
	"8-epochs": {
		"join-ignores-epoch-start", "old-version-applied", "same-version-ignored", "leader-keeps-pending",
		"leader-always-resets", "reelection-forgets-leos", "reelection-no-reset", "removed-replica-stays",
		"hw-not-at-leader", "late-answer-counts", "ask-while-unanswered", "retry-late-answer", "old-epoch-served",
		"new-epoch-served", "epoch-errors-swapped", "stranger-served-as-unknown-replica", "diverging-not-seen",
		"diverging-counted", "diverging-end-is-leo", "diverging-echoes-epoch", "empty-epoch-kept",
	},
}

func TestTheCatalogueMatchesTheHandout(t *testing.T) {
	got := map[string][]string{}
	for _, m := range mistakes.All() {
		got[m.Stage] = append(got[m.Stage], m.ID)
	}
	for stage, want := range wantIDs {
		slices.Sort(want)
		slices.Sort(got[stage])
		if !slices.Equal(got[stage], want) {
			t.Errorf("stage %s has %v, want %v", stage, got[stage], want)
		}
	}
	if all := len(mistakes.All()); all != 69 {
		t.Errorf("%d entries, want 69", all)
	}
}

// Every entry names the method of Kafka that does it right.
func TestEveryEntryNamesKafkasOwnCode(t *testing.T) {
	code := regexp.MustCompile(`[A-Z][A-Za-z]+\.[a-z][A-Za-z]+|should[A-Z]\w+|[A-Z][a-z]+[A-Z]\w+|BROKER`)
	for _, m := range mistakes.All() {
		if !code.MatchString(m.LessonSays) {
			t.Errorf("%s: %q names no method of Kafka", m.ID, m.LessonSays)
		}
	}
}

func TestEachEntryReplacesTheOneRuleThatItNames(t *testing.T) {
	tracktest.Catalogue(t, kafka.CorrectRules, mistakes.All())
}
