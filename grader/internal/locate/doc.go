// Package locate finds the source lines at which a program is wrong: where it crashes or loops,
// what its compiler warns of and, for Python, the first variable that differs from the
// reference's state and the line whose change makes every case pass.
//
// All that a program prints is untrusted. A location always names an existing line of a
// regular file in the program's folder.
package locate
