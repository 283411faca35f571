package e2e

import (
	"bufio"
	"fmt"
	"io"
	"runtime"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
)

// endlessTrace is a trace that repeats a few commands with increasing times, ids and offsets.
// The state needed to process it is bounded, except for failover's records, which STATUS
// always prints in full.
type endlessTrace struct {
	name, track, header string
	commands            func(i int) string // the four commands of iteration i
	bytesKept           int                // bytes that must be retained per command
}

func endlessTraces() []endlessTrace {
	return []endlessTrace{
		{"isr", "isr", "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\n", func(i int) string {
			return fmt.Sprintf("t=%d APPEND 1\nt=%d FETCH 6 offset %d\nt=%d STATUS\nt=%d STATUS\n", i, i, i+1, i, i)
		}, 0},
		{"produce", "produce", "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\n", func(i int) string {
			return fmt.Sprintf("t=%d PRODUCE %d acks all records 1 timeout 60000\nt=%d FETCH 6 offset %d\n"+
				"t=%d CONSUME %d offset %d min 1 wait 10\nt=%d STATUS\n", i, 2*i+1, i, i+1, i, 2*i+2, i, i)
		}, 0},
		{"kafka", "kafka", "LAG_MAX 500\nMIN_ISR 1\nBROKERS 5@50 6@60\nLOG 0 HW 0\n", func(i int) string {
			if i += 1000; i == 1000 {
				return "t=1000 LEADER epoch 1 version 1 replicas 5,6 isr 5,6\nt=1000 STATUS\nt=1000 STATUS\nt=1000 STATUS\n"
			}
			return fmt.Sprintf("t=%d APPEND 1 acks all\nt=%d FETCH 6@60 offset %d epoch 1\nt=%d STATUS\nt=%d STATUS\n", i, i, i-1000, i, i)
		}, 0},
		{"failover, brokers that die", "failover", "MIN_ISR 1\nREPLICAS 5 6\nELR off\n", func(i int) string {
			return fmt.Sprintf("t=%d CRASH 6 lost 0\nt=%d START 6\nt=%d FETCH 6\nt=%d STATUS\n", i, i, i, i)
		}, 0},
		{"failover, records", "failover", "MIN_ISR 1\nREPLICAS 5 6\nELR off\n", func(i int) string {
			return fmt.Sprintf("t=%d PRODUCE m%d\nt=%d FETCH 6\nt=%d PRODUCE n%d\nt=%d FETCH 6\n", i, i, i, i, i, i)
		}, 80},
	}
}

// measure passes the given number of commands to the function that act returns. It returns the memory
// statistics before the first command, after half of them, and after all.
func (e *endlessTrace) measure(tb testing.TB, commands int, act func(*reference.Model, *reference.Config) func(*cases.Step)) (used [3]runtime.MemStats) {
	tb.Helper()
	track, found := tracks.Find(e.track)
	if !found {
		tb.Fatalf("there is no track %s", e.track)
	}
	in, writing := io.Pipe()
	go e.write(writing, commands)
	reader := cases.NewReader(track.Model, e.name, in)
	config, err := reader.Header()
	if err != nil {
		tb.Fatal(err)
	}
	step := act(track.Model, config)
	runtime.ReadMemStats(&used[0])
	for i := 1; reader.Next(); i++ {
		step(reader.Step())
		if i == commands/2 || i == commands {
			runtime.GC()
			runtime.ReadMemStats(&used[i*2/commands])
		}
	}
	if err := reader.Err(); err != nil {
		tb.Fatal(err)
	}
	return used
}

func (e *endlessTrace) write(to *io.PipeWriter, commands int) {
	out := bufio.NewWriter(to)
	_, _ = out.WriteString(e.header)
	for i := range commands / 4 {
		_, _ = out.WriteString(e.commands(i))
	}
	_ = out.Flush()
	_ = to.Close()
}

// expectSteps acts as expect does, explainSteps as explain does.
func expectSteps(model *reference.Model, config *reference.Config) func(*cases.Step) {
	simulator := model.NewSimulator()
	simulator.Begin(config)
	var reply reference.Reply
	return func(step *cases.Step) { simulator.Step(&step.Command, &reply) }
}

func explainSteps(model *reference.Model, config *reference.Config) func(*cases.Step) {
	return display.NewExplainer(display.Output{Writer: io.Discard}, model, config).Step
}

// traceLength is long enough to expose unbounded growth.
const traceLength = 80_000

// Live bytes measure what is retained, and allocated bytes measure what is copied: a late
// command must not allocate much more than an early one.
func TestIntegrationExpectAndExplainStreamInBoundedMemory(t *testing.T) {
	tier.Integration(t)
	for _, e := range endlessTraces() {
		for name, act := range streamingCommands() {
			t.Run(e.name+"/"+name, func(t *testing.T) {
				used := e.measure(t, traceLength, act)
				kept := int64(used[2].HeapAlloc) - int64(used[1].HeapAlloc)
				if limit := int64(e.bytesKept*traceLength/2 + 200_000); kept > limit {
					t.Errorf("%d commands keep %d bytes, want at most %d", traceLength/2, kept, limit)
				}
				early := used[1].TotalAlloc - used[0].TotalAlloc
				if late := used[2].TotalAlloc - used[1].TotalAlloc; late > 2*early {
					t.Errorf("the second half of %d commands allocates %d bytes, the first %d", traceLength, late, early)
				}
			})
		}
	}
}

func streamingCommands() map[string]func(*reference.Model, *reference.Config) func(*cases.Step) {
	return map[string]func(*reference.Model, *reference.Config) func(*cases.Step){"expect": expectSteps, "explain": explainSteps}
}

// BenchmarkExpect reports the time per command, which should not depend on the length of
// the trace.
func BenchmarkExpect(b *testing.B) {
	for _, e := range endlessTraces() {
		for _, commands := range []int{10_000, 100_000, 1_000_000} {
			b.Run(fmt.Sprintf("%s/%d", strings.ReplaceAll(e.name, " ", "-"), commands), func(b *testing.B) {
				for b.Loop() {
					e.measure(b, commands, expectSteps)
				}
				b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*commands), "ns/command")
			})
		}
	}
}
