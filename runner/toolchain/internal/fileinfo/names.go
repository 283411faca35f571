package fileinfo

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
)

// These patterns recognize a backup or a test by its slash-separated path.
var (
	backupWord = regexp.MustCompile(`(?:^|[^A-Za-z])(?i:old|bak|backups?|copy|kopie|copie|copia|orig|tempCodeRunnerFile)(?:[^A-Za-z]|$)` +
		`|[a-z](?:Old|Backup|Copy)\d*\.|\(\d+\)\.`)
	backupSuffix = regexp.MustCompile(`(?i)(?:~|\.(?:bak|backup|old|orig|save)\d*)$`)
	numberedCopy = regexp.MustCompile(`^(.+) ?\(\d+\)(\.[^.]*)$`)
	testWord     = regexp.MustCompile(`(?i:(?:^|[^a-z])tests?(?:[^a-z]|$))|[a-z]Tests?\.|(?:^|/)Test[A-Z]`)
)

// IsBackup reports whether a path is named like a backup copy, as leader_old.c, "leader (1).c" and leader.c.bak are.
func IsBackup(name string) bool {
	return backupWord.MatchString(name) || backupSuffix.MatchString(name)
}

// WithoutBackupSuffix turns a name such as leader.c.bak into leader.c.
func WithoutBackupSuffix(name string) string { return backupSuffix.ReplaceAllString(name, "") }

// WithoutNumberedCopies removes a name such as "leader (1).py" if "leader.py" is also in names. The name does
// not show which file is newer, so the original is kept.
func WithoutNumberedCopies(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		groups := numberedCopy.FindStringSubmatch(name)
		return groups != nil && slices.Contains(names, strings.TrimSpace(groups[1])+groups[2])
	})
}

// IsTest reports whether a path is named like a test, as tests/a.c and LeaderTest.java are.
func IsTest(name string) bool { return testWord.MatchString(name) }

// IsOutput reports whether a path is in a folder that usually holds build output.
func IsOutput(name string) bool {
	return slices.ContainsFunc(strings.Split(path.Dir(name), "/"), osfile.IsOptionalFolder)
}

// IsTestBackupOrOutput reports whether a path is a test, a backup or build output, and so probably no part of the solution.
func IsTestBackupOrOutput(name string) bool { return IsTest(name) || IsBackup(name) || IsOutput(name) }

// ComparePenalties ranks two candidates, such as files, by their penalties. The slices a and b have one element for each
// possible drawback, the most serious first, which is true if the candidate has that drawback. The first difference
// decides. The result is -1 if a is better, 1 if b is better, and 0 if they are equal.
func ComparePenalties(a, b []bool) int {
	for i := range a {
		if a[i] && !b[i] {
			return 1
		}
		if b[i] && !a[i] {
			return -1
		}
	}
	return 0
}

// AsArgument prefixes path with "./" if it would otherwise be read as a flag.
func AsArgument(path string) string {
	if strings.HasPrefix(path, "-") {
		return "./" + path
	}
	return path
}
