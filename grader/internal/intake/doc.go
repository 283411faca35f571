// Package intake decides what is graded, in three steps.
//
//  1. Find reads a learning platform's download. From the way the platform names and arranges
//     files (its layout), Find decides only which student a file belongs to, which upload and
//     attempt it is part of, and whether the student or the teacher put it there.
//  2. Stage copies the latest attempt that contains a program, opens its archives, leaves out what
//     editors and build tools generated, and lists every program.
//  3. Staged.Choose has the caller run those programs, and picks the best.
//
// Any uncertainty about the choice is returned as a result.Doubt, a note for the instructor, who can
// overrule the choice. The package starts no processes and stores no results.
package intake
