package oracle_test

import (
	"crypto/sha256"
	"fmt"
	"reflect"
	"slices"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/reference/kafka"
	"isrgrade/reference/kafka/mistakes"
)

// storedTrace is a parsed fixture trace with Kafka's replies.
type storedTrace struct {
	config   *reference.Config
	commands []reference.Command
	want     string
}

func allStored(t *testing.T) []storedTrace {
	t.Helper()
	var all []storedTrace
	for _, f := range fixtures {
		for _, want := range f.answered(t) {
			config, commands := parse(t, withoutReplies(want))
			all = append(all, storedTrace{config, commands, want})
		}
	}
	return all
}

func (s storedTrace) isAnsweredBy(simulator reference.Simulator) bool {
	return answer(simulator, s.config, s.commands) == s.want
}

func detected(all []storedTrace, simulator reference.Simulator) bool {
	return slices.ContainsFunc(all, func(s storedTrace) bool { return !s.isAnsweredBy(simulator) })
}

func TestFixturesNoticeAChangeOfAnyRule(t *testing.T) {
	all, changed := allStored(t), map[string]bool{}
	for _, mistake := range mistakes.All() {
		for i, change := range append([]func(*kafka.Rules){mistake.Apply}, mistake.Variants...) {
			if !detected(all, mutantSimulator(change)) {
				t.Errorf("no stored reply of Kafka distinguishes %s (variant %d) from the rules", mistake.ID, i)
			}
		}
		changed[mistake.Replaces] = true
	}
	rules := reflect.TypeFor[kafka.Rules]()
	for field := range rules.Fields() {
		if name := field.Name; !changed[name] {
			t.Errorf("no mistake changes the rule %s", name)
		}
	}
}

// TestFixturesNoticeAStepThatIsLeftOut leaves out each step of each command.
func TestFixturesNoticeAStepThatIsLeftOut(t *testing.T) {
	all := allStored(t)
	lists := reflect.TypeFor[kafka.Steps]()
	for i := range lists.NumField() {
		right := reflect.ValueOf(kafka.CorrectRules().Steps).Field(i).Interface().([]kafka.Action)
		for k := range right {
			simulator := mutantSimulator(func(r *kafka.Rules) {
				reflect.ValueOf(&r.Steps).Elem().Field(i).Set(reflect.ValueOf(slices.Delete(slices.Clone(right), k, k+1)))
			})
			if what := fmt.Sprintf("step %d of %s", k+1, lists.Field(i).Name); !detected(all, simulator) {
				t.Errorf("no stored reply of Kafka shows that %s is left out", what)
			}
		}
	}
}

// No two entries may print the same output on all stored traces.
func TestEvalFixturesDistinguishAllMistakes(t *testing.T) {
	tier.Eval(t)
	all := allStored(t)
	byDigest := map[[sha256.Size]byte]string{}
	for i, mistake := range model.Catalogue {
		printed, simulator := sha256.New(), model.NewSimulator(reference.Mutation{Entry: i})
		for _, s := range all {
			printed.Write([]byte(answer(simulator, s.config, s.commands)))
		}
		sum := [sha256.Size]byte(printed.Sum(nil))
		if other, known := byDigest[sum]; known {
			t.Errorf("%s prints what %s prints in all stored traces", mistake.ID, other)
		}
		byDigest[sum] = mistake.ID
	}
}
