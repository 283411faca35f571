package intake

import (
	"context"
	"slices"
)

// ChooseLocal picks the program that a user who checks a folder is working on. That is the user's own program, even
// if it crashes. Without one, it is the best program that is no test, backup or starter, or else one that fails.
func (s Staged) ChooseLocal(ctx context.Context, tester Tester) (Choice, error) {
	if len(s.Candidates) == 1 && len(tester.Products(ctx, s.Candidates[0])) == 0 {
		return s.localChoice(s.Candidates[0], ""), nil
	}
	for _, c := range s.Candidates {
		if !c.IsOwn() {
			continue
		}
		trial, err := tester.Try(ctx, c, false /* score */)
		if err != nil {
			return Choice{}, err
		}
		if !trial.mayBeOwn() {
			continue
		}
		if products := tester.Products(ctx, c); len(products) > 0 {
			return s.localChoice(c, products[0]), nil
		}
		return s.localChoice(c, ""), nil
	}
	candidates := slices.DeleteFunc(slices.Clone(s.Candidates), Candidate.isTestOrBackup)
	if len(candidates) == 0 {
		candidates = s.Candidates
	}
	best, err := Staged{Candidates: candidates}.Choose(ctx, tester)
	if best.failsBesideStarter != nil { // its errors are what the user needs to see
		return s.localChoice(*best.failsBesideStarter, ""), err
	}
	return s.localChoice(best.Candidate, best.Product), err
}

// localChoice describes the choice of a candidate. Modules and helper scripts are not among the other programs.
func (s Staged) localChoice(chosen Candidate, product string) Choice {
	choice := Choice{Candidate: chosen}
	choice.Product = product
	for _, other := range s.Candidates {
		if other.Name != chosen.Name && (!other.isMinor() || other.isTestOrBackup()) {
			choice.Others = append(choice.Others, other.Name)
		}
	}
	return choice
}
