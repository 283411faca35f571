package tolerant_test

import (
	"cmp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/cases/tolerant"
	"isrgrade/cases/tracks"
	"isrgrade/reference"
)

func modelOf(track string) *reference.Model {
	exercise, _ := tracks.Find(track)
	return exercise.Model
}

func repliesIn(model *reference.Model, output string) (complete []string) {
	read := tolerant.Read(&cases.Trace{Model: model}, 1, tolerant.Printed{Stdout: []byte(output)})
	for _, reply := range cmp.Or(read, new(tolerant.Output)).Replies {
		if reply.IsComplete {
			complete = append(complete, reply.Text)
		}
	}
	return complete
}

func TestTheLinesOfAReplyAreJoinedByOneBlank(t *testing.T) {
	printed := tolerant.Printed{Stdout: []byte("t=2 LEO=4 HW=0 ISR=5,6\n WRITES=OK\n")}
	replies := tolerant.Read(&cases.Trace{Model: modelOf("isr")}, 1, printed).Replies
	if len(replies) != 1 || replies[0].Printed != "t=2 LEO=4 HW=0 ISR=5,6 WRITES=OK" {
		t.Errorf("got %+v", replies)
	}
}

func TestEachFaultHasItsKind(t *testing.T) {
	exercise, _ := tracks.Find("isr")
	const input = "LAG_MAX 9\nMIN_ISR 1\nREPLICAS 5 6\nt=1 APPEND 4\nt=2 STATUS\nt=3 STATUS\n"
	trace, err := exercise.Parse("input", []byte(input))
	if err != nil {
		t.Fatal(err)
	}
	const state = " LEO=4 HW=0 ISR=5,6 WRITES=OK\n"
	const right = "t=2" + state + "t=3" + state
	with := func(old, replacement string) tolerant.Printed {
		return tolerant.Printed{Stdout: []byte(strings.ReplaceAll(right, old, replacement))}
	}
	for name, test := range map[string]struct {
		printed tolerant.Printed
		want    tolerant.Kind
	}{
		"a debug print":            {with("t=3", "t=3 HW=0 LEO=4 ISR=5\nt=3"), tolerant.ExtraLine},
		"a debug print of a reply": {with("t=3", "debug t=1"+state+"t=3"), tolerant.ExtraLine},
		"a prompt":                 {with("t=", "> t="), tolerant.Prompt},
		"a blank in a list":        {with(",", ", "), tolerant.Separator},
		"a list without commas":    {with(",", ""), tolerant.Separator},
		"a colon":                  {with("LEO=", "LEO:"), tolerant.Separator},
		"a line for each field":    {with(" ", "\n"), tolerant.Separator},
		"lower case":               {with("OK", "ok"), tolerant.LetterCase},
		"a truth value":            {with("OK", "True"), tolerant.IsRewrite},
		"no newline":               {with("\n", ""), tolerant.MissingNewline},
		"a reply to APPEND":        {with("t=2", "t=1"+state+"t=2"), tolerant.UnaskedReply},
		"standard error":           {tolerant.Printed{Stderr: []byte("hello\n" + right)}, tolerant.WrongStream},
		"an exit status":           {tolerant.Printed{Stdout: []byte(right), ExitStatus: 1}, tolerant.ExitStatus},
		"no HW":                    {with(" HW=0", ""), tolerant.MissingField},
		"a debug print in a reply": {with(" WRITES", "DEBUG\nx\n WRITES"), tolerant.UnreadableValue},
		"a variable in a reply":    {with(" WRITES", "size=1\n WRITES"), tolerant.UnreadableValue},
		"None":                     {with("OK", "None"), tolerant.UnreadableValue},
	} {
		t.Run(name, func(t *testing.T) {
			output := tolerant.Read(trace, 2, test.printed)
			for kind := range tolerant.UnreadableValue + 1 {
				if output.Has(kind) != (kind == test.want) {
					t.Errorf("Has(%d) is %t", kind, output.Has(kind))
				}
			}
			read := ""
			for _, reply := range output.Replies {
				read += reply.Text + "\n"
			}
			if len(output.Replies) != 2 || test.want < tolerant.MissingField && read != right {
				t.Errorf("the replies are %q", read)
			}
		})
	}
}

func TestReplies(t *testing.T) {
	const status = "t=5 LEO=4 HW=3 ISR=5,6 WRITES=OK"
	for _, test := range []struct{ track, line, want string }{
		{"isr", "Enter t: " + status, status},
		{"isr", "T: 5, hw: 3.0, leo: 4n, isr: {'5', '6'}, writes: True", status},
		{"isr", "5 LEO=4HW=3 ISR=5 6, WRITES=ok\\n", status},
		{"isr", "t=5 LEO=4 HW=3 IRS=5,6 WRITES=OK", status},
		{"isr", status + "t=6" + status[3:], status + "|t=6" + status[3:]},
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
		if got := strings.Join(repliesIn(modelOf(test.track), test.line), "|"); got != test.want {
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
		if got := strings.Join(repliesIn(model, line), "|"); got != reply {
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
			for _, reply := range repliesIn(model, line) {
				if _, fits := model.Grammar.Fit(reply); !fits {
					t.Errorf("%q is read as the malformed %q", line, reply)
				}
			}
		}
	})
}
