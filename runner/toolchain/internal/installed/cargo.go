package installed

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

// LinkCargoCache links the user's Cargo downloads into home, the build's CARGO_HOME, and returns
// the folders that must be readable.
func LinkCargoCache(home string) ([]string, error) {
	userHome, _ := os.UserHomeDir() // if this fails, the path is relative and the loop below skips it
	userCargo := cmp.Or(os.Getenv("CARGO_HOME"), filepath.Join(userHome, ".cargo"))
	var reads []string
	for _, name := range []string{"registry/index", "registry/cache", "git/db"} {
		folder, link := filepath.Join(userCargo, name), filepath.Join(home, name)
		if !filepath.IsAbs(folder) || !fileinfo.IsFolder(folder) {
			continue
		}
		if err := os.MkdirAll(filepath.Dir(link), 0o755); err != nil {
			return nil, fmt.Errorf("making Cargo's folder: %w", err)
		}
		// Windows may refuse to create the link. If the program needs the downloads, its build then
		// fails with a message that names the missing package.
		if os.Symlink(folder, link) == nil {
			reads = append(reads, folder)
		}
	}
	settings := cargoMirrors(cmp.Or(fileinfo.TextOf(filepath.Join(userCargo, "config.toml")), fileinfo.TextOf(filepath.Join(userCargo, "config"))))
	if err := os.WriteFile(filepath.Join(home, "config.toml"), []byte(settings), 0o644); err != nil {
		return nil, fmt.Errorf("writing Cargo's settings: %w", err)
	}
	return reads, nil
}

// cargoMirrors returns the lines of Cargo's settings that configure a mirror. The build needs them
// because Cargo's cache is keyed by the mirror's URL. URLs with a user name or a query are omitted,
// since they may contain credentials.
func cargoMirrors(settings string) string {
	table := regexp.MustCompile(`^\[(?:source|registries)\.[\w"'-]+\]`)
	key := regexp.MustCompile(`^(?:replace-with|registry|index)\s*=\s*["'][^"'@?]*["']`)
	var kept strings.Builder
	inside := false
	for line := range strings.Lines(settings) {
		line = strings.TrimSpace(line)
		if strings.HasPrefix(line, "[") {
			inside = table.MatchString(line)
		}
		if text := cmp.Or(table.FindString(line), key.FindString(line)); inside && text != "" {
			kept.WriteString(text + "\n")
		}
	}
	return kept.String()
}
