// Package locate finds the source lines at which a program is wrong: where it crashes or loops,
// what its compiler warns of, the line whose change removes the report's first finding and, for
// Python, the first variable that differs from the reference's state.
//
// One loop, in search.go, looks for that change, and assess.go says when it counts. There are two
// sources of edits: the Python driver (python_source.go), and patterns in the text of the other
// languages (text.go).
//
// All that a program prints is untrusted. A location always names an existing line of a
// regular file in the program's folder.
package locate
