package gencmd

import (
	"strings"
	"testing"
	"time"

	"isrgrade/cases/gen"
	"isrgrade/cases/isr"
)

func TestOnlyALongSearchShowsProgress(t *testing.T) {
	exercise := isr.Exercise()
	for interval, wantsLines := range map[time.Duration]bool{0: true, time.Hour: false} {
		var out strings.Builder
		options := gen.Options{Seed: 1, Stage: "1-log", RandomOnly: true, Progress: progressLines(&out, interval)}
		if _, err := gen.Suite(t.Context(), &exercise, options); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(out.String(), "random trace 200\n") != wantsLines {
			t.Errorf("with the interval %v, the output is %.80q", interval, &out)
		}
	}
}
