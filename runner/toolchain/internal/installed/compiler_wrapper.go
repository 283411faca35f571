package installed

import (
	"context"
	"regexp"

	"isrgrade/internal/debuglog"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// wrappedCompilerPaths returns the installation of the gcc or clang that the script at path starts. It returns nil if
// path is not a script. The script remains the tool that builds, because it may add flags that the compiler needs.
func wrappedCompilerPaths(ctx context.Context, path string) []string {
	head, err := fileinfo.HeadOf(path)
	if err != nil || fileinfo.KindOf(head) != fileinfo.ScriptFile {
		return nil
	}
	// The script is asked in "/", so that no file of the user's project chooses what becomes readable.
	_, details, err := RunUnconfined(ctx, "/", path, []string{"-v"})
	if err != nil {
		debuglog.Fallback(ctx, "the compiler that "+path+" starts", err)
		return nil
	}
	if gcc := regexp.MustCompile(`(?m)^COLLECT_GCC=(/.*)$`).FindSubmatch(details); gcc != nil {
		return fileinfo.InstallationPaths(string(gcc[1]))
	}
	if folder := regexp.MustCompile(`(?m)^InstalledDir: (/.*)$`).FindSubmatch(details); folder != nil {
		return fileinfo.InstallationPaths(string(folder[1]) + "/clang")
	}
	return nil
}
