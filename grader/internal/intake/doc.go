// Package intake decides what is graded, in three steps.
//
//  1. Find reads a platform's download. A layout only decides whose a file is, which upload and
//     attempt it belongs to, and whether the student or the teacher put it there.
//  2. Stage copies the latest attempt that contains a program, opens its archives, leaves out what
//     tools made, and lists every program.
//  3. Staged.Choose has the caller run those programs, and picks the best.
//
// What remains uncertain is returned as a grader.Doubt, and the instructor can overrule the choice.
// The package starts no process and knows nothing of journals.
package intake
