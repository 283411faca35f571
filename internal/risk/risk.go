// Package risk defines [Risk], a reason for which the course "Build Kafka" may reject a program. The type has its own
// package so that runner/toolchain, which finds the risks, and grader/result, which stores them, can share it.
package risk

// Risk is a reason for which the course "Build Kafka" may reject a program. docs/course.md lists the ids.
type Risk struct {
	ID   string `json:"id"`
	Text string `json:"text"` // one short sentence
}
