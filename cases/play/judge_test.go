package play_test

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/cases/failover"
	"isrgrade/cases/isr"
	"isrgrade/cases/kafka"
	"isrgrade/cases/play"
)

// judgeFor returns a function that judges an answer for the last command of a trace.
func judgeFor(t testing.TB, track cases.Track, text string) func(answer string) play.Judged {
	t.Helper()
	trace, err := track.Parse("test", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	quiz := play.NewQuiz(&track, []*cases.Trace{trace}, 1)
	var skipped []play.Answered
	for question, more := quiz.Next(nil); more; question, more = quiz.Next(skipped) {
		if len(question.Trace) == strings.Count(text, "\n") {
			return func(answer string) play.Judged {
				judged, _ := quiz.Judge([]play.Answered{{Question: question.ID, Text: answer}})
				return judged
			}
		}
		skipped = append(skipped, play.Answered{Question: question.ID})
	}
	t.Fatal("the quiz does not ask for the last command")
	return nil
}

// In twoKeys, broker 6 has fetched two records whose names differ only in case. Both are lost when broker 7 is elected.
const twoKeys = `MIN_ISR 1
REPLICAS 5 6 7
ELR off
t=0 CRASH 7 lost 0
t=1 PRODUCE key
t=2 PRODUCE Key
t=3 FETCH 6
t=4 FETCH 6
t=5 CRASH 6 lost 0
t=6 CRASH 5 lost 0
t=7 START 7
t=8 ELECT unclean
t=9 STATUS
`

// These are the replies to the STATUS of twoKeys. Broker 6 was told the HW before its second fetch raised it.
const (
	partitionLine = "t=9 LEADER=7 EPOCH=2 ISR=7 ELR=- LAST=- LOST=key,Key\n"
	broker5Line   = "t=9 BROKER=5 STATE=DOWN HW=2 LOG=0:key,Key\n"
	broker6Line   = "t=9 BROKER=6 STATE=DOWN HW=0 LOG=0:key,Key\n"
	broker7Line   = "t=9 BROKER=7 STATE=UP HW=0 LOG=-\n"
	twoKeysStatus = partitionLine + broker5Line + broker6Line + broker7Line
)

// bracketed returns a line with brackets around its marked words.
func bracketed(words []play.MarkedWord) string {
	var texts []string
	for _, word := range words {
		if word.Differs {
			word.Text = "[" + word.Text + "]"
		}
		texts = append(texts, word.Text)
	}
	return strings.Join(texts, " ")
}

func TestOnlyTheNamesOfRecordsKeepTheirCase(t *testing.T) {
	status := judgeFor(t, failover.Track(), twoKeys)
	produced := judgeFor(t, failover.Track(), "MIN_ISR 1\nREPLICAS 5 6\nELR off\n"+
		"t=0 PRODUCE Key\nt=1 FETCH 6\nt=2 FETCH 6\n")
	pending := judgeFor(t, kafka.Track(), "LAG_MAX 500\nMIN_ISR 1\nBROKERS 5@50 6@60\nLOG 0 HW 0\n"+
		"t=1000 LEADER epoch 1 version 1 replicas 5,6 isr 5,6\nt=1000 APPEND 4 acks all\n"+
		"t=1000 FETCH 6@60 offset 2 epoch 1\nt=1600 CHECK\nt=1610 ANSWER OK\nt=1610 STATUS\n")
	for _, row := range []struct {
		reason string
		judged play.Judged
		right  bool
	}{
		{"the exact answer", status(twoKeysStatus), true},
		{"labels and states in lower case",
			status(strings.ReplaceAll(twoKeysStatus, "STATE=DOWN", "state=down")), true},
		{"swapped in a log", status(strings.Replace(twoKeysStatus, "0:key,Key", "0:Key,key", 1)), false},
		{"swapped among the lost", status(strings.Replace(twoKeysStatus, "=key,Key", "=Key,key", 1)), false},
		{"the answer to the producer", produced("produce=Key error=none offset=0"), true},
		{"the answer for another record", produced("PRODUCE=key ERROR=NONE OFFSET=0"), false},
		{"none in capitals", pending("LEO=4 HW=4 ISR=5 PENDING=NONE VERSION=2 WRITES=OK"), true},
	} {
		if row.judged.Right != row.right {
			t.Errorf("%s: right is %v, want %v: %v", row.reason, row.judged.Right, row.right, row.judged.Lines)
		}
	}
}

func TestASpaceInsideAFieldIsAcceptedWithARemark(t *testing.T) {
	judge := judgeFor(t, isr.Track(), "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\nt=0 APPEND 1\nt=500 STATUS\n")
	for _, row := range []struct {
		field           string
		right, isSpaced bool
	}{
		{"ISR=5,6", true, false},
		{"ISR= 5,6", true, true},
		{"ISR =5,6", true, true},
		{"ISR = 6 , 5", true, true},
		{"ISR= 5", false, true},
		{"ISR=5 6", false, false},
		{"ISR=", false, false},
	} {
		judged := judge("LEO=1  HW=0 " + row.field + " WRITES=OK")
		var want []string
		if row.isSpaced {
			want = []string{row.field}
		}
		if judged.Right != row.right || !slices.Equal(judged.Spaced, want) {
			t.Errorf("%q: right is %v, with a remark on %q; want %v and %q",
				row.field, judged.Right, judged.Spaced, row.right, want)
		}
	}
}

func TestAWrongAnswerHasItsWrongFieldsMarked(t *testing.T) {
	judge := judgeFor(t, failover.Track(), twoKeys)
	for _, row := range []struct{ reason, answer, want string }{
		{"a wrong value", partitionLine + broker5Line + broker6Line + "broker=7 STATE=UP HW=9 LOG=-",
			"t=9 BROKER=7 STATE=UP [HW=0] LOG=- | broker=7 STATE=UP [HW=9] LOG=-"},
		{"a missing field", partitionLine + broker5Line + broker6Line + "BROKER=7 HW=0 LOG=-",
			"t=9 BROKER=7 [STATE=UP] HW=0 LOG=- | BROKER=7 HW=0 LOG=-"},
		{"a wrong time", strings.Replace(twoKeysStatus, "t=9 BROKER=7", "t=8 BROKER=7", 1),
			"t=9 BROKER=7 STATE=UP HW=0 LOG=- | [t=8] BROKER=7 STATE=UP HW=0 LOG=-"},
		{"a missing line", partitionLine + broker6Line + broker7Line,
			"t=9 [BROKER=5] [STATE=DOWN] [HW=2] [LOG=0:key,Key] | "},
		{"an extra line", "PRODUCE=key\n" + twoKeysStatus, " | [PRODUCE=key]"},
	} {
		var wrong []string
		for _, line := range judge(row.answer).Lines {
			if !line.Right {
				wrong = append(wrong, bracketed(line.Expected)+" | "+bracketed(line.Given))
			}
		}
		if !slices.Equal(wrong, []string{row.want}) {
			t.Errorf("%s: the wrong lines are %q, want %q", row.reason, wrong, row.want)
		}
	}
}

// checkVerdict checks that a verdict for twoKeys has the whole right answer, and a wrong line only if it is "wrong".
func checkVerdict(t rapid.TB, judged play.Judged) {
	var expected strings.Builder
	allRight := true
	for _, line := range judged.Lines {
		allRight = allRight && line.Right
		if len(line.Expected) > 0 {
			expected.WriteString(bracketed(line.Expected) + "\n")
		}
	}
	if strings.NewReplacer("[", "", "]", "").Replace(expected.String()) != twoKeysStatus || allRight != judged.Right {
		t.Fatalf("right is %v, and the lines are %v", judged.Right, judged.Lines)
	}
}

func TestTheLinesOfAVerdictAgreeWithIt(t *testing.T) {
	judge := judgeFor(t, failover.Track(), twoKeys)
	parts := []string{twoKeysStatus, partitionLine, broker6Line, "\n", " ", "=", ",", "-", ">", "t=9", "LOG", "é"}
	rapid.Check(t, func(t *rapid.T) {
		checkVerdict(t, judge(strings.Join(rapid.SliceOf(rapid.SampledFrom(parts)).Draw(t, "parts"), "")))
	})
}

func FuzzAnyAnswerIsJudged(f *testing.F) {
	f.Add(twoKeysStatus)
	f.Add("= , LOG= 0: ;\n> t=9")
	judge := judgeFor(f, failover.Track(), twoKeys)
	f.Fuzz(func(t *testing.T, answer string) { checkVerdict(t, judge(answer)) })
}
