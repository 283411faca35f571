package result

import "slices"

// Claim attributes wrong answers to a mistake in the catalogue.
type Claim struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	// Certain reports that the named mistakes reproduce the program's output on every case and experiment,
	// and that Rivalled is false. See also [Claim.IsLikely].
	Certain bool `json:"certain"`
	// Proven reports that a direct test or a trace shows the mistake, whatever else is wrong.
	Proven bool `json:"proven,omitempty"`
	// ByEffect reports that the program makes the mistake in a form that the catalogue cannot simulate. Explains, Of
	// and Costs are then unknown, and 0.
	ByEffect bool `json:"by_effect,omitempty"`
	// Classic marks the four classic mistakes, which have a common name.
	Classic bool `json:"classic,omitempty"`
	// Rivalled reports that the named mistakes reproduce the output exactly, but so does another set of
	// mistakes in Result.PrintsTheSame that is no larger and does not include this one. Only reading the
	// program's source can decide between the two sets.
	Rivalled bool `json:"rivalled,omitempty"`
	// Shown reports that on some trace the program's reply is wrong in just the way that this mistake
	// alone makes it wrong. Counterexample is then that trace. See [Claim.IsShown].
	Shown          *bool           `json:"shown,omitempty"`
	Counterexample *Counterexample `json:"counterexample,omitempty"`
	// Explains counts the failed cases that trigger the mistake. The field Of counts all failed cases.
	Explains int `json:"explains"`
	Of       int `json:"of"`
	// Costs is the sum of the points of the failed cases that trigger the mistake.
	Costs Points `json:"costs"`
	// Stage is the stage whose rule the mistake breaks. Fields names the fields of the reply that are wrong on the mistake's
	// shortest trace, separated by commas.
	Stage  string `json:"stage,omitempty"`
	Fields string `json:"fields,omitempty"`
	// FailsFrom is the stage of the first failed visible case that triggers the mistake, or "" if that is not known.
	FailsFrom string `json:"fails_from,omitempty"`
	// FollowsISR reports that the mistake is one of the HW or of WRITES, and that its example has a wrong ISR too. The
	// program may then compute that field correctly from that ISR.
	FollowsISR bool `json:"follows_isr,omitempty"`
	// Variant is the variant of the mistake, counting from 0.
	Variant int `json:"way,omitempty"`
	// NotBegun is set if the mistake is a missing rule. It is the stage that introduces the rule.
	NotBegun string `json:"not_begun,omitempty"`

	Does       string `json:"does,omitempty"`        // what a program with the mistake does
	LessonSays string `json:"lesson_says,omitempty"` // the correct rule
	Hint       string `json:"hint,omitempty"`
}

// Exact reports whether the named mistakes together reproduce the program's output exactly.
func (c Claim) Exact() bool { return c.Certain || c.Rivalled }

// IsLikely reports whether experiments support the claim without proving it.
func (c Claim) IsLikely() bool { return !c.Certain && !c.Proven }

// SimulatedMistakes returns the mistakes that are not [Claim.ByEffect].
func (d Diagnosis) SimulatedMistakes() []Claim {
	return slices.DeleteFunc(slices.Clone(d.Mistakes), func(c Claim) bool { return c.ByEffect })
}

// Explained counts the cases whose whole output the named mistakes reproduce.
type Explained struct {
	Cases int `json:"cases"`
	Of    int `json:"of"` // the number of all cases that were run
}
