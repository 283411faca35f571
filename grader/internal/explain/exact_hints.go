package explain

import (
	"context"

	"isrgrade/grader/internal/analysis/hints"
)

var exactHints = &analysis{
	name: "exact hints",
	doc:  "drops the hints on input and output that the named faults make needless",
	when: func(p *pass) bool { return p.exact },
	run: func(_ context.Context, p *pass) error {
		found := hints.ForExplained(p.runs)
		p.hints, p.hasIOError = &found, found.FixFirst != nil
		return nil
	},
}
