// Package diagnosis names the mistakes that a program makes, from its output alone. It is
// model-based diagnosis, with mutants of the reference as fault models, and has five parts.
//
// Hypothesis (hypothesis.go, model.go). A hypothesis is a [Set] of mutations of the reference. A
// mutation is a mistake of the catalogue, a missing rule, an equivalent rewrite (right, but visible
// beside a mistake), or a decoy: a wrong rule without a name, which keeps a look-alike from being
// named. A hypothesis can be run like a program.
//
// Search (search.go, loss.go, climb.go, moves.go, alternatives.go). The loss of a hypothesis says
// how early and how much its output differs from the program's, and each mutation adds a penalty,
// as in minimum description length. Hill climbing adds the mutation that lowers the loss most;
// successive halving ranks the candidates cheaply. At a local minimum it tries larger moves, as
// in variable neighbourhood search.
//
// Experiment (session.go, verify.go, confirm.go). The program is run on the trace that best splits
// the remaining hypotheses, as in adaptive testing, and the search goes on with the new runs until
// a hypothesis survives or the budget ends.
//
// Verdict (verdict.go, summary.go). A mistake is certain if a hypothesis without a decoy reproduces
// every run. It is likely if that takes a decoy, or if none does but the experiments support the
// mistake. Otherwise nothing is named.
//
// Account (account.go, describe.go). Some decoys are edits: small changes of the rules that can be
// put into words. If nothing is certain, one or two of them beside the mistakes may reproduce every
// run. Experiments test such an account as they test a name.
//
// Start at [Engine.NewSession]. The package knows no rule of any track, and the same runs always
// give the same verdict. Exported names are older than these terms: Unlisted means decoy, Spelling
// equivalent rewrite, Made mutation, Way variant, and Explanation a hypothesis with its loss.
package diagnosis
