package attention

import (
	"cmp"
	"fmt"
	"strings"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/internal/wording"
)

// This file has the questions about clones. Their keys include a commit, so that a further push raises them again.

// checkOut is the advice for a clone in which the wrong commit may be graded.
const checkOut = "check out the commit that counts, and run isrgrade batch"

func (r StudentRecord) fetched() students.Fetched {
	return *cmp.Or(r.Version.Fetched, new(students.Fetched))
}

// ungradedCommits identifies the later work that a student's clones have, or returns "" if there is none.
func (r StudentRecord) ungradedCommits() string {
	var commits strings.Builder
	commits.WriteString(strings.Join(r.Version.LaterCommits(), ""))
	for _, second := range r.SecondRepositories {
		commits.WriteString(second.Version.Commit)
	}
	return commits.String()
}

// withLateWork adds to the question about a poor result that the student has pushed another program since the commit
// that the instructor has checked out. Such a student is late, and not idle.
func (r StudentRecord) withLateWork(asked []Question) []Question {
	if branch := r.Version.PastPin; branch != nil && len(asked) > 0 {
		late := fmt.Sprintf("%s has later commits with another program (%.7s, %s)", branch.Name, branch.Commit, branch.Date)
		asked[0].Problem = wording.JoinWith("; ", late, asked[0].Problem)
	}
	return asked
}

func askUpstream(r StudentRecord) []Question {
	v := r.Version
	later := fmt.Sprintf("%.7s", v.Upstream)
	if branch := r.fetched().Upstream; branch != nil { // release 1.14.0 stored only the commit
		later += fmt.Sprintf(" (%s, %s)", branch.Name, branch.Date)
	}
	problem := fmt.Sprintf("the commit %.7s is graded, but %s was fetched", v.Commit, later)
	return r.adviseIf(v.Upstream != "", "upstream"+decision.KeyDetail+v.Upstream, problem, "pull, or "+checkOut)
}

func askBranches(r StudentRecord) (all []Question) {
	for _, branch := range r.fetched().Later {
		problem := fmt.Sprintf("%s has a later change to the program (%.7s, %s)", branch.Name, branch.Commit, branch.Date)
		all = append(all, r.adviseIf(true, "branch"+decision.KeyDetail+branch.Commit, problem, checkOut)...)
	}
	if gone := r.fetched().Gone; gone != "" && all == nil {
		problem := "the graded branch follows " + gone + ", which no longer exists"
		return r.adviseIf(true, "branch"+decision.KeyDetail+gone, problem, checkOut)
	}
	return all
}

func askSecondRepository(r StudentRecord) (all []Question) {
	const advice = "if that one counts, clone it in place of the graded one, under the same name, and run isrgrade batch"
	for _, second := range r.SecondRepositories {
		key := "repository" + decision.KeyDetail + second.ID + " " + second.Version.Commit
		problem := fmt.Sprintf("%s is graded, but %s may be this student's too", r.program().Program, second.Program)
		isSame := r.Version.HasProgramOf(second.Version)
		all = append(all, r.adviseIf(!isSame, key, problem, advice)...)
	}
	return all
}

func askUnreadable(r StudentRecord) []Question {
	return r.warn("clone"+decision.KeyDetail+"unreadable", r.Version.Unreadable)
}
