package export

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/versions"
)

// The folders and the variable are those of GitHub's images for Ubuntu.
func TestTheWorkflowFindsTheListedVersionsThatAreNotOnTheRunnersPath(t *testing.T) {
	root := t.TempDir()
	files, err := templateFiles("templates/github")
	if err == nil {
		err = Write(filepath.Join(root, "repository"), slices.Concat(files, languageFiles(githubLanguages)))
	}
	listed := filepath.Join(root, "Python", versions.Listed("Python").Version+".2", "x64", "bin")
	for _, folder := range []string{listed, filepath.Join(root, "node", "4.1.0", "x64", "bin")} {
		if err == nil {
			err = os.MkdirAll(folder, 0o755)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	command := exec.Command("bash", filepath.Join(root, "repository", githubLanguages, "preinstalled.sh"), root)
	command.Env = []string{
		"PATH=/usr/bin:/bin", "RUNNER_TOOL_CACHE=" + root, "JAVA_HOME_8_X64=/old",
		"JAVA_HOME_" + versions.Listed("Java").Version + "_X64=/jdk",
	}
	out, err := command.CombinedOutput()
	// This machine may have the listed GCC, whose links are then in root.
	got := slices.DeleteFunc(strings.Fields(string(out)), func(folder string) bool { return folder == root })
	if want := []string{listed, "/jdk/bin"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q (%v), want %q", got, err, want)
	}
}
