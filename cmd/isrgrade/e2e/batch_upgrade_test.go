package e2e

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/rogpeppe/go-internal/txtar"

	"isrgrade/cases/dialect"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader"
	"isrgrade/internal/testing/fakemoodle"
	"isrgrade/internal/testing/tier"
)

// Each archive in testdata/upgrade holds a class and what a build of that commit wrote
// for it in /tmp/course, without the reports that are regenerated:
//
//	isrgrade batch --config grading.yaml --roster roster.csv --confine none sub -o graded
//
// and the same with --shard 1/2 -o shard-1 and --shard 2/2 -o shard-2. Both programs print
// fixed replies. Ann's also knows that release's hidden cases of seed 8, so it loses
// points on any others. From release 1.2.0 on, graded also has the title and the override of remembered.txtar.
// In 2.0.0 and 2.1.0, that override is in agreed.yaml, since fill compares the scores with their settings file.
// From 3.0.0 on, decide has made every decision.
// log.txtar, sheets.txtar, accepted.txtar and varied.txtar say how the folders with decisions, with filled sheets
// and with hidden variations were made, penalty.txtar those with faults of output, twenty.txtar the one with
// 20 points, late.txtar, ruled.txtar and sent.txtar those with late work, surprise.txtar the one of a send that
// stopped, and exports.txtar, edition.txtar, edition2.txtar, edition3.txtar and tracks.txtar the exports.
// Remove /tmp/course after writing an archive, because the folders remember that path and would read its files.
func TestIntegrationFoldersOfEarlierReleasesKeepTheirScores(t *testing.T) {
	tier.IntegrationAndEval(t)
	tools := t.TempDir() // without compilers, whose versions batch would ask for
	for _, name := range []string{"sh", "cat", "grep", "sed", "cksum"} {
		path, err := exec.LookPath(name)
		if err != nil {
			t.Skipf("the fixtures need %s: %v", name, err)
		}
		if err := os.Symlink(path, filepath.Join(tools, name)); err != nil {
			t.Fatal(err)
		}
	}
	releases := earlierReleases(t)
	for i, release := range releases {
		t.Run(release.commit, func(t *testing.T) {
			archive, err := txtar.ParseFile(filepath.Join("testdata", "upgrade", release.commit+".txtar"))
			if err != nil {
				t.Fatal(err)
			}
			testscript.Run(t, testscript.Params{
				Files:     upgradeScripts(t, releases, i),
				Condition: releaseCondition(releases, i),
				Cmds: map[string]func(*testscript.TestScript, bool, []string){
					"moodle": fakemoodle.ScriptCommand(), "readdress": scriptReaddress,
				},
				Setup: func(env *testscript.Env) error {
					env.Setenv("PATH", filepath.Dir(binary)+string(os.PathListSeparator)+tools)
					env.Setenv("XDG_CACHE_HOME", filepath.Join(env.WorkDir, "cache"))
					return errors.Join(txtar.Write(archive, env.WorkDir), makeExecutable(env.WorkDir))
				},
			})
		})
	}
}

// makeExecutable restores the modes of the files that an archive lists in executables.txt. A submission's digest
// covers them.
func makeExecutable(dir string) error {
	list, _ := os.ReadFile(filepath.Join(dir, "executables.txt")) // most archives have none
	for name := range strings.Lines(string(list)) {
		if err := os.Chmod(filepath.Join(dir, strings.TrimSpace(name)), 0o755); err != nil {
			return err
		}
	}
	return nil
}

// upgradeScripts returns the scripts to run on the folders of one of the releases. Every release gets open.txtar and
// the scripts that name it in a condition, as one does whose format began with that release. The first and the last
// release get all scripts, and in `make eval` so do the others.
func upgradeScripts(t *testing.T, releases []earlierRelease, tested int) []string {
	files, err := filepath.Glob("testdata/upgrade/scripts/*.txtar")
	if err != nil || len(files) == 0 {
		t.Fatalf("no scripts: %v", err)
	}
	if tested == 0 || tested == len(releases)-1 || tier.Large() || tier.Exhaustive() {
		return files
	}
	condition := regexp.MustCompile(`[\[!:]` + regexp.QuoteMeta(releases[tested].version) + `\]`)
	return slices.DeleteFunc(files, func(file string) bool {
		return filepath.Base(file) != "open.txtar" && !condition.MatchString(textOf(t, ".", file))
	})
}

// Stored cases that read back differently would have the class graded again on every run.
func TestIntegrationStoredCasesReadBackUnchanged(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	for _, track := range tracks.All() {
		dialects := []string{""}
		if track.Dialects != nil {
			dialects = append(dialects, dialect.Course)
		}
		for _, name := range dialects {
			cfg := config.Default(&track)
			// With too few traces to expose every mistake, the generator would search for seconds.
			cfg.Dialect, cfg.Suites.Random.Count = name, 40
			exercise, err := cfg.Exercise()
			if err != nil {
				t.Fatal(err)
			}
			parts, err := cfg.Parts(t.Context(), exercise)
			if err != nil {
				t.Fatal(err)
			}
			original, err := grader.NewSuite(exercise, parts)
			if err != nil {
				t.Fatal(err)
			}
			for _, part := range parts {
				for i, one := range part.Cases {
					if part.Cases[i].Trace, err = exercise.Parse(one.Name, []byte(one.Trace.String())); err != nil {
						t.Fatalf("%s %s: %v", track.ID, name, err)
					}
				}
			}
			if read, err := grader.NewSuite(exercise, parts); err != nil || read.CasesDigest() != original.CasesDigest() {
				t.Errorf("the cases of %s %s changed when read back (%v)", track.ID, name, err)
			}
		}
	}
}
