package display

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/ranking"
	"isrgrade/cases/tracks"
	"isrgrade/grader/mistakesearch"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

const minIDWidth = 32

// Mistakes lists the mistakes of a track by topic.
func Mistakes(out io.Writer, track *cases.Track) {
	topic, idWidth := "", minIDWidth
	ranked := ranking.Of(track)
	main := ranked[:min(len(ranked), ranking.Main)]
	for _, mistake := range track.Names() {
		idWidth = max(idWidth, len(mistake.ID))
	}
	for _, mistake := range track.Names() {
		if mistake.Topic != topic {
			topic = mistake.Topic
			fmt.Fprintln(out, bold(topic))
		}
		mark := " "
		if slices.ContainsFunc(main, func(m reference.Metadata) bool { return m.ID == mistake.ID }) {
			mark = "*"
		}
		fmt.Fprint(out, textfmt.Hanging(fmt.Sprintf("%s %-*s ", mark, idWidth, mistake.ID), mistake.Title))
	}
	writeCommonNames(out, track)
	fmt.Fprint(out, "\n* a main mistake. ")
	var flags []string
	if !track.Usual {
		flags = []string{"--track", track.ID}
	}
	fmt.Fprintf(out, "`%s` explains one.\n", suggest.Example("mistakes %s ID", flags))
}

// writeCommonNames leads from what people call the classic mistakes to their ids.
func writeCommonNames(out io.Writer, track *cases.Track) {
	var names []string
	for _, mistake := range track.Classic() {
		names = append(names, fmt.Sprintf("  %s is %s\n", mistake.CommonName, mistake.ID))
	}
	if names != nil {
		fmt.Fprintf(out, "\n%s\n%s", bold("The classic mistakes"), strings.Join(names, ""))
	}
}

func describeMistake(out io.Writer, mistake reference.Metadata, variant int) {
	fmt.Fprintf(out, "%s\n%s", bold(mistake.ID), textfmt.Wrapped(mistake.Title, ""))
	fmt.Fprint(out, textfmt.Wrapped(fmt.Sprintf("%s, stage %s%s", mistake.Topic, mistake.Stage, seenIn(mistake.Seen)), ""))
	for _, part := range []struct{ title, text string }{
		{"What the program does", mistake.DescribeVariant(variant)},
		{"Why it is tempting", mistake.Tempting},
		{"What is right", mistake.LessonSays},
		{"How it shows", mistake.Shows},
		{"Hint", mistake.Hint},
	} {
		fmt.Fprintf(out, "\n%s\n%s", part.title, textfmt.Wrapped(part.text, "  "))
	}
}

func seenIn(where string) string {
	if where == "" {
		return ""
	}
	return "; seen in " + where
}

// writeExample explains a trace that exposes the mutation, and shows the wrong reply to its last command.
func writeExample(ctx context.Context, out Output, track *gen.Exercise, mutation reference.Mutation) error {
	example, err := mistakesearch.NewEngine(track).Example(ctx, mutation)
	if err != nil {
		return err
	}
	trace := example.Trace
	if trace == nil {
		fmt.Fprintf(out, "\nThe search found no trace that shows it.\n")
		return nil
	}
	trace = mistakesearch.WithDistinctNumbers(track, mutation, trace)
	title := "A shortest trace that shows it (%s; no shorter one was found)"
	if !example.Shortest {
		title = "A small trace that shows it (%s)"
	}
	fmt.Fprintf(out, "\n"+title+"\n", textfmt.Plural(len(trace.Steps), "command", "commands"))
	Trace(out, trace)
	replies := trace.RepliesOf(track.NewSimulator(mutation))
	for _, line := range replies[len(replies)-1] {
		fmt.Fprintf(out, "  < %s   this program prints\n", line)
	}
	return nil
}

// MistakeByID describes a mistake and explains a short trace that exposes it, or says that the dialect allows it.
func MistakeByID(ctx context.Context, out Output, track *gen.Exercise, id string) error {
	id = strings.TrimSuffix(id, "?") // results.csv marks a likely mistake in this way
	if rule, found := FindRule(track, id); found {
		return Rule(out, track, rule)
	}
	mutations, err := track.ParseMutations(id)
	// A dialect (a variant of the exercise) may omit a mistake that the handout's catalogue has.
	if handout, _ := tracks.Find(track.ID); err != nil && handout.Find(id) >= 0 {
		_, err = fmt.Fprint(out, textfmt.Wrapped(fmt.Sprintf("%s is not a mistake in the dialect %s: that version of the exercise allows it.", id, track.DialectName()), ""))
		return err
	}
	if err != nil {
		return err
	}
	describeMistake(out, *track.Metadata(mutations[0].Entry), mutations[0].Variant)
	return writeExample(ctx, out, track, mutations[0])
}
