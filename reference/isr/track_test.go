package isr_test

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/reference"
	"isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
)

// The generic simulator prints what the typed rules print, for any mistake, even when its state is
// saved to a row and restored before each command.
func TestTheModelPrintsWhatTheRulesPrint(t *testing.T) {
	model, catalogue := mistakes.Model(), mistakes.All()
	rapid.Check(t, func(t *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "choice") }
		config, commands := randomTrace(draw, rapid.IntRange(1, 60).Draw(t, "length"))
		entry := rapid.IntRange(0, len(catalogue)-1).Draw(t, "entry")
		rules := mistakes.Apply(catalogue[entry])
		want := rules.Run(&config, commands)
		uniformConfig := isr.Header(config)
		header := &uniformConfig
		simulator := model.NewSimulator(reference.Mutation{Entry: entry})
		simulator.Begin(header)
		if problem := model.NewValidator().Begin(header); problem != nil {
			t.Fatalf("the validator refuses the header: %v", problem)
		}
		var reply reference.Reply
		for i, command := range isr.AllToGeneric(commands) {
			if line := string(model.Grammar.AppendCommand(nil, header, &command)); line != commands[i].Text(&config) {
				t.Fatalf("the command is written %q, want %q", line, commands[i].Text(&config))
			}
			if row, fits := simulator.Row(nil); fits {
				simulator = model.NewSimulator(reference.Mutation{Entry: entry})
				simulator.Begin(header)
				simulator.SetRow(row)
			}
			simulator.Step(&command, &reply)
			for _, line := range model.Grammar.Lines(header, &reply) {
				if line != want[0].String() {
					t.Fatalf("it prints %q, want %q", line, want[0].String())
				}
				want = want[1:]
			}
		}
		if len(want) > 0 {
			t.Fatalf("%d replies are missing", len(want))
		}
		if fields, row := model.Fields(header), rowOf(simulator); len(fields) < len(row) {
			t.Fatalf("%d fields describe a row of %d numbers", len(fields), len(row))
		}
	})
}

func TestARowRestoresEveryMistakeAndDecoyIntoANewSimulator(t *testing.T) {
	model, random := mistakes.Model(), rand.New(rand.NewPCG(1, 1))
	for entry, variants := range model.Variants {
		for variant := range variants {
			config, commands := randomTrace(random.IntN, 60)
			header, mutation := isr.Header(config), reference.Mutation{Entry: entry, Variant: variant}
			original, restored := model.NewSimulator(mutation), model.NewSimulator(mutation)
			original.Begin(&header)
			for _, command := range isr.AllToGeneric(commands) {
				row, fits := original.Row(nil)
				if !fits {
					break
				}
				restored.Begin(&header)
				restored.SetRow(row)
				var want, got reference.Reply
				original.Step(&command, &want)
				restored.Step(&command, &got)
				if !reflect.DeepEqual(got, want) || !slices.Equal(rowOf(restored), rowOf(original)) {
					t.Fatalf("%+v behaves differently after it is restored from %v", mutation, row)
				}
			}
		}
	}
}

func rowOf(simulator reference.Simulator) []int64 {
	row, _ := simulator.Row(nil)
	return row
}
