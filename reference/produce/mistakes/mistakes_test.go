package mistakes_test

import (
	"strings"
	"testing"

	"isrgrade/cases/tracktest"
	"isrgrade/reference/produce"
	"isrgrade/reference/produce/mistakes"
)

// catalogue lists the expected ids by stage, in order. They come from the exercise.
var catalogue = []struct {
	stage string
	ids   []string
}{
	{"1-answers", []string{"acks-zero-answered", "acks-one-waits", "offset-is-last", "offset-is-end", "offset-minus-one"}},
	{"2-wait", []string{
		"acks-all-at-once", "acks-all-min-isr", "acks-all-majority", "acks-all-any-follower", "acks-all-whole-log",
		"required-is-last", "required-is-first", "required-strict", "one-answer-a-command", "newest-first",
		"answers-at-status-only",
	}},
	{"3-shrink", []string{"answers-not-at-status", "status-line-first", "acks-all-every-replica", "acks-all-isr-at-arrival"}},
	{"4-min-isr", []string{
		"min-isr-unchecked", "min-isr-for-every-acks", "min-isr-strict", "refused-but-appended", "isr-checked-at-produce",
	}},
	{"5-after-append", []string{
		"after-append-unknown", "after-append-at-once", "after-append-waits", "after-append-before-name",
		"after-append-no-offset", "after-append-undone", "hw-frozen-below-min-isr",
	}},
	{"6-timeout", []string{
		"no-timeout", "timeout-at-command-time", "timeout-after-command", "timeout-strict", "timeout-absolute",
		"timeout-by-arrival", "timeout-at-status-only", "timeout-undoes", "timeout-no-offset", "timeout-still-waits",
		"timeout-zero-is-forever", "timeout-says-not-enough",
	}},
	{"7-consume", []string{
		"consume-to-leo", "consume-min-ignored", "consume-min-one", "consume-min-strict", "consume-waits-on-leo",
		"consume-frozen", "consume-late-empty", "consume-late-silent", "consume-not-at-status", "consume-in-line",
		"producers-first",
	}},
	{"8-resign", []string{
		"resign-forgets", "resign-keeps-waiting", "resign-acknowledges", "resign-no-offset", "resign-accepts",
		"resign-closes-nothing", "resign-times-out",
	}},
}

func TestTheCatalogueIsTheListOfTheExerciseInItsOrder(t *testing.T) {
	all := mistakes.All()
	i := 0
	for _, stage := range catalogue {
		for _, id := range stage.ids {
			if i >= len(all) {
				t.Fatalf("%d entries, %s is missing", len(all), id)
			}
			if all[i].ID != id || all[i].Stage != stage.stage {
				t.Errorf("entry %d is %s of %s, want %s of %s", i+1, all[i].ID, all[i].Stage, id, stage.stage)
			}
			i++
		}
	}
	if i != 62 || len(all) != i {
		t.Errorf("%d entries, %d in the exercise; it has 62", len(all), i)
	}
}

func TestMistakesThatMatchKafkaSaySo(t *testing.T) {
	for _, m := range mistakes.All() {
		if m.ID != "hw-frozen-below-min-isr" && m.ID != "after-append-waits" {
			continue
		}
		if !strings.Contains(m.Tempting, "You are right about Kafka") || !strings.Contains(m.LessonSays, "This exercise") {
			t.Errorf("%s: %s / %s", m.ID, m.Tempting, m.LessonSays)
		}
	}
}

func TestEachEntryReplacesTheOneRuleThatItNames(t *testing.T) {
	tracktest.Catalogue(t, produce.CorrectRules, mistakes.All())
}
