package e2e

import (
	"encoding/json"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/internal/testing/tier"
)

// A keySample is a program whose result has keys that other results omit.
type keySample struct {
	name, file, source string
	flags              []string
	// shows holds keys that an earlier release must write for the program. Without them it no longer serves its purpose.
	shows []string
}

func keySamples(t *testing.T) []keySample {
	t.Helper()
	right := sourceOf(t, "submissions/isr/accepted/leader.c")
	const appendCode, printedOffsets = "leo[0] += a;", "now, leo[0], hw,"
	edited := func(from, to string) string {
		if strings.Count(right, from) != 1 {
			t.Fatalf("leader.c must have %q once", from)
		}
		return strings.Replace(right, from, to, 1)
	}
	firstStage := []string{"--stage", "1"}
	// Without this flag, releases up to 1.13.0 stop after two failed stages. "endless output" has the keys of a stop.
	all := []string{"--all"}
	return []keySample{
		{"right", "leader.c", right, nil, []string{"cases[].verdict"}},
		{"named mistake", "leader.c", sourceOf(t, "submissions/isr/wrong_answer/shrink-at-limit.c"), nil, []string{"mistakes[].counterexample.trace"}},
		{"line of a mistake", "leader.py", sourceOf(t, "submissions/isr/wrong_answer/shrink-at-limit.py"), []string{"--show-fix"}, []string{"locations[].line"}},
		{"wrong after one command", "leader.c", edited(appendCode, "leo[0] += a - a / 3;"), firstStage, []string{"remaining.after"}},
		{"two equal fields", "leader.c", edited(printedOffsets, "now, leo[0] | 64, leo[0] | 64,"), firstStage, []string{"remaining.always"}},
		{"lost offset", "leader.c", edited("leo[f] = offset;", ""), all, []string{"behavior[].hint"}},
		{"fault under a condition", "leader.c", edited(appendCode, "leo[0] += a + (count > 3 ? 17 : 0);"), nil, []string{"fails_when.slips"}},
		{"starter", "leader.c", call(t, "starter", "c").out, all, []string{"next_stage"}},
		{"endless output", "leader.c", "#include <stdio.h>\nint main(void) { for (;;) puts(\"t=0\"); }\n", nil,
			[]string{"not_run", "not_run_because", "stages[].not_run"}},
		{"silent", "leader.c", "int main(void) { return 0; }\n", firstStage, []string{"io_error.id"}},
		{"crash", "leader.py", "raise KeyError(7)\n", firstStage, []string{"cases[].evidence.stderr"}},
		{"syntax error", "leader.c", "int main(\n", nil, []string{"build.output"}},
	}
}

// supersededKeys returns the optional keys that releases up to 1.1.0 write for a sample only because they explain it less well.
// Other programs still get these keys, except "remaining.from", which no release has written since.
func supersededKeys(version, sample string) []string {
	if !strings.HasPrefix(version, "1.0.0") && version != "1.1.0" {
		return nil
	}
	return map[string][]string{
		"two equal fields": {"likeness"},
		"lost offset": {
			"remaining", "remaining.cases", "remaining.direction", "remaining.example", "remaining.field", "remaining.from", "remaining.times",
		},
	}[sample]
}

func TestEvalReleaseKeepsTheJSONKeysOfEarlierReleases(t *testing.T) {
	tier.Eval(t)
	needsReleaseTools(t)
	earlier := map[string]string{}
	for _, release := range earlierReleases(t) {
		earlier[release.version] = buildRelease(t, release.commit)
	}
	for _, sample := range keySamples(t) {
		t.Run(sample.name, func(t *testing.T) {
			t.Parallel()
			now := sample.withFirstEdition(t).keys(t, binary)
			var released []string
			for version, isrgrade := range earlier {
				before := sample.keys(t, isrgrade)
				released = append(released, before...)
				if lost := withoutKeys(before, slices.Concat(now, supersededKeys(version, sample.name))); len(lost) > 0 {
					t.Errorf("release %s writes %q, and this one does not", version, lost)
				}
			}
			if unseen := withoutKeys(sample.shows, released); len(unseen) > 0 {
				t.Errorf("no earlier release writes %q for this program", unseen)
			}
		})
	}
}

// This program resembles shrink-at-limit, and 1.11.0 says so. Its other keys depend on how a release explains it.
func TestEvalReleaseKeepsTheKeyLikeness(t *testing.T) {
	tier.Eval(t)
	needsReleaseTools(t)
	source := strings.Replace(sourceOf(t, "submissions/isr/accepted/leader.c"), "> lag_max)", "> lag_max - 3 * i)", 1)
	keys := keySample{file: "leader.c", source: source}.keys(t, binary)
	if !slices.Contains(keys, "likeness") {
		t.Errorf("got the keys %q, want likeness among them", keys)
	}
}

// withFirstEdition selects the cases of the earlier releases. The cases decide whether some optional keys appear.
func (s keySample) withFirstEdition(t *testing.T) keySample {
	t.Helper()
	dir := t.TempDir()
	writeFile(t, dir, "grading.yaml", "suites: {edition: 1}\n")
	s.flags = slices.Concat(s.flags, []string{"--config", filepath.Join(dir, "grading.yaml")})
	return s
}

// keys checks the program with the given binary, and returns the paths of the result's keys.
func (s keySample) keys(t *testing.T, isrgrade string) []string {
	t.Helper()
	dir := t.TempDir()
	writeFile(t, dir, s.file, s.source)
	command := exec.CommandContext(t.Context(), isrgrade, slices.Concat([]string{"check", "--format", "json"}, s.flags, []string{s.file})...)
	command.Dir = dir
	command.Env = append(os.Environ(), "XDG_CACHE_HOME="+filepath.Join(dir, "cache")) // the releases must not share a history
	// In C, the search for the line compiles every edit, and finds no further keys.
	if filepath.Ext(s.file) != ".c" {
		command.Env = append(command.Env, withSearch)
	}
	out, status := command.Output()
	if isrgrade != binary && command.ProcessState.ExitCode() == exit.Usage && len(s.flags) > 0 {
		s.flags = nil // the release is older than the flag
		return s.keys(t, isrgrade)
	}
	var result any
	if err := json.Unmarshal(out, &result); err != nil {
		t.Fatalf("%s check: %v, and no JSON result: %v", isrgrade, status, err)
	}
	paths := map[string]bool{}
	addKeyPaths(paths, "", result)
	// These keys depend on the speed of the machine.
	delete(paths, "search_note")
	delete(paths, "search_timed_out")
	return slices.Sorted(maps.Keys(paths))
}

// addKeyPaths adds the path of each key in a JSON value, such as "cases[].evidence.trace".
func addKeyPaths(paths map[string]bool, prefix string, value any) {
	switch value := value.(type) {
	case map[string]any:
		for key, inner := range value {
			path := strings.TrimPrefix(prefix+"."+key, ".")
			paths[path] = true
			addKeyPaths(paths, path, inner)
		}
	case []any:
		for _, element := range value {
			addKeyPaths(paths, prefix+"[]", element)
		}
	}
}

func withoutKeys(keys, others []string) []string {
	return slices.DeleteFunc(slices.Clone(keys), func(key string) bool { return slices.Contains(others, key) })
}

func needsReleaseTools(t *testing.T) {
	t.Helper()
	for _, tool := range []string{"cc", "make", "python3", "git", "tar"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skipf("the comparison needs %s: %v", tool, err)
		}
	}
}

func buildRelease(t *testing.T, commit string) string {
	t.Helper()
	dir := t.TempDir()
	mustRunIn(t, root, "git", "archive", "-o", filepath.Join(dir, "release.tar"), commit)
	mustRunIn(t, dir, "tar", "-xf", "release.tar")
	mustRunIn(t, dir, "go", "build", "-trimpath", "-buildvcs=false", "-o", "isrgrade", "./cmd/isrgrade")
	return filepath.Join(dir, "isrgrade")
}

func mustRunIn(t *testing.T, dir string, words ...string) {
	t.Helper()
	command := exec.CommandContext(t.Context(), words[0], words[1:]...)
	command.Dir, command.Env = dir, append(os.Environ(), "CGO_ENABLED=0")
	if out, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", strings.Join(words, " "), err, out)
	}
}
