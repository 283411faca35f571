// Package session has what the commands on an output folder share. A [Session] holds the folder's students, results
// and decisions, and writes the reports from them. [Edit] changes the decisions of a folder, and an [Update] adds
// results to it.
package session
