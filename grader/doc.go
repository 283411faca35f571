// Package grader holds a suite of cases, and runs, confirms and scores a built program on it. Package result defines the data
// that grading returns, and package internal/diagnosis finds out why a program is wrong.
//
// The steps are the methods of [Grading]. The commands reach them through package submission, which first chooses and
// builds the program.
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
