package diagnosis

import (
	"fmt"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/tolerant"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// withUnchangedNote adds why the last command before a wrong field of the state leaves that field as it is. A reduced
// example ends as soon as its fault shows, so that command is most often the one that the program gets wrong.
func withUnchangedNote(notes []result.Note, trace *cases.Trace, d result.Difference) []result.Note {
	model, commands := trace.Model, trace.Commands()[:d.Step]
	isQuery := func(c reference.Command) bool {
		return model.Grammar.Verbs[c.Verb].Name == tolerant.StateCommand(&model.Grammar)
	}
	if model.Unchanged == nil || d.Field == "" || d.Step == 0 || !isQuery(commands[d.Step-1]) {
		return notes
	}
	last := d.Step - 1
	for last > 0 && isQuery(commands[last]) {
		last--
	}
	wrong := wrongValueOf(model, d)
	right, _ := model.ReadReply(d.Expected[0])
	if !printsBefore(trace, last, d.Step-1, right, d.Field) {
		return notes
	}
	situation, subject := situationOf(trace, last, wrong, d.Field)
	why := model.WhyUnchanged(situation)
	if why == "" {
		return notes
	}
	text := fmt.Sprintf("%s stays %s: %s", subject, trial.Shortened(trial.FieldValues(right)[d.Field]), why)
	at := slices.IndexFunc(notes, func(note result.Note) bool { return note.Step > last+1 })
	if at < 0 {
		at = len(notes)
	}
	added := []result.Note{{Step: last + 1, Text: text, IsReason: true}}
	// The rule has no numbers, so add what the command does to its broker, unless another note is about that command.
	all := notesUpTo(trace, last+1)
	hasNote := at > 0 && notes[at-1].Step == last+1
	if n := len(all) - 1; !hasNote && n >= 0 && all[n].step == last+1 && all[n].Broker != "" {
		added = slices.Insert(added, 0, result.Note{Step: last + 1, Text: all[n].String(), IsReason: true})
	}
	return slices.Insert(notes, at, added...)
}

// printsBefore reports whether a field already has its value in a right reply before the command with the index last.
// The argument query is the index of the command that prints that reply.
func printsBefore(trace *cases.Trace, last, query int, right, field string) bool {
	commands := trace.Commands()
	earlier := cases.NewTrace(trace.Model, trace.Config, append(commands[:last:last], commands[query])).Expected()[last]
	lines := trace.Expected()[query]
	for i, line := range lines[:min(len(lines), len(earlier))] {
		if reply, _ := trace.Model.ReadReply(line); reply == right {
			before, _ := trace.Model.ReadReply(earlier[i])
			return trial.FieldValues(before)[field] == trial.FieldValues(right)[field]
		}
	}
	return false
}

// situationOf describes the command with the index last for [reference.Model.WhyUnchanged], and names the wrong field.
func situationOf(trace *cases.Trace, last int, wrong wrongValue, field string) (_ reference.Unchanged, subject string) {
	commands := trace.Commands()
	verb := trace.Model.Grammar.Verbs[commands[last].Verb]
	situation := reference.Unchanged{Field: field, Verbs: verb.Name}
	broker := slices.IndexFunc(trace.Config.Brokers, func(id int64) bool { return fmt.Sprint(id) == wrong.owner })
	if broker < 0 {
		return situation, field
	}
	simulator := trace.Model.NewSimulator()
	simulator.Begin(&trace.Config)
	for i := range commands[:last+1] {
		simulator.Step(&commands[i], new(reference.Reply))
	}
	situation.Leads = simulator.View().Brokers[broker].Leads
	namesBroker := len(verb.Args) > 0 && verb.Args[0].Kind == reference.Broker
	situation.IsOwn = namesBroker && commands[last].Args[0] == int64(broker)
	return situation, fmt.Sprintf("broker %s's %s", wrong.owner, field)
}
