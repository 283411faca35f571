package tier

import "math"

// falseAlarm bounds the probability that one check of a rate fails by chance. It is small because `make eval` makes about 50
// such checks.
const falseAlarm = 1e-4

// MaxFailures returns how many failures a test should allow in a random sample, if each trial fails with the probability rate.
// That is the smallest count that a binomial variable exceeds with a probability below 1 in 10,000.
func MaxFailures(trials int, rate float64) int {
	if rate >= 1 {
		return trials
	}
	// The probability of exactly count failures is kept as a logarithm, because it underflows in a large sample.
	logExactly := float64(trials) * math.Log1p(-rate)
	atMost := 0.0
	for count := range trials {
		atMost += math.Exp(logExactly)
		if 1-atMost < falseAlarm {
			return count
		}
		logExactly += math.Log(float64(trials-count) / float64(count+1) * rate / (1 - rate))
	}
	return trials
}
