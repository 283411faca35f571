package intake

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"

	"isrgrade/grader/result"
)

// This file holds the rule for which program is graded. The candidates, the programs found in a submission,
// are tried, and the one with the best trial wins. If a build makes several products
// (executables or main classes), the best of those counts.

const (
	maxTried    = 16 // how many source programs are tried, and separately how many binaries
	maxProducts = 9  // how many executables or main classes of one build are run
	maxDoubts   = 10 // how many warnings the instructor gets about one submission
)

// Trial is the outcome of building and running a candidate.
type Trial struct {
	Answers   bool          // the program prints replies, whether right or wrong
	IsStarter bool          // its replies are those of the unchanged starter code that students are given
	Score     result.Points // the score on the visible cases, if scoring was requested
	Right     bool          // it passes every visible case, if scoring was requested
	Fails     bool          // it does not build, or a run did not end normally
	// Problem says why the program does not answer, as in "it does not build: ...". It may be "".
	Problem string
	// Unsupported is the reason why this machine cannot run the program, or "".
	Unsupported string

	tried bool
	// If the candidate's build makes several products and at least one prints replies, the Trial describes the best
	// product, and product names it. productScores is then the value for Choice.ProductScores.
	product       string
	productScores []result.Points
}

// showsWork reports whether the program prints replies that differ from those of the starter code.
func (t Trial) showsWork() bool { return t.Answers && !t.IsStarter }

// mayBeOwn reports whether the trial is consistent with the program being the student's solution. A program that fails, or
// that cannot run here, may be a solution. One that ends normally, but prints no replies or only the starter's, is not.
func (t Trial) mayBeOwn() bool { return t.showsWork() || t.Fails || t.Unsupported != "" }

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
	Doubts []result.Doubt
	// Problems has a sentence for each other program that prints no replies, which says why it was not graded.
	Problems []string
	// Note tells the user why the chosen program was built without its project's build tool. It is usually "".
	Note string
	// Alternatives lists the other programs that tied with the chosen one on the visible cases, or were not tried because the chosen
	// one passed them all. One of them might do better on the hidden cases.
	Alternatives []Candidate
	// Own reports whether the chosen program is also the one that looks like the student's solution by its name and place (see
	// [Candidate.IsOwn]).
	Own bool
	// ProductScores holds the score on the visible cases of each product of the chosen program's build. It is set only
	// if there are several products, and the best is not the default product of the student's own program. It omits the
	// products that print no replies, or only the starter's.
	ProductScores []result.Points

	// failsBesideStarter is set only if the chosen program is the unchanged starter code. It is the most likely solution
	// among the other programs that crash or do not build, so that its errors can be shown instead.
	failsBesideStarter *Candidate
}

// FirstMaySuffice reports whether the caller can save time by running the first candidate on all cases before calling
// [Staged.Choose]: if it passes them all, [Staged.First] is the choice. That requires other source programs, whose trials
// would be saved. Also, the first must look like the student's own solution, or all others like tests or modules.
func (s Staged) FirstMaySuffice() bool {
	otherSources := slices.DeleteFunc(slices.Clone(s.Candidates[1:]), Candidate.IsPrebuilt)
	return len(otherSources) > 0 && (s.Candidates[0].IsOwn() || !slices.ContainsFunc(otherSources, func(c Candidate) bool { return !c.isMinor() }))
}

// First returns the [Choice] of the first candidate, without trying the others. The caller must have seen that candidate pass
// every case; see [Staged.FirstMaySuffice].
func (s Staged) First() Choice {
	trials := make([]Trial, len(s.Candidates))
	trials[0] = Trial{Answers: true, Right: true}
	return s.choice(0, trials)
}

// Choose picks the program with the highest score on the visible cases. It picks the starter only if no
// other program answers. In a tie it picks the student's own program, or else the first, most likely one.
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
	if !trials[best].Answers {
		best = preferFailing(s.Candidates, trials, best)
	}
	if own := s.ownProgram(trials); own >= 0 && !trials[best].beats(trials[own]) {
		best = own
	}
	// If the best program is a prebuilt binary, or prints no replies other than the starter's, prefer one that this machine
	// cannot run. It may be the real solution, so grading anything else would be unfair.
	unsupported := slices.IndexFunc(trials, func(t Trial) bool { return t.Unsupported != "" })
	noWork := !trials[best].showsWork() || s.Candidates[best].IsPrebuilt()
	if unsupported >= 0 && noWork && !s.Candidates[unsupported].isMinor() {
		best = unsupported
	}
	return s.choice(best, trials), nil
}

// preferFailing picks the program to grade when none prints replies. It returns the index of the first likely solution that
// crashes, does not build or cannot run here, because its errors tell the student more than a script that silently does
// nothing. It returns best if that program itself fails or looks like the student's own solution, or if no likely solution
// fails.
func preferFailing(candidates []Candidate, trials []Trial, best int) int {
	// Binaries come last, even behind a helper script.
	likely := slices.IndexFunc(candidates, func(c Candidate) bool { return !c.isMinor() })
	if likely >= 0 && candidates[likely].IsPrebuilt() {
		return likely
	}
	if trials[best].mayBeOwn() || candidates[best].IsOwn() {
		return best
	}
	for i, trial := range trials {
		if trial.mayBeOwn() && !candidates[i].isMinor() && !candidates[i].IsPrebuilt() {
			return i
		}
	}
	return best
}

// ownProgram returns the index of the first candidate that looks like the student's solution, both by its name and place and
// by its trial. It returns -1 if there is none.
func (s Staged) ownProgram(trials []Trial) int {
	for i, c := range s.Candidates {
		if c.IsOwn() && (trials[i].mayBeOwn() || len(trials) == 1) { // a sole candidate may not have been run, so its trial is ignored
			return i
		}
	}
	return -1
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

// tryProducts scores each product of a candidate's build, and returns the trial of the best one. It returns the zero
// Trial if there are not several products, or if none prints replies.
func tryProducts(ctx context.Context, tester Tester, c Candidate) (Trial, error) {
	products := tester.Products(ctx, c)
	var trials []Trial
	var scores []result.Points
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
	// Keep the scores, so that the instructor can be told of the choice among the products. There is nothing to tell if the
	// best one is the default product of the student's own program.
	if best.product != products[0] || !c.IsOwn() {
		best.productScores = scores
	}
	return best, nil
}

// tryAll returns a Trial for each candidate. It tries the prebuilt binaries only if no program built from source prints
// replies that differ from the starter's.
func (s Staged) tryAll(ctx context.Context, tester Tester, score bool) ([]Trial, error) {
	sources := slices.DeleteFunc(slices.Clone(s.Candidates), Candidate.IsPrebuilt)
	binaries := s.Candidates[len(sources):]
	trials, err := tryEach(ctx, tester, sources, score)
	if err != nil || slices.ContainsFunc(trials, Trial.showsWork) {
		return append(trials, make([]Trial, len(binaries))...), err
	}
	more, err := tryEach(ctx, tester, binaries, score)
	return append(trials, more...), err
}

// tryEach tries the candidates in order, and returns a Trial for each. Once a candidate passes every visible case, it skips
// those that look like tests, modules or backups. If score is false, it stops at the first candidate that shows work (see
// Trial.showsWork). Scoring runs every case and is slow, so that first candidate is scored only if a second one shows work
// too.
func tryEach(ctx context.Context, tester Tester, candidates []Candidate, score bool) ([]Trial, error) {
	trials := make([]Trial, len(candidates))
	// working holds the indexes of the candidates that print replies other than those of the starter code.
	var working []int
	for i, candidate := range firstN(candidates, maxTried) {
		if candidate.isMinor() && slices.ContainsFunc(trials, func(t Trial) bool { return t.Right }) {
			continue
		}
		var err error
		trials[i], err = try(ctx, tester, candidate, len(working) > 0)
		if trials[i].showsWork() {
			working = append(working, i)
		}
		if err == nil && len(working) == 2 && working[1] == i {
			trials[working[0]], err = try(ctx, tester, candidates[working[0]], true /* score */)
		}
		if err != nil {
			return nil, err
		}
		if !score && len(working) > 0 {
			break
		}
	}
	return trials, nil
}

// try builds and runs a candidate. If the build makes several products and one of them prints replies, try returns the
// trial of the best product.
func try(ctx context.Context, tester Tester, c Candidate, score bool) (Trial, error) {
	trial, err := tryProducts(ctx, tester, c)
	if err == nil && !trial.Answers {
		trial, err = tester.Try(ctx, c, score)
	}
	trial.tried = true
	return trial, err
}

// choice returns the [Choice] of the candidate with the index best, including the reasons why the other candidates were not
// chosen. trials has one element for each candidate.
func (s Staged) choice(best int, trials []Trial) Choice {
	winner := trials[best]
	choice := Choice{Candidate: s.Candidates[best], ProductScores: winner.productScores}
	choice.Product = winner.product
	choice.Own = best == s.ownProgram(trials) && len(winner.productScores) < 2
	if choice.IsPrebuilt() && len(s.Candidates) > 1 {
		choice.Doubts = []result.Doubt{{Kind: result.DoubtUnused, Text: "graded " + choice.Name + ", which was not built from source: no source answers"}}
	}
	for i, other := range s.Candidates {
		if winner.IsStarter && choice.failsBesideStarter == nil && trials[i].Fails && !trials[i].Answers && !other.isMinor() && !other.IsPrebuilt() {
			choice.failsBesideStarter = &s.Candidates[i]
		}
		unneeded := other.IsPrebuilt() && !trials[i].Answers
		if other.Name != choice.Name && !slices.Contains(choice.Others, other.Name) && !trials[i].IsStarter && !unneeded {
			choice.addOther(other, trials[i], winner)
		}
	}
	choice.Doubts = firstN(slices.Concat(choice.Doubts, s.doubts), maxDoubts)
	choice.Problems = firstN(choice.Problems, maxListed)
	choice.Alternatives = firstN(choice.Alternatives, maxTried)
	return choice
}

// WithSource renames the choice c after the source file that was actually run, so that reports name the right file. This is
// needed because a project with several main files is named after one of them, but its build may run the class of another. The
// path source is relative to c.Part. If it names no other candidate, c is returned unchanged.
func (s Staged) WithSource(c Choice, source string) Choice {
	name := path.Join(c.Part.Label, source)
	if source == "" || name == c.Name || !slices.ContainsFunc(s.Candidates, func(other Candidate) bool { return other.Name == name }) {
		return c
	}
	c.Others = append([]string{c.Name}, slices.DeleteFunc(slices.Clone(c.Others), func(other string) bool { return other == name })...)
	c.Doubts = slices.Clone(c.Doubts)
	for i, doubt := range c.Doubts {
		if compared := doubt.Compared; compared != (result.Comparison{}) {
			compared.Graded = name
			c.Doubts[i] = compared.Doubt(doubt.Program)
		}
	}
	c.Alternatives = slices.DeleteFunc(slices.Clone(c.Alternatives), func(other Candidate) bool { return other.Name == name })
	c.Name = name
	return c
}

// addOther records why a candidate was not chosen. A test or a module is not mentioned if it prints nothing or scores the same
// as the chosen program, since that is expected. If the chosen program is the student's own, a candidate that was tried and
// lost causes no warning for the instructor.
func (c *Choice) addOther(other Candidate, trial, winner Trial) {
	doubt := result.Doubt{Kind: result.DoubtUnused, Program: other.Name}
	switch {
	case !trial.tried && winner.Right, trial.Answers && trial.Score == winner.Score:
		c.Alternatives = append(c.Alternatives, other)
	case trial.Answers:
		doubt = result.Comparison{Graded: c.Name, Score: winner.Score, Other: trial.Score}.Doubt(other.Name)
	case !trial.tried:
		doubt.Text = fmt.Sprintf("%s was not tried: the limit is %d programs", other.Name, maxTried)
	case trial.Unsupported != "":
		doubt.Text = other.Name + " could not be tried: " + trial.Unsupported
	case !other.isMinor():
		doubt.Text = other.Name + " was not graded: " + cmp.Or(trial.Problem, "it prints no reply")
	}
	if doubt.Text != "" || !other.isMinor() {
		c.Others = append(c.Others, other.Name)
	}
	if doubt.Text == "" {
		return
	}
	if isBeaten := trial.tried && trial.Unsupported == ""; !isBeaten || !c.Own {
		c.Doubts = append(c.Doubts, doubt)
	}
	if !trial.Answers {
		c.Problems = append(c.Problems, doubt.Text)
	}
}

// EarlierAttempts returns notes for the instructor on the student's earlier attempts that contain a
// program besides the starter. The caller adds them to a result that shows no work or has no points.
func (s Staged) EarlierAttempts(ctx context.Context, tester Tester) (doubts []result.Doubt, err error) {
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
				doubts = append(doubts, result.Doubt{Kind: result.DoubtAttempt, Upload: candidate.Upload + 1, Text: "an earlier attempt has another program"}) // Doubt.Upload counts from 1
				break
			}
		}
		if len(doubts) == maxListed {
			break
		}
	}
	return doubts, nil
}
