package portability

// Risk is a reason for which the course "Build Kafka" may reject a program. docs/students/course.md lists the ids.
type Risk struct {
	ID   string
	Text string // one short sentence
}
