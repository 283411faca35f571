package cases

import (
	"math"
	"slices"

	"isrgrade/reference"
)

// OpenPoints describes the behaviour that a dialect leaves unspecified. Correct programs may differ on these open
// points, so only traces for which all of them print the same are fair to grade with. A nil *OpenPoints leaves nothing
// unspecified.
type OpenPoints struct {
	// Choices are alternative rules that are also correct.
	Choices []reference.Mutation
	// MaxNumber bounds every number in a trace and its replies; 0 sets no bound.
	MaxNumber int64
	// Ascending means that a program may sort lists of brokers, so a fair trace must list the
	// brokers in ascending order in its header.
	Ascending bool
	// StartAtZero means that a program may start its clock at the first command, so a fair trace
	// must begin at time 0.
	StartAtZero bool
	// MinDefaults holds, by index in Config.Numbers, the smallest value that a program
	// may assume when that header line is absent.
	MinDefaults map[int]int64
	// Omit names the header lines that some cases leave out, to test that programs apply the
	// defaults.
	Omit []string
	// Skip names built-in cases to drop, because they test behaviour that the dialect leaves unspecified.
	Skip []string
}

// Adapt returns a version of the trace that avoids what the dialect leaves unspecified about numbers, defaults, the order of
// brokers and the first time. It returns the trace itself if no change is needed, and nil if the trace cannot be adapted. The
// replies to the result may still depend on a rule in o.Choices; [OpenPoints.Fair] checks that too.
func (o *OpenPoints) Adapt(trace *Trace) *Trace {
	if o == nil {
		return trace
	}
	if o.tooLarge(trace) || o.DependsOnDefault(trace) {
		return nil
	}
	if o.Ascending && !slices.IsSorted(trace.Config.Brokers) {
		trace = withSortedBrokers(trace)
	}
	if o.StartAtZero && len(trace.Steps) > 0 && trace.Steps[0].Command.Time > 0 {
		trace = startedAtZero(trace)
	}
	return trace
}

// Fair reports whether the trace is fair to grade with: its replies depend on no behaviour that the dialect leaves
// unspecified.
func (o *OpenPoints) Fair(trace *Trace) bool {
	if o == nil {
		return true
	}
	return o.Adapt(trace) == trace && !slices.ContainsFunc(o.Choices, func(choice reference.Mutation) bool {
		return !sameReplies(trace.Expected(), trace.RepliesOf(trace.Model.NewSimulator(choice)))
	})
}

// DependsOnDefault reports whether the replies depend on the value that a program assumes
// for an absent header line.
func (o *OpenPoints) DependsOnDefault(trace *Trace) bool {
	return slices.ContainsFunc(o.OtherDefaults(trace.Model, &trace.Config), func(config reference.Config) bool {
		other := *trace
		other.Config = config
		return !sameReplies(trace.Expected(), other.Expected())
	})
}

// OtherDefaults returns headers that show how a program might fill in missing header lines. For
// each missing line whose default value is unspecified, it returns two copies of config: one with
// the smallest value that a program may assume, and one with the largest.
func (o *OpenPoints) OtherDefaults(model *reference.Model, config *reference.Config) []reference.Config {
	if o == nil {
		return nil
	}
	var others []reference.Config
	for i, line := range model.Grammar.Header {
		minValue, unspecified := o.MinDefaults[i]
		if !unspecified || !slices.Contains(config.Absent, line.Name) {
			continue
		}
		for _, value := range []int64{minValue, math.MaxInt64} {
			other := *config
			other.Numbers = slices.Clone(config.Numbers)
			other.Numbers[i] = value
			others = append(others, other)
		}
	}
	return others
}

// OmitDefaults makes two of every three cases leave out the header lines named in o.Omit, where
// those lines have their default value. Every third case keeps them, so that the results show
// whether a program fails only when a line is missing.
func (o *OpenPoints) OmitDefaults(suite []Case) {
	if o == nil {
		return
	}
	for i := range suite {
		if keepsLines := i%3 == 2; !keepsLines {
			suite[i].Trace.Config.Absent = o.Omit
		}
	}
}

func sameReplies(a, b [][]string) bool { return slices.EqualFunc(a, b, slices.Equal) }

// tooLarge reports whether a number in the trace or in its final state exceeds o.MaxNumber.
func (o *OpenPoints) tooLarge(trace *Trace) bool {
	if o.MaxNumber == 0 {
		return false
	}
	simulator := trace.Model.NewSimulator()
	for i := range trace.Play(simulator) {
		if command := &trace.Steps[i].Command; max(command.Time, slices.Max(command.Args[:])) > o.MaxNumber {
			return true
		}
	}
	// Row appends the numbers of the final state, such as the log's length.
	numbers, _ := simulator.Row(slices.Concat(trace.Config.Numbers, trace.Config.Brokers))
	return slices.Max(numbers) > o.MaxNumber
}

// withSortedBrokers returns a copy of the trace whose header lists the broker ids in ascending order. Commands refer to
// brokers by position, so this renames the brokers. The steps' comments are dropped, because they may mention the old ids.
func withSortedBrokers(trace *Trace) *Trace {
	config := trace.Config
	config.Brokers = slices.Sorted(slices.Values(config.Brokers))
	sorted := NewTrace(trace.Model, config, trace.Commands())
	sorted.Intro = trace.Intro
	return sorted
}

// startedAtZero returns a copy of the trace with an additional first command at t=0. It uses a command that prints a reply
// and takes no arguments.
func startedAtZero(trace *Trace) *Trace {
	verb := slices.IndexFunc(trace.Model.Grammar.Verbs, func(v reference.Verb) bool { return v.Speaks && len(v.Args) == 0 })
	started := *trace
	started.Steps = slices.Concat([]Step{{Command: reference.Command{Verb: verb}}}, trace.Steps)
	return &started
}

// withReplacements appends the cases of t.FairFiles to all, if the dialect accepts alternative rules (t.Open.Choices). These
// cases take the place of the built-in ones that a program with such a rule would fail.
func (t *Track) withReplacements(all []Case) ([]Case, error) {
	if t.FairFiles == nil || len(t.Open.Choices) == 0 {
		return all, nil
	}
	replacements, err := t.load(t.FairFiles, "cases/"+t.ID+"/dialects/fair")
	return append(all, replacements...), err
}

// fairCases returns the built-in cases for a dialect that leaves some behaviour unspecified (t.Open). It adds the
// replacement cases, and adapts each trace with [OpenPoints.Adapt]. It drops the cases that still depend on unspecified
// behaviour, and those that t.Open.Skip names.
func (t *Track) fairCases(all []Case) ([]Case, error) {
	all, err := t.withReplacements(all)
	if err != nil {
		return nil, err
	}
	var fair []Case
	for _, c := range all {
		trace := t.Open.Adapt(c.Trace)
		if trace == nil || !t.Open.Fair(trace) || slices.Contains(t.Open.Skip, c.Name) {
			continue
		}
		c.Trace = trace.WithReplies()
		c.Trace.translateComments()
		fair = append(fair, c)
	}
	t.Open.OmitDefaults(fair)
	return fair, nil
}

// translateComments rewrites the trace's comments in the dialect's words.
func (t *Trace) translateComments() {
	translated := func(comments []string) []string {
		comments = slices.Clone(comments)
		for i := range comments {
			comments[i] = t.Model.Dialect.Prose(comments[i])
		}
		return comments
	}
	t.Intro, t.Trailing = translated(t.Intro), translated(t.Trailing)
	for i := range t.Steps {
		t.Steps[i].Comments = translated(t.Steps[i].Comments)
	}
}
