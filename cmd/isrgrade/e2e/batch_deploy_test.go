package e2e

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/goccy/go-yaml"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference/isr/mistakes"
)

// smallClass returns a class of count programs that are quick to grade.
func smallClass(t testing.TB, count int) *testClass {
	t.Helper()
	c := newTestClass(t)
	for _, mistake := range mistakes.All()[:count] {
		c.add(t, mistake.ID, ".c", programWithMistake(t, mistake.ID), expectation{mistake: mistake.ID})
	}
	return c
}

// shell runs a script with isrgrade on PATH.
func shell(t *testing.T, env []string, args ...string) {
	t.Helper()
	command := exec.Command(args[0], args[1:]...)
	command.Env = append(append(os.Environ(), "PATH="+filepath.Dir(binary)+":"+os.Getenv("PATH"), "ISRGRADE="+binary), env...)
	var out bytes.Buffer
	command.Stdout, command.Stderr = &out, &out
	if err := command.Run(); err != nil {
		t.Fatalf("%q: %v\n%s", args, err, out.String())
	}
}

func gradeInOneRun(t *testing.T, c *testClass, flags ...string) map[string]assessment.Assessment {
	t.Helper()
	out := filepath.Join(t.TempDir(), "single")
	if done := call(t, append([]string{"batch", c.dir, "-o", out}, flags...)...); done.status != exit.Failed {
		t.Fatalf("batch: status %d\n%s", done.status, done.errOut)
	}
	return classResults(t, out)
}

// mergeAndCompare merges the shards and compares them with a single run.
func mergeAndCompare(t *testing.T, single map[string]assessment.Assessment, shards string) {
	t.Helper()
	folders, err := filepath.Glob(filepath.Join(shards, "shard-*"))
	if err != nil {
		t.Fatal(err)
	}
	merged := filepath.Join(t.TempDir(), "merged")
	if done := call(t, append(append([]string{"merge"}, folders...), "-o", merged)...); done.status != exit.Failed {
		t.Fatalf("merge: status %d\n%s", done.status, done.errOut)
	}
	sameResults(t, classResults(t, merged), single)
}

func TestThePodsReadTheirSettingsFromASecret(t *testing.T) {
	text, err := os.ReadFile(filepath.Join(root, "deploy", "kubernetes-job.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	for key, want := range map[string]string{
		"containers[0].env[1].name":               "CONFIG",
		"containers[0].env[1].value":              "/settings/grading.yaml",
		"containers[0].volumeMounts[0].mountPath": "/settings",
		"containers[0].volumeMounts[0].name":      "settings",
		"volumes[0].name":                         "settings",
		"volumes[0].secret.secretName":            "isrgrade-settings", // as in deploy/README.md
	} {
		path, err := yaml.PathString("$.spec.template.spec." + key)
		if err != nil {
			t.Fatal(err)
		}
		var got string
		if err := path.Read(bytes.NewReader(text), &got); err != nil || got != want {
			t.Errorf("%s is %q, want %q (%v)", key, got, want, err)
		}
	}
}

func TestIntegrationThePodsGradeTheWholeClassInShards(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	c := smallClass(t, 6)
	config := writeFile(t, t.TempDir(), "grading.yaml", "suites:\n  hidden:\n    seed: 7\n    vary: true\n")
	single := gradeInOneRun(t, c, "--config", config)
	mergeAndCompare(t, single, gradeAsKubernetesPods(t, c, config))
}

// gradeAsKubernetesPods runs each pod's command locally, with the variables that Kubernetes
// and the manifest set. It returns the folder of shards.
func gradeAsKubernetesPods(t *testing.T, c *testClass, config string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, "deploy", "kubernetes-job.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var job struct {
		Spec struct {
			CompletionMode string `yaml:"completionMode"`
			Completions    int    `yaml:"completions"`
			Template       struct {
				Spec struct {
					Containers []struct {
						Command []string `yaml:"command"`
						Args    []string `yaml:"args"`
						Env     []struct{ Name, Value string }
					} `yaml:"containers"`
				} `yaml:"spec"`
			} `yaml:"template"`
		} `yaml:"spec"`
	}
	if err := yaml.Unmarshal(text, &job); err != nil {
		t.Fatal(err)
	}
	container := job.Spec.Template.Spec.Containers[0]
	if job.Spec.CompletionMode != "Indexed" || job.Spec.Completions < 2 {
		t.Fatalf("the job has the mode %q and %d completions", job.Spec.CompletionMode, job.Spec.Completions)
	}
	out := t.TempDir()
	for pod := range job.Spec.Completions {
		var env []string
		for _, variable := range container.Env {
			env = append(env, variable.Name+"="+variable.Value)
		}
		env = append(env, "JOB_COMPLETION_INDEX="+strconv.Itoa(pod), "CONFIG="+config, "CLASS="+c.dir, "OUT="+out, "HOME="+os.Getenv("HOME"))
		shell(t, env, append(container.Command, container.Args...)...)
	}
	return out
}
