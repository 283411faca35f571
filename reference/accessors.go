package reference

// The names of released fields cannot change. These methods give them under the terms of docs/development/thresholds.md.

// Variants returns the number of variants of an entry, including its main form.
func (m *Model) Variants(entry int) int { return m.Ways[entry] }

// NewSimulator returns a simulator of the program that has the given mutations.
func (m *Model) NewSimulator(mutations ...Mutation) Simulator { return m.NewPlayer(mutations...) }

// IsDecoy reports whether the entry is a wrong rule that exists only to prevent false diagnoses.
func (m Metadata) IsDecoy() bool { return m.Unlisted }

// IsEdit reports whether the entry is a decoy that a report can describe.
func (m Metadata) IsEdit() bool { return m.Describe != nil }

// IsRewrite reports whether the entry is another correct way to write a rule.
func (m Metadata) IsRewrite() bool { return m.Spelling }

// Prior returns how common the mistake is, relative to the other entries.
func (m Metadata) Prior() int { return m.Often }

// Min returns the smallest valid value.
func (a *Arg) Min() int64 { return a.Least }
