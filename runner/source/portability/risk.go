package portability

// Risk is a reason for which the course "Build Kafka" may reject a program. docs/students/course.md lists the ids.
type Risk struct {
	ID   string `json:"id"`
	Text string `json:"text"` // one short sentence
}
