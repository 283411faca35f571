package decide

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// checkRequest refuses a request that cannot be carried out for a student.
func (s decider) checkRequest(request Request, student students.Student, m manifest.Manifest) error {
	if err := s.checkEarlierDecision(request, student); err != nil || request.onlyUndoes() {
		return err
	}
	wanted := request.Adjustment
	if err := cmp.Or(checkShard(wanted, student, m), s.checkGradeChange(wanted, student, m)); err != nil {
		return err
	}
	return s.checkChoice(request, student, m)
}

// checkEarlierDecision refuses to undo a command, or to change its note, if there is none.
func (s decider) checkEarlierDecision(request Request, student students.Student) error {
	who := student.Person().Label()
	_, hasCommand := s.Store.Commands[student.ID]
	switch {
	case request.onlyUndoes() && !hasCommand && student.Late.Source != late.WholeClass:
		return session.RequestError("without an ID, isrgrade decide lists the decisions",
			"%s has no decision to undo", who)
	case request.onlyChangesNote() && !hasCommand:
		const remedy = "add --accept, --points, --deduct, --late or --program"
		return session.RequestError(remedy, "%s has no decision whose note could change", who)
	}
	return nil
}

// checkShard refuses a decision that belongs in another shard, or in the merged folder.
func checkShard(wanted decision.Adjustment, student students.Student, m manifest.Manifest) error {
	switch {
	case hasSubmission(student, m) && !m.Shard.Has(student.ID):
		return session.RequestError("decide there, or in the merged folder",
			"%s is in another shard", student.Person().Label())
	case m.Shard.Count > 1 && (wanted.Program != "" || wanted.Points != nil && !hasSubmission(student, m)):
		const problem = "a shard cannot have other programs or rows than the other shards"
		return session.RequestError("decide it in the merged folder", problem)
	}
	return nil
}

// checkGradeChange refuses to change a grade that does not exist.
func (s decider) checkGradeChange(wanted decision.Adjustment, student students.Student, m manifest.Manifest) error {
	who := student.Person().Label()
	switch {
	case !wanted.ChangesGrade():
		return nil
	case slices.Contains(m.Ungraded, student.ID):
		return session.RequestError("run batch first", "%s has no current result", who)
	case wanted.Deduct != nil && wanted.Program == "" && !s.Store.Shown[student.ID].HasScore():
		return session.RequestError("give --points instead", "%s has no score to deduct from", who)
	case wanted.Late != nil && !hasSubmission(student, m):
		const remedy = "repeat this once batch has graded the work, or grant an extension on the platform"
		return session.RequestError(remedy, "%s has no submission, and --late is about one version", who)
	}
	return nil
}

// checkChoice refuses the choice of a program that cannot be graded.
func (s decider) checkChoice(request Request, student students.Student, m manifest.Manifest) error {
	who, program := student.Person().Label(), request.Adjustment.Program
	// A program that is named again only to keep it through --undo may have left the submission since.
	isKept := request.Undo && program == s.Store.Commands[student.ID].Adjustment.Program
	switch {
	case program == "" || isKept:
		return nil
	case !hasSubmission(student, m):
		return session.RequestError("give --points instead", "%s has no submission", who)
	case s.isOnlyFileAndNoProgram(student, program):
		return session.RequestError("if it is source code, give it its language's extension and run batch; "+
			"otherwise give --points or --accept",
			"%s: %s is the only file, and is not a program that isrgrade can run", who, program)
	}
	return checkProgram(m.Folder, student, program)
}

func hasSubmission(student students.Student, m manifest.Manifest) bool {
	return students.Index(m.Submissions, student.ID) >= 0 && !student.IsAbsent()
}

// isOnlyFileAndNoProgram reports whether a name is that of a student's only upload, in which the last run found no
// program.
func (s decider) isOnlyFileAndNoProgram(student students.Student, name string) bool {
	isOnlyFile := student.SingleFile != "" && (name == student.SingleFile || name == student.Program)
	r, err := s.MeasuredResult(collect.SubmissionOf(student))
	return err == nil && isOnlyFile && r.Verdict == result.CompileFailed && r.Language == ""
}

// checkProgram checks that the student's submission contains the program that the instructor has chosen. The argument
// in is the folder or archive with the class's submissions. If the submission is no longer there, the choice is
// accepted, and the next run checks it.
func checkProgram(in string, student students.Student, program string) error {
	found, remove, _ := collect.FindIn(in, nil)
	defer remove()
	err := collect.SubmissionOf(student).CheckNotReplaced(program)
	if at := collect.IndexOfID(found.Submissions, student.ID); at >= 0 {
		submission := found.Submissions[at]
		submission.Choice = program
		err = cmp.Or(submission.CheckNotReplaced(program), submission.CheckChoice())
	}
	if err != nil {
		return session.RequestError("nothing is decided", "%s: %v", student.Person().Label(), err)
	}
	return nil
}
