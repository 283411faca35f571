// Package tracks is the list of all tracks. It is the one place outside the tracks'
// own folders that names them.
package tracks

import (
	"isrgrade/cases"
	"isrgrade/cases/failover"
	"isrgrade/cases/gen"
	"isrgrade/cases/isr"
	"isrgrade/cases/kafka"
	"isrgrade/cases/produce"
)

// Default is the id of the default track.
const Default = "isr"

// list returns the tracks in teaching order. Building a track is slow, so each entry holds a
// function that builds it on demand.
func list() []entry {
	return []entry{
		{"isr", isr.Exercise},
		{"produce", produce.Exercise},
		{"kafka", kafka.Exercise},
		{"failover", failover.Exercise},
	}
}

type entry struct {
	id       string
	exercise func() gen.Exercise
}

// IDs returns the ids of the tracks in teaching order.
func IDs() []string {
	var ids []string
	for _, track := range list() {
		ids = append(ids, track.id)
	}
	return ids
}

// Exercises returns the tracks in teaching order.
func Exercises() []gen.Exercise {
	var all []gen.Exercise
	for _, track := range list() {
		all = append(all, track.exercise())
	}
	return all
}

// All returns the tracks without their generators.
func All() []cases.Track {
	var all []cases.Track
	for _, exercise := range Exercises() {
		all = append(all, exercise.Track)
	}
	return all
}

// Find returns the track with this id.
func Find(id string) (gen.Exercise, bool) {
	for _, track := range list() {
		if track.id == id {
			return track.exercise(), true
		}
	}
	return gen.Exercise{}, false
}
