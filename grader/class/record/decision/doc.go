// Package decision holds what an instructor has decided about students. From these decisions and the late rule,
// [Adjustment.Apply] computes the final scores. They also say which entries remain on the list "Needs your attention"
// (see package attention). The package does no I/O.
//
// A decision is made with a command, "isrgrade decide". What it sets is an [Adjustment]. That is appended to a log as
// a [Record], together with the [Facts] that the instructor could see: the student's files, the measured score (what
// the program earned), lateness, and the student's entries on the list. [Fold] replays the log. The sum of a student's
// commands makes a [Decision], for which there are three rules:
//
//   - A decision always applies to the score.
//   - A decision "settles" the entries that the student had when it was made, which removes them from the list. They
//     return if the facts change; see [Decision.Evaluate].
//   - A part of a decision that was made for other facts holds the score; see [Decision.Stale].
//
// For example, Ada's program earns 80 points and is late, so the list has the entry "late".
//
//	step                      the log gets                   final score  the list has
//	decide ada --deduct 10    a command about {80, late}     70           nothing
//	Ada hands in again        nothing                        90, held     "10 points deducted; the files have changed"
//	decide ada --accept       a command about {100, late}    90           nothing
//	decide ada --undo         an undo                        100          "late"
//
// Records are never changed or removed, so the logs of two copies of an output folder can be compared. [Store.MergeCommands]
// does that for each student, as git does for a branch. If only the other folder's log has new records, the other folder's
// decision is taken. If both logs have new records, the folder that is merged into keeps its own decision and lists a
// [Conflict].
package decision
