package intake

import (
	"fmt"
	"slices"

	"isrgrade/grader"
)

// maxTried is the maximum number of programs in one submission that are built and run.
const maxTried = 16

const maxDoubts = 10

// Trial is the outcome of building and running a candidate, one of the programs found in a submission.
type Trial struct {
	Answers bool          // the program prints replies, whether right or wrong
	Score   grader.Points // the score on the visible cases, if scoring was requested
	Unbuilt bool          // the program could not be built
	// Unsupported is the reason why this machine cannot run the program, or "".
	Unsupported string
}

// TryFunc builds and runs a candidate. If score is true, it also scores the candidate on all visible
// cases. An error aborts [Staged.Choose]; a program that fails is not an error.
type TryFunc func(c Candidate, score bool) (Trial, error)

// Choice is the program to grade.
type Choice struct {
	Candidate
	Others []string // the names of the other programs
	Doubts []grader.Doubt
	// FirstUnbuilt reports whether the first candidate, which looked most likely to be the solution,
	// failed to build.
	FirstUnbuilt bool
}

// Choose picks the program with the highest score on the visible cases. In a tie, it prefers the later
// upload. Minor candidates (files that are probably tests or modules) are tried only if no other
// candidate prints replies. If no candidate prints replies, Choose picks the first, most likely one.
func (s Staged) Choose(try TryFunc) (Choice, error) {
	trials, err := s.tryAll(try)
	if err != nil {
		return Choice{}, err
	}
	best := 0
	for i, trial := range trials {
		if beats(trial, trials[best], s.Candidates[i].Upload > s.Candidates[best].Upload) {
			best = i
		}
	}
	// If no program printed replies, prefer one that this machine cannot run. It may be the real
	// solution, so giving a zero for another program would be unfair.
	if at := slices.IndexFunc(trials, func(t Trial) bool { return t.Unsupported != "" }); at >= 0 && !trials[best].Answers && !s.Candidates[at].isMinor() {
		best = at
	}
	choice := Choice{Candidate: s.Candidates[best], FirstUnbuilt: len(trials) > 0 && trials[0].Unbuilt && trials[0].Unsupported == ""}
	for i, other := range s.Candidates {
		if i == best || other.isMinor() && (i >= len(trials) || !trials[i].Answers) {
			continue
		}
		choice.Others = append(choice.Others, other.Name)
		if doubt, found := s.doubtOn(i, best, trials); found {
			choice.Doubts = append(choice.Doubts, doubt)
		}
	}
	choice.Doubts = slices.Concat(choice.Doubts, s.doubts)
	choice.Doubts = choice.Doubts[:min(len(choice.Doubts), maxDoubts)]
	return choice, nil
}

func beats(trial, best Trial, later bool) bool {
	return trial.Answers && (!best.Answers || trial.Score > best.Score || trial.Score == best.Score && later)
}

// tryAll tries the candidates in order, at most maxTried of them, and returns the outcomes. It tries
// nothing if there is only one candidate.
func (s Staged) tryAll(try TryFunc) ([]Trial, error) {
	if len(s.Candidates) == 1 {
		return nil, nil
	}
	var trials []Trial
	answered := false
	for i, one := range s.Candidates[:min(len(s.Candidates), maxTried)] {
		if one.isMinor() && answered {
			break
		}
		alone := i == 0 && !one.isMinor() && s.Candidates[1].isMinor()
		trial, err := try(one, !alone)
		if err != nil {
			return nil, err
		}
		trials, answered = append(trials, trial), answered || trial.Answers && !one.isMinor()
	}
	return trials, nil
}

// doubtOn returns a note for the instructor that explains why candidate i was not graded. It reports false
// if the candidate has the same score as the chosen one, since the choice then does not affect the grade.
func (s Staged) doubtOn(i, best int, trials []Trial) (grader.Doubt, bool) {
	name := s.Candidates[i].Name
	doubt := grader.Doubt{Kind: grader.DoubtUnused, Program: name}
	switch {
	case i >= len(trials):
		doubt.Text = fmt.Sprintf("%s was not tried: the limit is %d programs", name, maxTried)
	case trials[i].Unsupported != "":
		doubt.Text = name + " could not be tried: " + trials[i].Unsupported
	case trials[i].Unbuilt:
		doubt.Text = name + " was not graded: it does not build"
	case !trials[i].Answers:
		doubt.Text = name + " was not graded: it prints no reply"
	default:
		doubt.Kind = grader.DoubtChoice
		doubt.Text = fmt.Sprintf("graded %s, with %s points on the visible cases; %s has %s", s.Candidates[best].Name, trials[best].Score, name, trials[i].Score)
		return doubt, trials[i].Score != trials[best].Score
	}
	return doubt, true
}

// EarlierAttempt returns notes for the instructor on the student's earlier attempts that also contain
// a program. The caller adds them to the result if the graded program gets no points.
func (s Staged) EarlierAttempt() []grader.Doubt {
	if s.earlier == nil {
		return nil
	}
	var doubts []grader.Doubt
	for _, item := range s.earlier() {
		doubts = append(doubts, grader.Doubt{Kind: grader.DoubtAttempt, Program: item, Text: "the latest program gets no points, and an earlier attempt has another: " + item})
	}
	return doubts
}
