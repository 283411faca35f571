package diagnosis

// tuning holds every constant that trades accuracy for time. It is never written. After a change,
// run `make eval-accuracy` with a new SEED.
var tuning = struct {
	// The loss of a run that is not reproduced is runLoss, plus wordLoss for each wrong word in its
	// first wrong line, plus the share of restLoss that the lines from there on make up. Counting
	// words lets the search see progress where several mistakes show in one line.
	runLoss, wordLoss, restLoss int
	maxWrongWords               int
	// margin is the most that a move may worsen the loss. Scoring a candidate stops this far behind.
	margin int
	// longRun is the number of commands from which a run is scored last.
	longRun int

	// The first round of ranking uses this many unexplained runs: in a quick search, in a thorough
	// one, and in the move widely. The first two have at most firstCommands commands in all.
	firstRuns, thoroughRuns, wideRuns int
	firstCommands                     int
	// rounds lists the extra runs of each later round, and how many candidates survive it.
	rounds []struct{ runs, kept int }
	// maxTies limits the candidates that survive a round by tying with the best.
	maxTies int
	// maxStarts bounds the hypotheses of one move that are climbed from.
	maxStarts int

	// experiments bounds the runs that test one candidate, or that split exact hypotheses.
	experiments int
	// testRounds is how often experiments and search alternate if no hypothesis is exact.
	testRounds int
	// A likely mistake needs minSupport supporting experiments, supportPerNoise supporting runs for
	// each that fits neither it nor its absence, and supportPerDecoy for each that contradicts the
	// decoy beside it.
	minSupport, supportPerNoise, supportPerDecoy int
	// A field is blamed if it alone is wrong in minBlamed runs, and in blamedPercent of the wrong ones.
	minBlamed, blamedPercent int
}{
	runLoss: 32, wordLoss: 16, restLoss: 64, maxWrongWords: 4, margin: 300, longRun: 100,
	firstRuns: 3, thoroughRuns: 5, wideRuns: 40, firstCommands: 130,
	rounds:  []struct{ runs, kept int }{{0, 96}, {7, 12}, {23, 3}},
	maxTies: 12, maxStarts: 3,
	experiments: 24, testRounds: 4, minSupport: 4, supportPerNoise: 6, supportPerDecoy: 3,
	minBlamed: 8, blamedPercent: 90,
}
