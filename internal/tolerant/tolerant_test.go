package tolerant_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases/tracks"
	"isrgrade/internal/tolerant"
	"isrgrade/reference"
)

func modelOf(track string) *reference.Model {
	exercise, _ := tracks.Find(track)
	return exercise.Model
}

func TestReplies(t *testing.T) {
	const status = "t=5 LEO=4 HW=3 ISR=5,6 WRITES=OK"
	for _, test := range []struct{ track, line, want string }{
		{"isr", "Enter t: " + status, status},
		{"isr", "T: 5, hw: 3.0, leo: 4n, isr: {'5', '6'}, writes: True", status},
		{"isr", "5 LEO=4HW=3 ISR=5 6, WRITES=ok\\n", status},
		{"isr", "t=5 LEO=4 HW=3 IRS=5,6 WRITES=OK", status},
		{"isr", status + status, status + "|" + status},
		{"isr", "t=5 LEO=4 HW=-3 ISR=5,6 WRITES=Ok", "t=5 LEO=4 HW=-3 ISR=5,6 WRITES=OK"},
		{"isr", "t=5 LEO=4 HW=3 or 4 ISR=5,6 WRITES=OK", ""},
		{"isr", "t=5 LEO=4 HW=3.5 ISR=5,6 WRITES=OK", ""},
		{"isr", "t=5 LEO=9007199254740992.0 HW=3 ISR=5,6 WRITES=OK", ""},
		{"isr", "t=5 LEO=4 ISR=5,6 WRITES=OK", ""},
		{"produce", "t=1 PRODUCER=2 ERROR=None OFFSET=0", "t=1 PRODUCE=2 ERROR=NONE OFFSET=0"},
		{"kafka", "t=1 append 4 - 5 ok", "t=1 APPEND 4-5 OK"},
		{"kafka", "t=1 APPEND 4", ""},
		{"failover", "t=1 BROKER=7 STATE=down HW=0 LOG=[]", "t=1 BROKER=7 STATE=DOWN HW=0 LOG=-"},
	} {
		if got := strings.Join(tolerant.Replies(modelOf(test.track), test.line), "|"); got != test.want {
			t.Errorf("%q is read as %q, want %q", test.line, got, test.want)
		}
	}
}

func TestSeparatorsDoNotChangeAReply(t *testing.T) {
	model := modelOf("isr")
	rapid.Check(t, func(t *rapid.T) {
		const form = `t=[1-9]\d{0,17} LEO=\d HW=\d ISR=\d(,\d){0,3} WRITES=(OK|NOT_ENOUGH_REPLICAS)`
		reply := rapid.StringMatching(form).Draw(t, "reply")
		between := rapid.StringMatching(`[ ,;|\t]{1,3}`).Draw(t, "between")
		sign := rapid.StringMatching(` ?[=:] ?`).Draw(t, "sign")
		line := strings.NewReplacer(" ", between, ",", between, "=", sign).Replace(strings.ToLower(reply))
		if got := tolerant.Read(model, line).Reply; got != reply {
			t.Errorf("%q is read as %q", line, got)
		}
	})
}

func FuzzTolerantReplies(f *testing.F) {
	f.Add("> t=5 leo=4 HW=3 ISR=[5, 6] WRITES=okt=1 APPEND 4-5 OK")
	var models []*reference.Model
	for _, id := range tracks.IDs() {
		models = append(models, modelOf(id))
	}
	f.Fuzz(func(t *testing.T, line string) {
		for _, model := range models {
			for _, reply := range tolerant.Replies(model, line) {
				if _, fits := model.Grammar.Fit(reply); !fits {
					t.Errorf("%q is read as the malformed %q", line, reply)
				}
			}
		}
	})
}
