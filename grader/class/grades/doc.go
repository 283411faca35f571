// Package grades connects an output folder to the routes to a platform, for "isrgrade grades". [Read] returns the
// final scores, and the Remember methods store what a route has seen there.
package grades
