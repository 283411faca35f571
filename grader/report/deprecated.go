package report

// This file keeps the names of earlier releases compiling.

// Deprecated: Use Advice.
const OverrideAdvice = `To decide an entry, edit its line, add it under "overrides:" in a new or existing grading.yaml, and run batch again with --config.`

// Deprecated: Use Advice.
const DecisionAdvice = OverrideAdvice + ` To set a score, write {points: N}.`
