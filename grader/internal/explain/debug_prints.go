package explain

import (
	"context"

	"isrgrade/grader/internal/trial"
)

var debugPrints = &analysis{
	name: "debug prints",
	doc:  "removes debug prints from the runs, so that the later analyses see only the replies",
	when: (*pass).isWrong,
	run: func(_ context.Context, p *pass) error {
		clean, found := trial.WithoutDebugPrints(p.runs)
		if p.onlyDebugPrints = trial.CountFailures(clean) == 0; !p.onlyDebugPrints {
			p.runs, p.probeRuns, p.SkipDebugPrints = clean, p.UsableRuns(clean), found
		}
		return nil
	},
}
