package intake

import (
	"fmt"
	"slices"

	"isrgrade/grader"
)

// maxTried is how many programs of a submission are built and run.
const maxTried = 16

const maxDoubts = 10

// Trial is what running a candidate showed.
type Trial struct {
	Answers bool          // it prints replies, right or not
	Score   grader.Points // on the visible cases, if it was asked for
	Unbuilt bool          // it could not be built
	// Unsupported is the reason why this machine cannot run it, or "".
	Unsupported string
}

// TryFunc builds and runs a candidate, on all visible cases if score is set. An error ends the
// choice; a program that fails is not an error.
type TryFunc func(c Candidate, score bool) (Trial, error)

// Choice is the program to grade.
type Choice struct {
	Candidate
	Others []string // the names of the other programs
	Doubts []grader.Doubt
	// FirstUnbuilt reports whether the likeliest program failed to build.
	FirstUnbuilt bool
}

// Choose picks the program with the highest score on the visible cases and, in a tie, the later
// upload. Minor candidates are tried only if no other answers. If none does, it picks the likeliest.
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
	// A program that this machine cannot run may be the right one, so a zero would be unfair.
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

// tryAll returns the trials of the first candidates; none if there is nothing to choose.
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

// doubtOn explains why candidate i was not graded. A program with the same score leaves no
// doubt.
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

// EarlierAttempt returns the doubt to add if the graded program gets no points: an earlier attempt
// has another program.
func (s Staged) EarlierAttempt() []grader.Doubt {
	if s.earlier == nil {
		return nil
	}
	item := s.earlier()
	if item == "" {
		return nil
	}
	return []grader.Doubt{{Kind: grader.DoubtAttempt, Program: item, Text: "the latest program gets no points, and an earlier attempt has another: " + item}}
}
