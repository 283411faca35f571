package tracktest

// This file keeps the names of earlier releases compiling.

// Deprecated: Use Variant.
type Way = Variant
