package manifest

import (
	"path/filepath"

	"isrgrade/internal/osfile"
)

// Relocate returns the present place of a file that the run has read, given that of the output folder. If the folder
// around both has been copied or moved, that is the file in the new folder. Otherwise it returns path.
func (m Manifest) Relocate(path, out string) string {
	before, now := m.Out, osfile.RealPath(out)
	// Releases up to 2.0.0 did not store Out. An output folder of this name beside the settings file is the original.
	if guess := filepath.Join(filepath.Dir(m.Config.Path), filepath.Base(now)); before == "" && osfile.Exists(guess) {
		before = osfile.RealPath(guess)
	}
	from, to := filepath.Dir(before), filepath.Dir(now)
	if !filepath.IsAbs(path) || !filepath.IsAbs(from) || m.Out == "" && m.Config.Path == "" || from == to {
		return path
	}
	for filepath.Base(from) == filepath.Base(to) && from != filepath.Dir(from) {
		from, to = filepath.Dir(from), filepath.Dir(to)
	}
	inside, err := filepath.Rel(from, osfile.RealParentPath(path))
	if err != nil || !filepath.IsLocal(inside) || !osfile.Exists(filepath.Join(to, inside)) {
		return path
	}
	return filepath.Join(to, inside)
}
