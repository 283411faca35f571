// Package grader runs a program on the cases of a suite, compares its output with the reference's,
// names the mistakes behind wrong answers, and adds up the points. It is the only package that knows
// both programs and rules. Start at [Suite.Grade].
//
// The package makes every decision and prints nothing. Its own failures are returned as errors or as
// the verdict judge_error, and never count against the student.
//
// Invariants:
//   - A verdict depends only on how a run ended and on comparing output lines, never on what
//     a program claims about itself.
//   - Points are exact: the cases sum to their stage, and the stages to the total.
//   - A mistake is reported as "certain" only if the diagnosis reproduces every output line of every case.
package grader
