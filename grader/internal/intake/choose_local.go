package intake

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"

	"isrgrade/internal/lists"
)

// ChooseLocal is like [Staged.Choose] for a user who checks a folder on their own machine, and wants to see the program that
// they are working on. It picks the program that looks like the user's own solution (see [Candidate.IsOwn]), even if it
// crashes. If there is none, it picks the best program that is not a test or a backup. If that is only the starter, it prefers
// a program that crashes or does not build.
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
		if choice, found, err := s.withoutBuildTool(ctx, tester, c, trial); found || err != nil {
			return choice, err
		}
		if products := tester.Products(ctx, c); len(products) > 0 {
			return s.localChoice(c, products[0]), nil
		}
		return s.localChoice(c, ""), nil
	}
	if main := s.Candidates[0]; s.isOnePackage() {
		trial, err := tester.Try(ctx, main, false /* score */)
		if err != nil || trial.showsWork() {
			return s.localChoice(main, ""), err
		}
	}
	candidates := slices.DeleteFunc(slices.Clone(s.Candidates), Candidate.isTestOrBackup)
	if len(candidates) == 0 {
		candidates = s.Candidates
	}
	best, err := Staged{Candidates: candidates}.Choose(ctx, tester)
	if best.failsBesideStarter != nil { // the best is only the starter, so show the errors of the failing program
		return s.localChoice(*best.failsBesideStarter, ""), err
	}
	return s.localChoice(best.Candidate, best.Product), err
}

// isOnePackage reports whether the first candidate is the main file of a Python package, and all others look like
// modules or tests. Trying those would cost about as much as running all cases.
func (s Staged) isOnePackage() bool {
	isProgram := func(c Candidate) bool { return !c.isMinor() }
	return path.Base(s.Candidates[0].Name) == "__main__.py" && !slices.ContainsFunc(s.Candidates[1:], isProgram)
}

// withoutBuildTool chooses the main file of a project, as grading does, if that file answers and the project does not.
func (s Staged) withoutBuildTool(
	ctx context.Context, tester Tester, project Candidate, failed Trial,
) (choice Choice, found bool, err error) {
	at := slices.IndexFunc(s.Candidates, func(c Candidate) bool { return c.isMainOf(project) })
	if failed.Answers || at < 0 {
		return Choice{}, false, nil
	}
	main := s.Candidates[at]
	trial, err := tester.Try(ctx, main, false /* score */)
	if err != nil || !trial.Answers {
		return Choice{}, false, err
	}
	choice = Choice{Candidate: main}
	choice.Note = fmt.Sprintf("%s was built without %s. With that file, %s",
		main.Name, project.Name, cmp.Or(failed.Problem, "it cannot run here"))
	return choice, true, nil
}

// localChoice returns the [Choice] of the given candidate and product for [Staged.ChooseLocal]. Its list of other programs
// omits modules and helper scripts.
func (s Staged) localChoice(chosen Candidate, product string) Choice {
	choice := Choice{Candidate: chosen}
	choice.Product = product
	for _, other := range s.Candidates {
		isMainOfOther := other.isMinor() && other.Submission.Program.Project != "" && !other.isMainOf(chosen)
		if other.Name != chosen.Name && (!other.isMinor() || other.isTestOrBackup() || isMainOfOther) {
			choice.Others = lists.AppendNew(choice.Others, other.Name)
		}
	}
	return choice
}
