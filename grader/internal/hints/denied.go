package hints

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/internal/osfile"
	"isrgrade/runner"
)

// The sandbox does not report what it denies, so denials are inferred from the program's error
// messages.
const (
	refusal  = `Operation not permitted|Permission denied|Read-only file system|EPERM|EACCES|EROFS|PermissionError|AccessDenied`
	notFound = `No such file|ENOENT|NoSuchFile|FileNotFound|not found|[Cc]an(no|')t (open|find)`
)

// DenialIn returns what a sandbox denied a failed run, or nil. It looks for hidden files only if
// local is set: another person's program must not learn which files exist.
func DenialIn(outcome runner.Outcome, spec runner.Spec, level runner.Level, local bool) *trial.Denial {
	if level < runner.LevelRestricted || len(outcome.Stderr) == 0 {
		return nil
	}
	stderr := string(outcome.Stderr[max(0, len(outcome.Stderr)-8<<10):])
	if local {
		for _, line := range regexp.MustCompile(`(?m)^.*(?:`+refusal+`|`+notFound+`).*$`).FindAllString(stderr, -1) {
			if path := hiddenPath(line, spec); path != "" {
				return &trial.Denial{Path: path, Local: true}
			}
		}
	}
	if regexp.MustCompile(refusal).MatchString(stderr) {
		return &trial.Denial{Local: local}
	}
	return nil
}

// hiddenPath returns a path in line that exists on this machine but not for the program.
func hiddenPath(line string, spec runner.Spec) string {
	visible := slices.Concat(spec.Read, []string{"/usr", "/bin", "/sbin", "/lib", "/lib64", "/nix", "/dev", "/proc", "/sys"})
	for _, match := range regexp.MustCompile(`'(/[^']+)'|"(/[^"]+)"|(?:^|[\s=(])(/[^\s:'",()]+)`).FindAllStringSubmatch(line, -1) {
		path := filepath.Clean(strings.Join(match[1:], ""))
		related := func(folder string) bool { return osfile.Within(path, folder) || osfile.Within(folder, path) }
		if _, err := os.Stat(path); err == nil && !slices.ContainsFunc(visible, related) {
			return path
		}
	}
	return ""
}

func isDenied(r *trial.Run) bool { return r.Denied != nil }

func denied(r *trial.Run) (string, bool) {
	const rules = "the sandbox denied something: a program may not open sockets (Python's multiprocessing does), write outside its working folder, or read other files"
	switch {
	case r.Denied == nil:
		return "", false
	case r.Denied.Path != "" && !r.Hidden:
		return fmt.Sprintf("the sandbox does not let the program use %q; to let it read there, add --allow-read with that path", r.Denied.Path), true
	case r.Denied.Local:
		return rules + ". --allow-read PATH lets it read a file or folder, and --confine limits lifts these rules for a program that you trust", true
	}
	return rules + " unless the grader names them with --allow-read", true
}
