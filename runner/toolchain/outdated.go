package toolchain

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// outdatedNote returns a note if file is an executable that is older than a source of the same name beside it, or nil.
func outdatedNote(file string) []string {
	built, err := os.Stat(file)
	if err != nil || !built.Mode().IsRegular() {
		return nil
	}
	if head, _ := fileinfo.HeadOf(file); fileinfo.KindOf(head) != fileinfo.NativeFile {
		return nil
	}
	for _, language := range []string{"C", "C++", "Go", "Rust"} {
		for _, extension := range lang.Named(language).Extensions {
			source := strings.TrimSuffix(file, filepath.Ext(file)) + extension
			if info, err := os.Stat(source); err == nil && info.ModTime().After(built.ModTime()) {
				return []string{fmt.Sprintf("The executable %q is older than %q, so it may lack your latest changes. "+
					"Build it again, or check the source instead.", filepath.Base(file), filepath.Base(source))}
			}
		}
	}
	return nil
}
