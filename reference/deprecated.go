package reference

// This file keeps the names of earlier releases compiling.

// Deprecated: Use Mutation.
type Made = Mutation

// Deprecated: Use Validator.
type Ledger = Validator

// Deprecated: Use Simulator.
type Player = Simulator

// Deprecated: Use NewSimulator.
func NewPlayer[C, S, R any](machine *Machine[C, S, R], rules R) Simulator {
	return NewSimulator(machine, rules)
}

// Deprecated: Use MaxArgs.
const MostArgs = MaxArgs

// Deprecated: Use MaxPacked.
const MostPacked = MaxPacked

// Deprecated: Use UnknownVariantError.
type UnknownWayError = UnknownVariantError

// Deprecated: Use ParseMutations.
func (m *Model) MadeOf(ids ...string) ([]Mutation, error) { return m.ParseMutations(ids...) }

// Deprecated: Use Metadata.
func (m *Model) Words(entry int) *Metadata { return m.Metadata(entry) }

// Deprecated: Use Metadata.
type Words = Metadata

// Deprecated: Use DescribeVariant.
func (w *Metadata) DoneIn(variant int) string { return w.DescribeVariant(variant) }

// Deprecated: Use InDialect.
func (m *Model) Written(handout string) string { return m.InDialect(handout) }
