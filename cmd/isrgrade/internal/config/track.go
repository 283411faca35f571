package config

import (
	"cmp"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/reference"
	"isrgrade/runner/toolchain"
)

// FindTrack returns the track with this id, or the default track for "".
func FindTrack(id string) (cases.Track, bool) {
	exercise, found := tracks.Find(cmp.Or(id, tracks.Default))
	return exercise.Track, found
}

// DialectOfFolder returns the name of the default dialect for a folder. That is dialect.Course in or
// below a folder of the course "Build Kafka", and reference.Handout anywhere else.
func DialectOfFolder(folder string) string {
	if folder == "" {
		return reference.Handout
	}
	courseFolder := toolchain.CourseAround(folder)
	if course, _, _ := toolchain.ReadCourse(courseFolder); courseFolder != "" && !course.IsOther() {
		return dialect.Course
	}
	return reference.Handout
}

// RecognizeDialect returns the built-in dialect that the start of a trace is written in. The track must exist.
func RecognizeDialect(trackID string, start []byte) string {
	track, _ := FindTrack(trackID)
	return dialect.Recognize(track, start)
}

// InOtherDialect returns the track, in the same edition, in the built-in dialect that it does not use. If it uses the
// handout's dialect, that is the course's dialect; otherwise it is the handout's dialect. The second
// result is false if the track supports no dialects.
func InOtherDialect(track *cases.Track) (other gen.Exercise, found bool) {
	other, _ = tracks.Find(track.ID)
	other.Files, other.FairFiles = track.Files, track.FairFiles
	if track.Dialect != nil { // nil means the handout's dialect
		return other, true
	}
	var err error
	other.Track, err = dialect.Open(other.Track, dialect.Course)
	return other, err == nil
}
