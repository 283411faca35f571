package result

// EditedCases is the outcome of the edited cases. Each is a visible case that the program passes, with one command left out and
// another repeated. They give no points. A program that computes its replies passes nearly all of them, and one that has
// memorized the replies fails them.
type EditedCases struct {
	Run    int `json:"run"`
	Failed int `json:"failed"`
}

// A program runs at most MaxEditedCases edited cases. Fewer than MinEditedCases could fail by chance, and so say nothing.
const (
	MinEditedCases = 8
	MaxEditedCases = 20
)

// FailsMost reports whether the program fails so many edited cases that the instructor should read it. The receiver may be nil.
func (e *EditedCases) FailsMost() bool {
	return e != nil && e.Run >= MinEditedCases && 2*e.Failed > e.Run
}
