package main

import (
	"fmt"
	"io"
	"slices"
	"text/tabwriter"
)

func writeTable(w io.Writer, all []outcome) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	share := func(title string, group []outcome, test func(outcome) bool) {
		if len(group) > 0 {
			n := len(where(group, test))
			fmt.Fprintf(table, "%s\t%d of %d\t%.1f%%\n", title, n, len(group), 100*float64(n)/float64(len(group)))
		}
	}
	of := func(classes ...string) []outcome {
		return where(all, func(o outcome) bool { return slices.Contains(classes, o.class) })
	}
	faulty := of(listedSlip, otherSlip, misconception)
	reports := where(faulty, func(o outcome) bool { return o.Divergence != nil })
	wrong := func(o outcome) bool { return o.wrong }

	share("faulty line reported: slips of listed kinds", of(listedSlip), outcome.found)
	share("faulty line reported: slips of other kinds", of(otherSlip), outcome.found)
	share("faulty line reported: all slips", of(listedSlip, otherSlip), outcome.found)
	share("faulty line reported: misconceptions", where(of(misconception), func(o outcome) bool { return !o.missing }), outcome.found)
	share("neighbouring line reported: missing code", where(faulty, func(o outcome) bool { return o.missing }), outcome.found)
	share("variable reported: all faulty programs", faulty, func(o outcome) bool { return o.Divergence != nil })
	share("variable really wrong: all reports", reports, wrong)
	share("  judged by replay", where(reports, func(o outcome) bool { return o.replayed }), wrong)
	share("  judged by labels", where(reports, func(o outcome) bool { return !o.replayed }), wrong)
	share("location given: right programs", of(right), outcome.located)
	writeMedianCPU(table, "right", of(right))
	writeMedianCPU(table, "faulty", faulty)
	return table.Flush()
}

func writeMedianCPU(w io.Writer, title string, group []outcome) {
	var seconds []float64
	for _, o := range group {
		seconds = append(seconds, o.cpu.Seconds())
	}
	slices.Sort(seconds)
	if n := len(seconds); n > 0 {
		fmt.Fprintf(w, "median CPU time: %s programs\t%.1f s\n", title, (seconds[(n-1)/2]+seconds[n/2])/2)
	}
}

func where(all []outcome, test func(outcome) bool) []outcome {
	return slices.DeleteFunc(slices.Clone(all), func(o outcome) bool { return !test(o) })
}
