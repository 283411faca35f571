package export

import (
	"os/exec"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/starter"
)

// fakeApt stands in for the commands of setup.sh that would change the machine.
const fakeApt = `apt-get() { echo "$*"; }
apt-cache() { printf '%s\n' $PACKAGES | { grep -E "$3" || true; } | sed 's/$/ - a package/'; }
ln() { echo "ln $*"; }
chmod() { :; }
`

func TestSetupInstallsCMakeAndTheNewestJDKAndGo(t *testing.T) {
	if _, err := exec.LookPath("bash"); err != nil {
		t.Skip("needs bash to run setup.sh")
	}
	script, err := templates.ReadFile("templates/gradescope/setup.sh")
	if err != nil {
		t.Fatal(err)
	}
	for packages, wants := range map[string][]string{
		"golang-1.9-go golang-1.22-go golang-1.18-go openjdk-21-jdk-headless openjdk-11-jdk-headless openjdk-17-jdk-headless": {
			" golang-1.22-go\n", " openjdk-21-jdk-headless\n", " /usr/lib/go-1.22/bin/go /usr/local/bin/go\n",
		},
		"openjdk-11-jdk-headless": {" golang-go\n", " default-jdk-headless\n", " cmake "},
	} {
		text := "PACKAGES='" + packages + "'\n" + fakeApt + strings.ReplaceAll(string(script), "/autograder/source/isrgrade", "true")
		out, err := exec.Command("bash", "-c", text).CombinedOutput()
		for _, want := range wants {
			if err != nil || !strings.Contains(string(out), want) {
				t.Errorf("with %s: %v; want %q in\n%s", packages, err, want, out)
			}
		}
	}
}

// A handout offers the languages of the starters, and no others.
func TestSetupInstallsEveryLanguageThatStudentsAreOffered(t *testing.T) {
	script, err := templates.ReadFile("templates/gradescope/setup.sh")
	if err != nil {
		t.Fatal(err)
	}
	packages := map[string]string{
		"python": " python3 ", "javascript": " nodejs ", "c": " gcc ", "c++": " g++ ", "rust": " rustc",
		"java": "default-jdk-headless", "go": "golang-go",
	}
	for _, language := range starter.Languages() {
		if name, known := packages[language]; !known || !strings.Contains(string(script), name) {
			t.Errorf("setup.sh does not install %s", language)
		}
	}
}
