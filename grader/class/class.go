// Package class grades many submissions. It finds them in a learning platform's download, grades each
// with package submission, records the results in a journal (an append-only file), and writes a
// gradebook and a page for each student. Several machines can share a class: each grades a fixed part
// of it (a [Shard]), and [Merge] joins their journals. It also joins copies of an output folder.
//
// Invariants:
//   - Every submission gets a verdict. A problem with one, such as an unsafe archive, never
//     stops another.
//   - A submission counts as graded only once its journal line is on disk. Killing the
//     process neither loses nor duplicates such a line.
//   - A result is reused only if the submitted files, the cases, the options, this executable and
//     the machine's compilers and interpreters are all unchanged.
//   - Results do not depend on the number of workers, on the order in which they finish, or
//     on how often the run was interrupted.
//   - Memory use is under two kilobytes per submission; results stay on disk.
package class
