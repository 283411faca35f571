package config

import "isrgrade/grader/result"

// The defaults of the key output-penalty.
const (
	defaultOutputPenalty weight = "10"
	strictOutputPenalty  weight = "100" // A strict comparison is meant to fail every fault of output.
)

// WithOutputPenalty returns the configuration with the default of output-penalty filled in. The stored settings of a
// run lack it, so that the default still follows a later --strict.
func (c Config) WithOutputPenalty() Config {
	switch {
	case c.OutputPenalty != "":
	case c.Strict:
		c.OutputPenalty = strictOutputPenalty
	default:
		c.OutputPenalty = defaultOutputPenalty
	}
	return c
}

// outputPenalty returns the most that faults of output cost, or nil if they can cost all points.
func (c *Config) outputPenalty() (*result.Points, error) {
	penalty, err := ParsePoints(string(c.WithOutputPenalty().OutputPenalty))
	if err != nil || *penalty > result.Hundred {
		const advice = "give a percentage from 0 to 100 with at most two decimals, as in 10"
		remedy := adviceFor(string(c.OutputPenalty), advice)
		return nil, c.errorAt(result.OutputPenaltyKey, remedy, "it is %q", c.OutputPenalty)
	}
	if *penalty == result.Hundred {
		return nil, nil
	}
	return penalty, nil
}
