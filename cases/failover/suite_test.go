package failover_test

import (
	"flag"

	"isrgrade/cases/failover"
)

var update = flag.Bool("update", false, "draw the pictures of the scenes anew")

// track is the track under test.
var track = failover.Track()
