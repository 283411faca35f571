package mistakes

// This file keeps the names of earlier releases compiling.

// Deprecated: Use AllVariants.
func (m Mistake) Ways() []Mistake { return m.AllVariants() }
