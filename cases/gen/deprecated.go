package gen

import (
	"context"

	"isrgrade/reference"
)

// This file keeps the names of earlier releases compiling.

// Deprecated: Use Rand.
type Chance = Rand

// Deprecated: Use NewRand.
func NewChance(seed uint64, stream uint64) Rand { return NewRand(seed, stream) }

// Deprecated: Use SearchModel.
type World = SearchModel

// Deprecated: Use ExamModel.
type ExamWorld = ExamModel

// Deprecated: Use CustomModel.
func OwnWorld[C any](name string, config reference.Config, tour func(context.Context) (OwnTour[C], error), uniform func(C) reference.Command) ExamModel {
	return CustomModel(name, config, tour, uniform)
}

// Deprecated: Use Stats.
func (t *OwnTour[C]) Toured(name string) TourStats { return t.Stats(name) }

// Deprecated: Use TourStats.
type Toured = TourStats

// Deprecated: Use QuickModelsOnly.
func (e *Exercise) Quickly() *Exercise { return e.QuickModelsOnly() }

// Deprecated: Use Allows.
func (d *Draft) Teaches(verb int) bool { return d.Allows(verb) }

// Deprecated: Use IsEarlyStage.
func (d *Draft) Narrow() bool { return d.IsEarlyStage() }

// Deprecated: Use ReleaseLastSlot.
func (d *Draft) Finish() { d.ReleaseLastSlot() }
