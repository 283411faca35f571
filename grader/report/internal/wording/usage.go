package wording

import "isrgrade/grader"

// Usage is the time and memory that a submission's cases used.
type Usage struct {
	CPUMS, WallMS int64 // total CPU and wall time of the cases, in milliseconds
	PeakRSSKB     int64 // highest peak memory of any case, in KiB
}

// UsageOf returns the usage of the cases together.
func UsageOf(cases []grader.CaseResult) Usage {
	var used Usage
	for _, one := range cases {
		used.CPUMS += one.CPUMS
		used.WallMS += one.WallMS
		used.PeakRSSKB = max(used.PeakRSSKB, one.PeakRSSKB)
	}
	return used
}
