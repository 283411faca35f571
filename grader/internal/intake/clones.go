package intake

import (
	"cmp"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/internal/intake/gitrepo"
	"isrgrade/grader/internal/table"
	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain"
)

// readGitHubClassroom reads the output of `gh classroom clone student-repos`: a folder named
// ASSIGNMENT-submissions that has a repository named ASSIGNMENT-USER for each student.
func readGitHubClassroom(folder string, items []dirItem) (layoutResult, error) {
	clones, others := splitClones(folder, items)
	if len(clones) <= len(others) {
		return layoutResult{}, nil
	}
	prefix := ""
	if assignment, found := strings.CutSuffix(filepath.Base(osfile.AbsPath(folder)), "-submissions"); found {
		prefix = assignment + "-"
	} else if len(clones) > 1 {
		prefix = sharedPrefix(studentsClones(clones), "-")
	}
	submissions := append(cloneSubmissions(folder, clones, prefix), plainSubmissions(folder, others)...)
	return layoutResult{submissions: withIDsFromNames(submissions), recognized: true}, nil
}

const classroom50Scores = "scores.csv"

// readClassroom50 reads the output of Classroom 50's `gh teacher download`: a file scores.csv, and a
// repository named CLASSROOM-ASSIGNMENT-USER for each student. By default they are in a folder named
// CLASSROOM-ASSIGNMENT_submissions_TIME.
func readClassroom50(folder string, items []dirItem) (layoutResult, error) {
	users := classroom50Users(filepath.Join(folder, classroom50Scores))
	assignment, _, named := strings.Cut(filepath.Base(osfile.AbsPath(folder)), "_submissions_")
	items = withoutFiles(items, classroom50Scores)
	clones, others := splitClones(folder, items)
	if len(clones) == 0 && users != nil { // the repositories were copied without their .git folders
		others = slices.DeleteFunc(others, func(item dirItem) bool {
			if item.isDir {
				clones = append(clones, item.name)
			}
			return item.isDir
		})
	}
	if len(clones) <= len(others) {
		return layoutResult{}, nil
	}
	prefix := sharedPrefix(studentsClones(clones), "-")
	if named && strings.HasPrefix(prefix, assignment+"-") {
		prefix = assignment + "-"
	} else if users == nil {
		return layoutResult{}, nil
	} else {
		prefix = prefixBefore(users, clones[0], prefix)
	}
	found := layoutResult{submissions: cloneSubmissions(folder, clones, prefix), recognized: true}
	found = found.withTable(folder, classroom50Scores).withStrays("Classroom 50", folder, others)
	found.submissions = withIDsFromNames(found.submissions)
	return found, nil
}

// classroom50Users returns the first column of scores.csv; nil if the file is not
// Classroom 50's.
func classroom50Users(file string) []string {
	text, err := readFileStart(file)
	if err != nil {
		return nil
	}
	for _, separator := range table.Separators(text) {
		rows, _ := table.Rows(text, separator) // The rows before a fault still identify the file.
		if len(rows) == 0 || rows[0].Text(0) != "username" {
			continue
		}
		users := []string{}
		for _, row := range rows[1:] {
			users = append(users, strings.ToLower(row.Text(0)))
		}
		return users
	}
	return nil
}

// prefixBefore shortens the common prefix of the repository names, so that what follows it in the given
// repository name is a known user name. The common prefix is too long if all user names start alike, as
// "cs-ada" and "cs-bob" do.
func prefixBefore(users []string, clone, prefix string) string {
	for i := range len(prefix) {
		if prefix[i] == '-' && slices.Contains(users, strings.ToLower(clone[i+1:])) {
			return prefix[:i+1]
		}
	}
	return prefix
}

// splitClones separates the names of the Git repositories from the other items.
func splitClones(folder string, items []dirItem) (clones []string, others []dirItem) {
	for _, item := range items {
		if item.isDir && gitrepo.IsClone(filepath.Join(folder, item.name)) {
			clones = append(clones, item.name)
		} else {
			others = append(others, item)
		}
	}
	return clones, others
}

func cloneSubmissions(folder string, clones []string, prefix string) []Submission {
	var submissions []Submission
	for _, clone := range clones {
		submissions = append(submissions, newSubmission(folder, cmp.Or(strings.TrimPrefix(clone, prefix), clone), clone))
	}
	return submissions
}

// studentsClones leaves out the clones that are evidently no student's, such as the template, because their names need
// not have the assignment's prefix.
func studentsClones(clones []string) []string {
	const minMajority = 3 // fewer user names may begin alike by chance
	isTemplate := regexp.MustCompile(`(?i)\b(template|starter|solution)\b`).MatchString
	if others := slices.DeleteFunc(slices.Clone(clones), isTemplate); len(others) > 1 {
		clones = others
	}
	byFirstWord := map[string][]string{}
	for _, clone := range clones {
		if word, _, found := strings.Cut(clone, "-"); found {
			byFirstWord[word] = append(byFirstWord[word], clone)
		}
	}
	for _, alike := range byFirstWord {
		if len(alike) >= minMajority && 2*len(alike) > len(clones) {
			return alike
		}
	}
	return clones
}

// ProgramFiles returns the files of a repository that can affect the grade; see [gitrepo.ProgramFilter]. A file that is
// named like a test counts only if there is no other source, because a student may call the program test.c.
func ProgramFiles(isExecutable map[string]bool) []string {
	all := slices.DeleteFunc(slices.Sorted(maps.Keys(isExecutable)), func(name string) bool {
		return !mayBePartOfProgram(name, isExecutable[name])
	})
	withoutTests := slices.DeleteFunc(slices.Clone(all), toolchain.IsTest)
	isSource := func(name string) bool { return path.Ext(name) != "" && toolchain.IsSource(name) }
	if slices.ContainsFunc(withoutTests, isSource) {
		return withoutTests
	}
	return all
}

func mayBePartOfProgram(name string, isExecutable bool) bool {
	const buildFiles = "CMakeLists.txt makefile GNUmakefile Cargo.toml go.mod package.json tsconfig.json pom.xml " +
		"pyproject.toml"
	switch {
	case strings.Contains("/"+name, "/."), toolchain.IsGrader(name):
		return false
	case toolchain.IsSource(sourceName(name)), slices.Contains(strings.Fields(buildFiles), path.Base(name)):
		return true
	case archive.Extension(name) != "", path.Ext(name) == ".jar":
		return true
	}
	return isExecutable && !IsDocument(name)
}

// withIDsFromNames marks the submissions of a folder in which no platform has given the ids.
func withIDsFromNames(submissions []Submission) []Submission {
	for i, s := range submissions {
		submissions[i].HasIDFromName = true
		submissions[i].IsClone = gitrepo.IsClone(s.Uploads[0].Path)
	}
	return submissions
}
