package intake

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"isrgrade/grader"
)

// This file holds the rule for which program is graded. The candidates, the programs found in a submission,
// are grouped into tiers: main programs, then minor ones (tests and helper scripts), files named like
// leader.py.txt, and prebuilt binaries. They are tried tier by tier, and the one with the best trial wins. If
// a build makes several products (executables or main classes), the same rule picks one of those.

const (
	maxTried    = 16 // programs of one tier that are built and run
	maxProducts = 9  // products of one build that are run
	maxDoubts   = 10 // warnings for the instructor
)

// Trial is the outcome of building and running a candidate.
type Trial struct {
	Answers     bool          // the program prints replies, whether right or wrong
	IsStarter   bool          // its replies are those of the starter
	Score       grader.Points // the score on the visible cases, if scoring was requested
	BuildFailed bool          // the program could not be built
	// Problem says why the program does not answer, as in "it does not build: ...". It may be "".
	Problem string
	// Unsupported is the reason why this machine cannot run the program, or "".
	Unsupported string

	tried bool
	// If the candidate's build makes several products and one answers, this is the trial of the best product.
	// productScores then holds the score of each product that shows work.
	product       string
	productScores []grader.Points
}

// showsWork reports whether the program answers, and is not just the starter.
func (t Trial) showsWork() bool { return t.Answers && !t.IsStarter }

// A Tester builds and runs candidates.
type Tester interface {
	// Products returns the executables or classes that a candidate's build makes, the likeliest first, if
	// there are several to choose from.
	Products(ctx context.Context, c Candidate) []string
	// Try runs a candidate. If score is true, it also scores it on all visible cases. An error aborts the
	// choice; a program that fails is not an error.
	Try(ctx context.Context, c Candidate, score bool) (Trial, error)
}

// Choice is the program to grade.
type Choice struct {
	Candidate
	Others []string // the names of the other programs
	Doubts []grader.Doubt
	// Problems has a sentence for each other program that prints no replies, which says why it was not graded.
	Problems []string
	// Tied lists the other programs with the same score on the visible cases. Untried lists the programs
	// with names like leader.py.txt that were not tried, because another one answers.
	Tied, Untried []Candidate
	// FirstBuildFailed reports whether the first candidate, which looked most likely to be the solution,
	// failed to build.
	FirstBuildFailed bool
	// ProductScores holds the scores on the visible cases of the chosen build's products, if it makes
	// several. It omits the starter and the products that do not answer.
	ProductScores []grader.Points
}

// Choose picks the program with the highest score on the visible cases, from the first tier in which a
// program answers. It picks the starter only if no other program answers. In a tie, and if no program
// answers, it picks the first, most likely one.
func (s Staged) Choose(ctx context.Context, tester Tester) (Choice, error) {
	if len(s.Candidates) == 1 {
		trial, err := tryProducts(ctx, tester, s.Candidates[0])
		return s.choice(0, []Trial{trial}), err
	}
	trials, err := s.tryAll(ctx, tester, true /* score */)
	if err != nil {
		return Choice{}, err
	}
	best := bestTrial(trials)
	// If no program built from source shows work, prefer one that this machine cannot run. It may be the real solution, so
	// grading anything else would be unfair.
	unsupported := slices.IndexFunc(trials, func(t Trial) bool { return t.Unsupported != "" })
	noWork := !trials[best].showsWork() || s.Candidates[best].IsPrebuilt()
	if unsupported >= 0 && noWork {
		if c := s.Candidates[unsupported]; !c.isMinor() && c.tier() == s.Candidates[0].tier() {
			best = unsupported
		}
	}
	return s.choice(best, trials), nil
}

// bestTrial returns the index of the first trial that no other beats.
func bestTrial(trials []Trial) (best int) {
	for i, trial := range trials {
		if trial.beats(trials[best]) {
			best = i
		}
	}
	return best
}

func (t Trial) beats(other Trial) bool {
	if t.showsWork() {
		return !other.showsWork() || t.Score > other.Score
	}
	return t.Answers && !other.Answers
}

// tryProducts scores each product of a candidate's build, and returns the trial of the best one. It returns
// the zero Trial if there are not several products, or if none answers.
func tryProducts(ctx context.Context, tester Tester, c Candidate) (Trial, error) {
	products := tester.Products(ctx, c)
	var trials []Trial
	var scores []grader.Points
	for _, product := range firstN(products, maxProducts) {
		c.Product = product
		trial, err := tester.Try(ctx, c, true /* score */)
		if err != nil {
			return Trial{}, err
		}
		if trial.Answers {
			trial.product = product
			trials = append(trials, trial)
		}
		if trial.showsWork() {
			scores = append(scores, trial.Score)
		}
	}
	if len(trials) == 0 {
		return Trial{}, nil
	}
	best := trials[bestTrial(trials)]
	best.productScores = scores
	return best, nil
}

// tryAll tries the candidates tier by tier, until one shows work. It returns a Trial for each candidate,
// with a score if score is true and the candidate has a competitor.
func (s Staged) tryAll(ctx context.Context, tester Tester, score bool) ([]Trial, error) {
	trials := make([]Trial, len(s.Candidates))
	start := 0 // of the current tier
	for i, candidate := range s.Candidates {
		if candidate.tier() != s.Candidates[start].tier() {
			if slices.ContainsFunc(trials, Trial.showsWork) {
				break
			}
			start = i
		}
		if i-start >= maxTried {
			continue
		}
		alone := i == 0 && (len(s.Candidates) == 1 || s.Candidates[1].tier() != candidate.tier())
		trial, err := tryProducts(ctx, tester, candidate)
		if err == nil && !trial.Answers {
			trial, err = tester.Try(ctx, candidate, score && !alone)
		}
		if err != nil {
			return nil, err
		}
		trials[i], trials[i].tried = trial, true
	}
	return trials, nil
}

// choice describes the choice of one candidate, and what became of the others.
func (s Staged) choice(best int, trials []Trial) Choice {
	choice := Choice{Candidate: s.Candidates[best], FirstBuildFailed: trials[0].BuildFailed && trials[0].Unsupported == ""}
	choice.Product, choice.ProductScores = trials[best].product, trials[best].productScores
	if choice.IsPrebuilt() {
		choice.Doubts = []grader.Doubt{{Kind: grader.DoubtUnused, Text: "graded " + choice.Name + ", which was not built from source: no source answers"}}
	}
	for i, other := range s.Candidates {
		trial := trials[i]
		switch {
		case other.Name == choice.Name || slices.Contains(choice.Others, other.Name) || trial.IsStarter:
			continue
		case other.tier() == tierRenamed && choice.tier() < tierRenamed && !trial.tried && !other.isMinor():
			choice.Untried = append(choice.Untried, other)
			continue
		case !trial.Answers && (other.isMinor() || other.IsPrebuilt()):
			continue
		}
		choice.Others = append(choice.Others, other.Name)
		doubt := grader.Doubt{Kind: grader.DoubtUnused, Program: other.Name, Text: whyNotGraded(other.Name, trial)}
		switch {
		case !trial.Answers:
			choice.Problems = append(choice.Problems, doubt.Text)
		case trial.Score == trials[best].Score:
			choice.Tied = append(choice.Tied, other)
			continue
		default:
			doubt.Kind = grader.DoubtChoice
			doubt.Text = fmt.Sprintf("graded %s, with %s points on the visible cases; %s has %s", choice.Name, trials[best].Score, other.Name, trial.Score)
		}
		choice.Doubts = append(choice.Doubts, doubt)
	}
	choice.Doubts = firstN(slices.Concat(choice.Doubts, s.doubts), maxDoubts)
	choice.Problems, choice.Untried = firstN(choice.Problems, maxListed), firstN(choice.Untried, maxTried)
	return choice
}

func whyNotGraded(name string, trial Trial) string {
	switch {
	case !trial.tried:
		return fmt.Sprintf("%s was not tried: the limit is %d programs", name, maxTried)
	case trial.Unsupported != "":
		return name + " could not be tried: " + trial.Unsupported
	}
	return name + " was not graded: " + cmp.Or(trial.Problem, "it prints no reply")
}

// EarlierAttempts returns notes for the instructor on the student's earlier attempts that contain a
// program besides the starter. The caller adds them to a result that shows no work or has no points.
func (s Staged) EarlierAttempts(ctx context.Context, tester Tester) (doubts []grader.Doubt, err error) {
	if s.earlierAttempts == nil {
		return nil, nil
	}
	for attempt := range s.earlierAttempts {
		trials, err := attempt.tryAll(ctx, tester, false /* score */)
		if err != nil {
			return nil, err
		}
		for i, candidate := range attempt.Candidates {
			if trials[i].showsWork() || !trials[i].IsStarter && !candidate.isMinor() {
				doubts = append(doubts, grader.Doubt{Kind: grader.DoubtAttempt, Upload: candidate.Upload + 1, Text: "an earlier attempt has another program"}) // Doubt.Upload counts from 1
				break
			}
		}
		if len(doubts) == maxListed {
			break
		}
	}
	return doubts, nil
}
