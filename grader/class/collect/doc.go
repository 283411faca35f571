// Package collect reads what a batch is given: the submissions in a folder or a platform's download, and the roster.
// Begin with [Find] and [Submission].
package collect
