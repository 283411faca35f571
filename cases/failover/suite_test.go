package failover_test

import (
	"flag"

	"isrgrade/cases/failover"
)

var update = flag.Bool("update", false, "redraw the pictures of the scenes")

// track is the track under test.
var track = failover.Track()
