package build

import (
	"strings"
	"testing"

	"isrgrade/runner"
)

// The samples are what the tools print without a network, with host names replaced.
// Those of Gradle and NuGet come from their users' reports.
func TestCompileErrorNotesTheMissingNetwork(t *testing.T) {
	for _, test := range []struct {
		tool, output string
		want         bool
	}{
		{"go", "main.go:2:8: no required module provides package example.org/x; to add it:\n\tgo get example.org/x", true},
		{"pip", "ERROR: Could not find a version that satisfies the requirement numpy (from versions: none)\nERROR: No matching distribution found for numpy", true},
		{"pip, trying again", "WARNING: Retrying (Retry(total=4)) after connection broken by 'NewConnectionError(': Failed to establish a new connection: [Errno 101] network unreachable',)'", true},
		{"npm", "npm error code EAI_AGAIN\nnpm error syscall getaddrinfo", true},
		{"npm --offline", "npm error code ENOTCACHED\nnpm error request failed: cache mode is 'only-if-cached' but no cached response is available.", true},
		{"cargo", "warning: spurious network error (3 tries remaining): [6] Could not resolve hostname (Could not resolve host: example.org)", true},
		{"cargo --offline", "error: no matching package named `serde` found\nlocation searched: crates.io index", true},
		{"maven", "[ERROR] Could not transfer artifact org.apache.maven.plugins:maven-resources-plugin:pom:2.6 from/to central: Unknown host example.org: Temporary failure in name resolution", true},
		{"maven --offline", "[ERROR] Cannot access central in offline mode and the artifact has not been downloaded from it before.", true},
		{"gradle", "> Could not resolve all files for configuration ':compileClasspath'.\n   > Could not resolve com.google.guava:guava:33.0.0-jre.", true},
		{"gradle, a plugin", "- Plugin Repositories (could not resolve plugin artifact 'org.example:org.example.gradle.plugin:2.5.1')", true},
		{"gradle --offline", "> No cached version of com.google.guava:guava:33.0.0-jre available for offline mode.", true},
		{"gradle's wrapper", "Exception in thread \"main\" java.net.UnknownHostException: example.org", true},
		{"nuget", "/src/leader.csproj : error NU1301: Unable to load the service index for source https://example.org/v3/index.json.", true},
		{"gcc, an identifier that mentions the network", "leader.c:3:9: error: 'fetch_from_network' undeclared (first use in this function)", false},
		{"javac, an undefined name", "Leader.java:7: error: cannot find symbol\n  symbol: method resolve(int)", false},
		{"rustc", "error[E0433]: failed to resolve: use of undeclared type `HashMap`", false},
	} {
		failure := CompileError{Output: []byte(test.output)}
		if got := failure.Note() != ""; got != test.want {
			t.Errorf("%s: has a note about the network: %v, want %v", test.tool, got, test.want)
		}
	}
}

func TestCompileErrorAdvisesRenamingOnlyIfACapitalCIsLinkedAsC(t *testing.T) {
	for _, test := range []struct {
		language, file string
		want           bool
	}{{"C", "main.C", true}, {"C++", "main.C", false}, {"C", "main.c", false}} {
		failure := CompileError{Language: test.language, Command: []string{"cc", test.file}}
		if got := failure.Note(); strings.Contains(got, "Rename") != test.want {
			t.Errorf("%+v: got the note %q", test, got)
		}
	}
}

func TestABuildThatTakesTooLongIsNotBlamedOnAnOldVersion(t *testing.T) {
	failure := CompileError{Language: "Java", Version: "javac 17.0.11"}
	failure.Outcome.Ending = runner.WallLimit
	if got := failure.CourseNote(); got != "" {
		t.Errorf("got the note %q", got)
	}
}

func TestCompileErrorNotesANewerVersionInTheCourse(t *testing.T) {
	for _, test := range []struct{ language, version, want string }{
		{"Python", "Python 3.9.2", "Python 3.14"},
		{"Python", "Python 3.14.0", ""},
		{"Python", "", ""},
		{"Java", "javac 17.0.11", "Java 25"},
		{"Java", "javac 25", ""},
		{"C", "cc (Debian 12.2.0-14) 12.2.0", ""},
	} {
		failure := CompileError{Language: test.language, Version: test.version}
		failure.Outcome.Ending = runner.Exited
		if got := failure.CourseNote(); (got == "") != (test.want == "") || !strings.Contains(got, test.want) {
			t.Errorf("%q: the note is %q, want one with %q", test.version, got, test.want)
		}
	}
}
