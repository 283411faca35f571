package export

import (
	"os/exec"
	"strings"
	"testing"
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
