package result

import (
	"cmp"
	"fmt"
)

// Residual describes the failures that no named mistake explains; a result holds it in the field Remaining. It
// is derived from the first output line of each case that those mistakes do not reproduce.
type Residual struct {
	Cases int `json:"cases"` // the number of cases that have such a line
	// Field is the output field that is wrong most often, and Times is the number of cases in which it is
	// wrong.
	Field string `json:"field"`
	Times int    `json:"times"`
	// Direction is "too high", "too low", "too many" or "too few", if every line with a wrong Field agrees.
	Direction string `json:"direction,omitempty"`
	// Always names another field, if the first wrong value of Field equals that field's in every case. Reports
	// show neither Always nor After, because both often hold by chance.
	Always string `json:"always,omitempty"`
	// After is the kind of command before the first wrong line, if it is the same in every case. It is "nothing"
	// if that line answers the first command.
	After string `json:"after,omitempty"`
	// Example names a case whose first wrong line no named mistake explains, or is "".
	Example string `json:"example,omitempty"`
	// Counterexample is the smallest failing trace found that triggers no named mistake. If no mistake
	// is named, it is nil and Result.Counterexample serves instead.
	Counterexample *Counterexample `json:"counterexample,omitempty"`
}

// Words describes the residual in a sentence, without its period.
func (r *Residual) Words() string {
	where := fmt.Sprintf("%d of the %d unexplained cases", r.Times, r.Cases)
	switch {
	case r.Cases == 1:
		where = cmp.Or(r.Example, "one unexplained case")
	case r.Times == r.Cases:
		where = fmt.Sprintf("all %d unexplained cases", r.Cases)
	}
	always := "always "
	if r.Times == 1 {
		always = ""
	}
	sentence := fmt.Sprintf("%s is wrong in %s", r.Field, where)
	if r.Direction != "" {
		sentence += ", " + always + r.Direction
	}
	return sentence
}
