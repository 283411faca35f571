package mistakesearch

// tuning holds every constant that trades accuracy for time. It is never written. After a change,
// run `make eval-accuracy` with a new SEED.
var tuning = struct {
	// The loss measures how badly a hypothesis fits a run. For a run that is not reproduced, it is the sum
	// of runLoss, wordLoss for each wrong word in the first wrong line (up to maxWrongWords), and restLoss
	// times the fraction of the output from that line on. Counting words lets the search see progress when
	// several mistakes affect the same line.
	runLoss, wordLoss, restLoss int
	maxWrongWords               int
	// margin is the most by which the search may worsen the loss to escape from a local minimum. Scoring of
	// a candidate stops once it is this far behind.
	margin int
	// A run with at least longRun commands counts as long, and is scored after the short ones.
	longRun int

	// Candidate mutations are ranked in rounds (see successors.go). The first round uses only runs that the
	// hypothesis does not reproduce: firstRuns of them normally, thoroughRuns in a thorough search, and
	// wideRuns in [Search.wideMove]. In the first two cases, the runs may have at most firstCommands commands
	// in total.
	firstRuns, thoroughRuns, wideRuns int
	firstCommands                     int
	// rounds lists the extra runs of each later round, and how many candidates survive it.
	rounds []struct{ runs, kept int }
	// maxTies limits the candidates that survive a round by tying with the best.
	maxTies int
	// maxStarts limits the hypotheses from which hill climbing restarts in one attempt to escape from a
	// local minimum.
	maxStarts int

	// experiments limits the runs that are made to test one candidate mistake, or to choose among
	// hypotheses that all reproduce the runs so far.
	experiments int
	// testRounds is how often experiments and search alternate if no hypothesis reproduces every run.
	testRounds int
	// To be reported as "likely", a mistake needs at least minSupport supporting experiments. It also needs
	// supportPerNoise supporting runs for each run that fits the hypothesis neither with nor without the mistake, and
	// supportPerDecoy for each run that contradicts the hypothesis's decoy.
	minSupport, supportPerNoise, supportPerDecoy int
	// An output field is treated as unreliable (see [unreliableField]) if it is the only wrong field in at least
	// minUnreliableRuns runs, and these are at least unreliablePercent percent of the wrong runs.
	minUnreliableRuns, unreliablePercent int
}{
	runLoss: 32, wordLoss: 16, restLoss: 64, maxWrongWords: 4, margin: 300, longRun: 100,
	firstRuns: 3, thoroughRuns: 5, wideRuns: 40, firstCommands: 130,
	rounds:  []struct{ runs, kept int }{{0, 96}, {7, 12}, {35, 5}},
	maxTies: 12, maxStarts: 3,
	experiments: 24, testRounds: 4, minSupport: 4, supportPerNoise: 6, supportPerDecoy: 3,
	minUnreliableRuns: 8, unreliablePercent: 90,
}
