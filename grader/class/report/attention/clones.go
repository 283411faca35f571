package attention

import (
	"fmt"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/internal/wording"
)

// This file has the questions about clones.

// checkOut is the advice for a clone in which the wrong commit may be graded.
const checkOut = "check out the commit that counts, and run isrgrade batch"

// withLateWork adds to the question about a poor result that the student has pushed another program since the commit
// that the instructor has checked out. Such a student is late, and not idle.
func (r StudentRecord) withLateWork(asked []Question) []Question {
	if branch := r.Version.PastPin; branch != nil && len(asked) > 0 {
		late := fmt.Sprintf("%s has later commits with another program (%.7s, %s)", branch.Name, branch.Commit, branch.Date)
		asked[0].Problem = wording.JoinWith("; ", late, asked[0].Problem)
	}
	return asked
}

func askUnreadable(r StudentRecord) []Question {
	return r.warn("clone"+decision.KeyDetail+"unreadable", r.Version.Unreadable)
}

func sayUpstream(r StudentRecord, reason hold.Reason) Question {
	later := fmt.Sprintf("%.7s", r.Version.Upstream)
	if branch := reason.Branch; branch != nil { // release 1.14.0 stored only the commit
		later += fmt.Sprintf(" (%s, %s)", branch.Name, branch.Date)
	}
	problem := fmt.Sprintf("the commit %.7s is graded, but %s was fetched", r.Version.Commit, later)
	return r.saying(problem, "pull, or "+checkOut)
}

func sayOtherBranch(r StudentRecord, reason hold.Reason) Question {
	branch := reason.Branch
	if branch == nil {
		return r.saying("the graded branch follows "+r.Version.Fetched.Gone+", which no longer exists", checkOut)
	}
	const problem = "%s has a later change to the program (%.7s, %s)"
	return r.saying(fmt.Sprintf(problem, branch.Name, branch.Commit, branch.Date), checkOut)
}

func saySecondRepository(r StudentRecord, reason hold.Reason) Question {
	const problem = "%s is graded, but %s may be this student's too"
	const advice = "if that one counts, clone it in place of the graded one, under the same name, and run isrgrade batch"
	return r.saying(fmt.Sprintf(problem, r.Program().Program, reason.Repository.Program), advice)
}
