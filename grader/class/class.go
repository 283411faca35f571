// Package class grades many submissions into an output folder, and keeps that folder up to date during a term.
//
// Read run.go first: [Run] takes a [Plan], and continues with runBatch in batch.go. It grades each submission with package
// submission, records the result in a journal (an append-only file), and writes the reports. The other entry points are:
//   - [Find], which lists the submissions in a folder or a learning platform's download;
//   - [RecordDecision], which records an instructor's decision;
//   - [ReadGrades], which returns the final scores, and what the folder knows of the platform's grade sheets;
//   - [Merge], which joins copies of an output folder, or the parts of a class that several machines graded
//     (see [manifest.Shard]).
//
// Invariants:
//   - Every submission gets a verdict. A problem with one, such as an unsafe archive, never
//     stops another.
//   - A submission counts as graded only once its journal line is on disk. Killing the
//     process neither loses nor duplicates such a line.
//   - A result of this executable is reused only if the submitted files, the cases, the options and the machine's
//     compilers and interpreters are all unchanged. New weights rescore it without a run.
//   - A result of another executable is kept until its files change or [Plan.Regrade] is set, so that an upgrade changes no
//     grade. A judge_error is never kept.
//   - Results do not depend on the number of workers, on the order in which they finish, or
//     on how often the run was interrupted.
//   - A run keeps the results on disk, and only a small record of each submission in memory.
package class
