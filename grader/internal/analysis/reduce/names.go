package reduce

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/internal/lists"
	"isrgrade/reference"
)

// rename gives requests the ids 1, 2, 3 and records the names m1, m2, m3, as in the handouts, if the failure remains.
func (r *Reducer) rename(ctx context.Context) (bool, error) {
	if r.Sizes { // the failure may depend on their size
		return false, nil
	}
	for _, keepOrder := range []bool{false, true} {
		if renamed, err := r.try(ctx, withPlainNames(r.best.Trace, keepOrder)); renamed || err != nil {
			return renamed, err
		}
	}
	return false, nil
}

// withPlainNames numbers the requests and records as they appear or, with keepOrder, in the order of their present numbers.
func withPlainNames(trace *cases.Trace, keepOrder bool) *cases.Trace {
	config, commands := trace.Config, trace.Commands()
	config.Names = nil
	renumber(argsOfKind(trace.Model, commands, reference.ID), 1, keepOrder)
	renumber(argsOfKind(trace.Model, commands, reference.Name), 0, false)
	return repairTrace(trace.Model, config, commands)
}

func renumber(args []*int64, first int64, keepOrder bool) {
	var values []int64
	for _, arg := range args {
		values = lists.AppendNew(values, *arg)
	}
	if keepOrder {
		slices.Sort(values)
	}
	for _, arg := range args {
		*arg = first + int64(slices.Index(values, *arg))
	}
}
