// Package mistakesearch names the mistakes that a program makes, from its output alone. It is
// model-based diagnosis, with mutants of the reference as fault models, and has five parts.
//
// Hypothesis (hypothesis.go, model.go). A [Hypothesis] is a list of mutations of the reference, and can
// be run like a program. A mutation is a mistake from the catalogue, a missing rule, an equivalent
// rewrite (correct alone, but visible in combination with a mistake), or a decoy (an unnamed wrong
// rule that keeps a look-alike from being named). A hypothesis is exact if it reproduces every run. A
// mutation shows on a trace if it changes the output there.
//
// Search (search.go, loss.go, climb.go, successors.go, moves.go, alternatives.go). The loss of a hypothesis
// is higher the earlier its output departs from the program's, and the more words of that line are wrong.
// Each mutation adds a penalty, as in minimum description length. Hill climbing adds the mutation that lowers
// the loss most; successive halving ranks the candidates cheaply. At a local minimum it tries larger moves,
// as in variable neighbourhood search.
//
// Experiment (session.go, verify.go, confirm.go, experiments.go, evidence.go). The program is run on the
// trace that best splits the remaining hypotheses, as in adaptive testing, and the search goes on with the
// new runs until a hypothesis survives or the budget ends.
//
// Verdict (verdict.go, summary.go). A mistake is called "certain" if a hypothesis without a decoy reproduces
// every run. It is called "likely" if only a hypothesis with a decoy does so, or if no hypothesis does but
// the experiments support the mistake. Otherwise nothing is named.
//
// Account (account.go, describe.go). Some decoys are edits: small changes to the rules that have a
// description. If no mistake is "certain", one or two edits together with the mistakes may reproduce every
// run. Such a hypothesis is called an account, and experiments test it like any other.
//
// Start at [Engine.NewSession]. The package knows no rule of any track, and the same runs always give the
// same verdict.
package mistakesearch
