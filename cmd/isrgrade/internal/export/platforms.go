package export

import (
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"time"

	"isrgrade/cmd/isrgrade/internal/autograde"
	"isrgrade/grader/result"
	"isrgrade/runner/toolchain/versions"
)

//go:embed templates
var templates embed.FS

// templateFiles returns the files in a folder of templates. All but Markdown and YAML are executable. The
// arguments in pairs alternate between a placeholder and the value that replaces it.
func templateFiles(dir string, pairs ...string) ([]File, error) {
	var files []File
	err := fs.WalkDir(templates, dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := templates.ReadFile(name)
		text = []byte(strings.NewReplacer(pairs...).Replace(string(text)))
		mode := fs.FileMode(0o755)
		if slices.Contains([]string{".md", ".yml", ".yaml"}, path.Ext(name)) {
			mode = 0o644
		}
		// The embed directive skips names that begin with a dot, so the templates spell the dot as
		// "dot-".
		name = strings.ReplaceAll(strings.TrimPrefix(name, dir+"/"), "dot-", ".")
		files = append(files, File{Name: name, Data: text, Mode: mode})
		return err
	})
	return files, err
}

// githubLanguages is hidden, so that its scripts are not taken for a student's program.
const githubLanguages = ".github/languages/"

// languageFiles returns the list of the languages' versions and the scripts that install them, as files in folder. They
// are apart from the files that instructors edit, so that an update can replace them.
func languageFiles(folder string) []File {
	var files []File
	entries, _ := versions.Files.ReadDir(".") // Embedded files can always be read.
	for _, entry := range entries {
		text, _ := versions.Files.ReadFile(entry.Name())
		files = append(files, plainFile(path.Join(folder, entry.Name()), text))
	}
	return files
}

func wholeSeconds(d time.Duration) string { return fmt.Sprintf("%.0f", d.Seconds()) }

// GitHub returns the files of a GitHub Actions workflow, without the executable. With --config, they include the
// assignment's isrgrade.yaml, which the workflow's check finds in the root of the repository.
func GitHub(a Assignment) ([]File, error) {
	// The workflow always passes --dialect, so that a student cannot choose another format of input and
	// output.
	dialectName, settingsFiles := dialectExport(a.Track().Model)
	command := "check --track " + a.Track().ID + " --format github --dialect " + dialectName
	files, err := templateFiles("templates/github", "check --format github", command)
	if err != nil {
		return nil, err
	}
	if a.HasConfigFile() {
		settingsFiles, err = a.PublicFiles()
	}
	return slices.Concat(files, languageFiles(githubLanguages), settingsFiles), err
}

// Gradescope returns the files of a Gradescope autograder, without the executable.
// configFiles are those that [Assignment.GradingFiles] returns.
func Gradescope(configFiles []File, total result.Total, visibility string, deadline time.Duration) ([]File, error) {
	files, err := templateFiles("templates/gradescope", "LANGUAGES_FOLDER", autograde.GradescopeLanguages,
		"TOTAL_POINTS", total.String(), "HIDDEN_VISIBILITY", visibility, "DEADLINE_SECONDS", wholeSeconds(deadline))
	return slices.Concat(files, languageFiles("languages"), configFiles), err
}

// Classroom50 returns the files of a Classroom 50 autograder, in the folders autograder/ and template/.
// Classroom 50 fetches at most 10 MiB of an autograder, which is too little for the executable. The
// executable therefore goes into the students' template repository, and the autograder holds its
// checksum.
func Classroom50(configFiles []File, total result.Total, binary File, deadline time.Duration) ([]File, error) {
	files, err := templateFiles("templates/classroom50", "TOTAL_HUNDREDTHS", fmt.Sprint(int64(total.Max())),
		"BINARY_SHA256", fmt.Sprintf("%x", sha256.Sum256(binary.Data)), "DEADLINE_SECONDS", wholeSeconds(deadline))
	for _, file := range slices.Concat(languageFiles("languages"), configFiles) {
		file.Name = "autograder/" + file.Name
		files = append(files, file)
	}
	binary.Name = "template/" + binary.Name
	return append(files, binary), err
}
