package gen

import (
	"slices"

	"isrgrade/reference"
)

// Draft is a trace under construction.
type Draft struct {
	Chance
	Config   reference.Config
	Limit    int // commands
	model    *reference.Model
	taught   taught
	ending   bool // only the last command is missing
	commands []reference.Command

	validator reference.Ledger
	right     reference.Player
	// untaught are programs that lack a rule of a later stage, or make another permitted
	// choice. The trace must not distinguish them from the correct one.
	untaught []reference.Player
	reply    reference.Reply
}

// Begin sets the header and the maximum number of commands. It must be called before
// commands are added.
func (d *Draft) Begin(config reference.Config, limit int) {
	d.Config, d.Limit = config, limit
	d.commands = make([]reference.Command, 0, limit)
	d.validator = d.model.NewLedger()
	_ = d.validator.Begin(&d.Config) // tracks write valid headers
	alike := slices.Concat(d.taught.without, d.taught.choices)
	if len(alike) == 0 {
		return
	}
	d.right = d.model.NewPlayer()
	d.right.Begin(&d.Config)
	for _, made := range alike {
		player := d.model.NewPlayer(made)
		player.Begin(&d.Config)
		d.untaught = append(d.untaught, player)
	}
}

// Narrow reports whether some rules are not yet taught at the trace's stage.
func (d *Draft) Narrow() bool { return len(d.taught.without) > 0 }

// Teaches reports whether the trace's stage has the command.
func (d *Draft) Teaches(verb int) bool { return !slices.Contains(d.taught.noVerbs, verb) }

// Full reports whether no more commands fit. One place is reserved until Finish is
// called.
func (d *Draft) Full() bool {
	if d.ending {
		return len(d.commands) >= d.Limit
	}
	return len(d.commands) >= d.Limit-1
}

// Count returns the number of commands so far.
func (d *Draft) Count() int { return len(d.commands) }

// Finish releases the place that is reserved for the last command.
func (d *Draft) Finish() { d.ending = true }

// Add appends a command and reports whether it did. It rejects a command that is invalid,
// is not taught yet, does not fit, or would expose a missing rule of a later stage.
func (d *Draft) Add(command reference.Command) bool {
	if d.Full() || !d.Teaches(command.Verb) || d.validator.Check(&command) != nil || d.showsUntaught(&command) {
		return false
	}
	d.commands = append(d.commands, command)
	d.validator.Take(&command)
	for _, player := range d.untaught {
		player.Step(&command, &d.reply)
	}
	if d.right != nil {
		d.right.Step(&command, &d.reply)
	}
	return true
}

func (d *Draft) showsUntaught(command *reference.Command) bool {
	if len(d.untaught) == 0 || !d.model.Grammar.Verbs[command.Verb].Speaks {
		return false
	}
	want := replyOf(d.right, command)
	return slices.ContainsFunc(d.untaught, func(player reference.Player) bool {
		got := replyOf(player, command)
		return !want.Equal(&got)
	})
}

// replyOf returns what the program would print, without changing its state.
func replyOf(player reference.Player, command *reference.Command) reference.Reply {
	var reply reference.Reply
	player.Clone().Step(command, &reply)
	return reply
}
