// Package locate finds the source lines at which a program is wrong: where it crashes or loops,
// what its compiler warns of, where it misspells a word of its output, and the line whose change
// removes the report's first finding.
//
// To find the line to change, the package tries small edits of the program and runs each edited copy. search.go has that
// search, and assess.go rates what an edit achieves. An edit is said to "count" if it achieves enough to be reported; see
// [Goal]. The edits come from one of two sources: a Python script, called the driver, for Python programs (python_source.go),
// and package sourceedit for all other languages (text.go).
//
// All that a program prints is untrusted. A location always names an existing line of a
// regular file in the program's folder.
package locate
