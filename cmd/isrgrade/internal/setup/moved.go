package setup

import (
	"path/filepath"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/internal/osfile"
)

// An assignment's folder that was moved or copied is judged by its own files. All commands find them here, so that
// batch grades with the files that fill has compared.

// LastFile returns the settings file of the last run, or its copy, as [config.Recheck] does.
func LastFile(state *session.StoredState) manifest.ConfigFile {
	read := state.ConfigFile()
	read.Path = state.Relocate(read.Path)
	return config.Recheck(read)
}

// followAssignment returns the stored settings of the output folder out with the present paths of their files.
func followAssignment(out string, state *session.StoredState, settings config.Config) config.Config {
	settings.Relocate(state.Relocate)
	read := LastFile(state)
	if !read.IsGone {
		return settings
	}
	// The output folder does not show the move if it is outside the assignment's folder, or of an older release.
	near := likelyFile(out, read)
	isSame := near != "" && !config.Recheck(manifest.ConfigFile{Path: near, Digest: read.Digest}).Changed
	if home := filepath.Dir(near); isSame || osfile.Within(osfile.RealPath(out), osfile.RealPath(home)) {
		settings.FollowMove(filepath.Dir(read.Path), home)
	}
	return settings
}

// MovedKeys returns the keys for which cfg has the stored setting, but with the present path of its file.
func MovedKeys(out string, state *session.StoredState, stored, cfg config.Config) (moved []string) {
	followed := followAssignment(out, state, stored)
	for _, key := range config.Keys() {
		path, isPath := followed.Field(key).(*string)
		if isPath && *path != *stored.Field(key).(*string) && *path == *cfg.Field(key).(*string) {
			moved = append(moved, key.Name)
		}
	}
	return moved
}

// likelyFile returns the settings file that an output folder probably belongs to, if it has read none or that one is
// gone. It returns "" if there is none.
func likelyFile(out string, read manifest.ConfigFile) string {
	if moved := filepath.Join(out, "..", filepath.Base(read.Path)); read.IsGone && osfile.IsFile(moved) {
		return moved
	}
	return FileNear(filepath.Join(out, ".."), ".")
}
