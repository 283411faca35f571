// Package decision holds what an instructor has decided about students, and computes the scores and the entries to check
// that follow from it. It reads and prints nothing.
//
// A decision is a command ("isrgrade decide") or an override in the configuration file. Each is appended to a log as a
// [Record], together with the [Facts] that the instructor could see: the student's files, measured score, lateness and
// open entries. [Fold] replays the log to get the present decisions. [Decision.Evaluate] then applies two rules:
//
//   - A decision always applies to the score.
//   - It settles the entries that it was made for. If the facts change, it is listed itself.
//
// For example, Ada's program earns 80 points and is late, so the list has the entry "late".
//
//	step                      the log gets                   final score  the list has
//	decide ada --deduct 10    a command about {80, late}     70           nothing
//	Ada hands in again        nothing                        90           "10 points deducted; the program now earns 100"
//	decide ada --accept       a command about {100, late}    90           nothing
//	decide ada --undo         an undo                        100          "late"
//
// Records are never changed or removed, so two copies of an output folder can be compared. [Store.MergeCommands] does that
// for each student as git does for a branch: if only the other log has new records, its decision is taken, and if both
// have, the merged folder keeps its own and lists a [Conflict].
package decision
