package mistakes_test

import (
	"testing"

	"isrgrade/cases/tracktest"
	"isrgrade/reference/failover"
	"isrgrade/reference/failover/mistakes"
)

// wantEntry is the expected description of a catalogue entry.
type wantEntry struct {
	id, stage string
	commands  int // of a shortest trace
	model     string
}

// wantCatalogue lists the specified mistakes in order.
var wantCatalogue = []wantEntry{
	{"acks-on-append", "1-copies", 1, "pair"},
	{"sent-is-received", "1-copies", 2, "pair"},
	{"hw-over-all-replicas", "2-members", 2, "pair"},
	{"follower-hw-early", "1-copies", 4, "pair"},
	{"follower-hw-is-leo", "1-copies", 3, "pair"},
	{"follower-hw-never-back", "3-election", 9, "pair"},
	{"isr-keeps-dead", "2-members", 2, "pair"},
	{"isr-emptied", "3-election", 3, "pair"},
	{"hw-not-on-shrink", "2-members", 2, "pair"},
	{"rejoin-on-start", "2-members", 3, "pair"},
	{"rejoin-at-leader-leo", "2-members", 5, "pair-2"},
	{"hw-lost-on-start", "2-members", 6, "pair"},
	{"any-live-leader", "3-election", 4, "pair"},
	{"unclean-by-itself", "3-election", 4, "pair"},
	{"longest-log-in-isr", "3-election", 4, "three"},
	{"longest-log-of-all", "3-election", 4, "pair"},
	{"lowest-id-leader", "3-election", 2, "three"},
	{"first-takes-back", "3-election", 3, "pair"},
	{"epoch-not-bumped", "3-election", 2, "pair"},
	{"epoch-only-with-leader", "3-election", 3, "pair"},
	{"epoch-on-isr-change", "3-election", 2, "pair"},
	{"isr-reset-on-election", "3-election", 5, "pair"},
	{"isr-all-live-on-election", "3-election", 4, "three"},
	{"new-leader-hw-is-leo", "3-election", 4, "three-2"},
	{"followers-remembered", "3-election", 5, "three-2"},
	{"acks-after-election", "3-election", 3, "pair"},
	{"truncate-to-hw", "4-truncation", 4, "pair"},
	{"truncate-to-hw-on-start", "4-truncation", 4, "pair"},
	{"no-truncation", "4-truncation", 5, "pair"},
	{"truncate-to-leader-leo", "4-truncation", 5, "three-2"},
	{"truncate-to-hw-on-divergence", "4-truncation", 7, "pair"},
	{"truncate-everything", "4-truncation", 7, "pair"},
	{"truncate-whole-epoch", "4-truncation", 7, "pair"},
	{"truncate-one-record", "4-truncation", 6, "pair"},
	{"truncate-and-fetch", "4-truncation", 5, "pair"},
	{"divergence-by-offset-only", "4-truncation", 8, "three-2"},
	{"divergence-by-epoch-only", "4-truncation", 5, "pair"},
	{"leader-end-only", "4-truncation", 8, "three-2"},
	{"divergence-counts-as-fetch", "4-truncation", 5, "pair"},
	{"records-restamped", "4-truncation", 6, "pair"},
	{"hw-above-log", "4-truncation", 4, "pair"},
	{"lost-counts-unacknowledged", "5-loss", 3, "pair"},
	{"lost-forgiven", "5-loss", 9, "pair"},
	{"unclean-keeps-isr", "6-operator", 5, "pair"},
	{"preferred-ignores-isr", "6-operator", 4, "pair"},
	{"hw-below-min-isr", "7-min-isr", 2, "pair-2"},
	{"min-isr-unchecked", "7-min-isr", 2, "pair-2"},
	{"rejoin-at-hw-only", "7-min-isr", 6, "pair-2"},
	{"elr-never-filled", "8-elr", 2, "pair-elr"},
	{"elr-at-any-shrink", "8-elr", 2, "three-elr"},
	{"elr-survives-crash", "8-elr", 2, "pair-elr"},
	{"elr-not-cleared", "8-elr", 4, "three-elr"},
	{"elr-keeps-leader", "8-elr", 4, "pair-elr"},
	{"restart-stays-in-isr", "8-elr", 2, "pair-elr"},
	{"last-leader-not-elected", "8-elr", 4, "pair-elr"},
	{"last-leader-though-dead", "8-elr", 6, "pair-elr"},
	{"last-leader-before-elr", "8-elr", 4, "pair-elr"},
}

func TestTheCatalogueMatchesTheHandout(t *testing.T) {
	all := mistakes.All()
	if len(all) != len(wantCatalogue) || len(wantCatalogue) != 57 {
		t.Fatalf("%d entries, the table has %d, want 57", len(all), len(wantCatalogue))
	}
	for i, m := range all {
		if m.ID != wantCatalogue[i].id || m.Stage != wantCatalogue[i].stage {
			t.Errorf("entry %d is %s of stage %s, want %s of %s", i+1, m.ID, m.Stage, wantCatalogue[i].id, wantCatalogue[i].stage)
		}
	}
}

func TestEachEntryReplacesTheOneRuleThatItNames(t *testing.T) {
	tracktest.Catalogue(t, failover.CorrectRules, mistakes.All())
}
