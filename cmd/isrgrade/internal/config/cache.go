package config

import (
	"os"
	"path/filepath"
)

// CacheFile returns a path in the user's cache folder, or "" if there is no such folder.
func CacheFile(name string) string {
	folder, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(folder, "isrgrade", name)
}
