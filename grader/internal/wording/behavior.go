package wording

// OtherCausesIntro introduces a list of other faults that would produce the same output as a
// [result.Behavior]. A behavior is a fault that the diagnosis can describe, but that has no name in the
// catalogue of mistakes.
const OtherCausesIntro = "Its output cannot tell this from other faults. It would be the same if"
