package fileinfo

import (
	"archive/zip"
	"io"
	"path/filepath"
	"regexp"
	"strings"
)

var mainClass = regexp.MustCompile(`(?im)^Main-Class: `)

// IsRunnableJar reports whether a file is a .jar whose manifest names a main class, as "java -jar" requires.
func IsRunnableJar(file string) bool {
	if !strings.EqualFold(filepath.Ext(file), ".jar") || !IsFile(file) {
		return false
	}
	jar, err := zip.OpenReader(file)
	if err != nil {
		return false
	}
	defer jar.Close()
	for _, entry := range jar.File {
		if !strings.EqualFold(entry.Name, "META-INF/MANIFEST.MF") {
			continue
		}
		manifest, err := entry.Open()
		if err != nil {
			return false
		}
		text, err := io.ReadAll(io.LimitReader(manifest, MaxSourceText))
		return manifest.Close() == nil && err == nil && mainClass.Match(text)
	}
	return false
}
