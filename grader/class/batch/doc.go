// Package batch grades many submissions into an output folder, as "isrgrade batch" does.
//
// Read run.go first: [Run] takes a [Plan], grades each submission with package submission, records the result in a
// journal (an append-only file), and writes the reports.
//
// Invariants:
//   - Every submission gets a verdict. A problem with one, such as an unsafe archive, never
//     stops another.
//   - A submission counts as graded only once its journal line is on disk. Killing the
//     process neither loses nor duplicates such a line.
//   - A result of this executable is reused only if the submitted files, the cases, the options and the machine's
//     compilers and interpreters are all unchanged. New weights rescore it without a run.
//   - A result of another executable is kept until its files change or [Plan.Regrade] is set, so that an upgrade
//     changes no grade. A judge_error is never kept.
//   - Results do not depend on the number of workers, on the order in which they finish, or
//     on how often the run was interrupted.
//   - A run keeps the results on disk, and only a small record of each submission in memory.
package batch
