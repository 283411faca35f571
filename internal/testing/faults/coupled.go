package faults

import (
	"fmt"
	"reflect"

	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/reference/failover"
	"isrgrade/reference/kafka"
	"isrgrade/reference/produce"
)

// Coupled returns a track's coupled faults. In such a fault, one rule wrongly depends on another: its decision is
// forced while some condition holds, as in "a follower always rejoins while there are too few replicas". Only a trace
// in which the two rules meet can show that, and some of the faults change no output at all. They test the built-in
// cases, and cannot be combined with mistakes.
func Coupled(exercise *gen.Exercise) []Fault {
	switch exercise.ID {
	case "produce":
		return couple(exercise, produce.Machine(), forcedDecisions[produce.Rules](), produceConditions())
	case "kafka":
		return couple(exercise, kafka.Machine(), forcedDecisions[kafka.Rules](), kafkaConditions())
	case "failover":
		return couple(exercise, failover.Machine(), forcedDecisions[failover.Rules](), failoverConditions())
	default:
		return coupledISRFaults(exercise)
	}
}

// A condition is a property of the state before a command.
type condition[Config, State any] struct {
	name  string
	holds func(*Config, *State) bool
}

// couple returns a fault for each pair of a wrong rule and a condition, in which the wrong rule applies to the commands
// before which the condition holds.
func couple[C, S, R any](
	exercise *gen.Exercise, machine reference.Machine[C, S, R], wrong []definition[R], conditions []condition[C, S],
) (all []Fault) {
	for _, d := range wrong {
		wrongRules := machine.Right()
		d.apply(&wrongRules)
		for _, when := range conditions {
			faulty := machine
			faulty.Step = func(c *C, s *S, rules *R, command *reference.Command, reply *reference.Reply) {
				if when.holds(c, s) {
					rules = &wrongRules
				}
				machine.Step(c, s, rules, command, reply)
			}
			model := reference.NewModel(exercise.Grammar, exercise.NewValidator, faulty, nil)
			all = append(all, Fault{Name: d.name + " while " + when.name, rule: d.rule, model: model})
		}
	}
	return all
}

// forcedDecisions returns two wrong rules for each rule that answers yes or no, one for each constant answer.
func forcedDecisions[Rules any]() (all []definition[Rules]) {
	for _, field := range decisionsIn(reflect.TypeFor[Rules]()) {
		for _, answer := range []bool{true, false} {
			constant := reflect.MakeFunc(field.Type, func([]reflect.Value) []reflect.Value {
				return []reflect.Value{reflect.ValueOf(answer)}
			})
			apply := func(rules *Rules) { reflect.ValueOf(rules).Elem().FieldByIndex(field.Index).Set(constant) }
			name := fmt.Sprintf("%s is %t", field.Name, answer)
			all = append(all, definition[Rules]{name: name, rule: field.Name, apply: apply})
		}
	}
	return all
}

// decisionsIn returns the functions with a single boolean result among the fields of a struct, and of its structs.
func decisionsIn(rules reflect.Type) (found []reflect.StructField) {
	for field := range rules.Fields() {
		switch of := field.Type; {
		case of.Kind() == reflect.Func && of.NumOut() == 1 && of.Out(0).Kind() == reflect.Bool:
			found = append(found, field)
		case of.Kind() == reflect.Struct:
			for _, inner := range decisionsIn(of) {
				inner.Index = append([]int{field.Index[0]}, inner.Index...)
				found = append(found, inner)
			}
		}
	}
	return found
}
