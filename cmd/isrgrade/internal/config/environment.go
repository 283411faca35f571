package config

import (
	"os"
	"time"

	"isrgrade/cmd/isrgrade/internal/usage"
)

// LocateTimeVariable is the environment variable that sets the wall time of the search for the faulty line.
const LocateTimeVariable = "ISRGRADE_LOCATE_TIME"

// LocateTime returns the value of LocateTimeVariable, or 0 if it is not set.
func LocateTime() (time.Duration, error) {
	text := os.Getenv(LocateTimeVariable)
	if text == "" {
		return 0, nil
	}
	budget, err := time.ParseDuration(text)
	if err != nil || budget <= 0 || budget > time.Hour {
		return 0, usage.Errorf("%s is %q; give a positive time of at most 1h, such as 90s or 2m", LocateTimeVariable, text)
	}
	return budget, nil
}
