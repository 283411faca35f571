package submission

import (
	"fmt"
	"path"
	"path/filepath"
	"slices"

	"isrgrade/grader/internal/intake"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// settingsOf returns what the nearest isrgrade.yaml in or above a candidate's folder says, or nil. It looks only within the
// submission.
func (p *pipeline) settingsOf(c intake.Candidate) *result.FolderSettings {
	if p.ReadSettings == nil || c.Part.Path == "" {
		return nil
	}
	folder := "."
	if c.Submission.Program != nil {
		folder = path.Clean(c.Submission.Program.Name)
	}
	for ; ; folder = path.Dir(folder) {
		dir := filepath.Join(c.Part.Path, folder)
		found, isRead := p.folderSettings[dir]
		if !isRead {
			if found = p.ReadSettings(dir); found != nil {
				found.File = path.Join(c.Part.Label, folder, found.File)
			}
			p.folderSettings[dir] = found
		}
		if found != nil || folder == path.Dir(folder) {
			return found
		}
	}
}

// HandedInSettings returns what the isrgrade.yaml of a program for this exercise says, or nil. It runs nothing.
func (g Grader) HandedInSettings(staged intake.Staged) *result.FolderSettings {
	p := pipeline{Grader: g, folderSettings: map[string]*result.FolderSettings{}}
	for _, c := range staged.Candidates {
		if found := p.settingsOf(c); found != nil && found.Track == g.Suite.Track().ID {
			return found
		}
	}
	return nil
}

// passOverOtherExercises drops the programs in folders for other exercises, if there is one in a folder for this exercise.
func (p *pipeline) passOverOtherExercises() {
	track := p.Suite.Track().ID
	isForThis := func(c intake.Candidate) bool { return p.settingsOf(c) != nil && p.settingsOf(c).Track == track }
	if len(p.staged.Candidates) == 1 || !slices.ContainsFunc(p.staged.Candidates, isForThis) {
		return
	}
	p.staged.Candidates = slices.DeleteFunc(slices.Clone(p.staged.Candidates), func(c intake.Candidate) bool {
		found := p.settingsOf(c)
		if found == nil || found.Track == track {
			return false
		}
		note := fmt.Sprintf("%s is for the exercise %s, so the programs that belong to it were passed over.", found.File, found.Track)
		p.staged.Notes = lists.AppendNew(slices.Clip(p.staged.Notes), note)
		p.passedOver = append(p.passedOver, c)
		return true
	})
}

// withFolderSettings records the isrgrade.yaml of the graded program, and tells the student if it is for another exercise.
func (p *pipeline) withFolderSettings(r result.Result, graded intake.Candidate) result.Result {
	if p.Local { // a local check has taken its settings from that file
		return r
	}
	r.FolderSettings = p.settingsOf(graded)
	if clause := r.ForOtherTrack(); clause != "" {
		r.Notes = slices.Concat([]string{"Your " + clause + ". Check that you have handed in the right folder."}, r.Notes)
	}
	return r
}
