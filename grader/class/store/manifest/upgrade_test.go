package manifest

import (
	"strings"
	"testing"

	"isrgrade/grader/result"
)

func resultWithCases(names string) result.Result {
	r := result.Result{Notes: []string{"isrgrade gen/2 seed 77, trace 1 of 4"}}
	for name := range strings.FieldsSeq(names) {
		r.Cases = append(r.Cases, result.CaseResult{Name: name, Hidden: strings.HasPrefix(name, "hidden/")})
	}
	return r
}

func TestAnOldResultLosesTheHiddenSeed(t *testing.T) {
	for seed, run := range map[string]Manifest{
		"the same": {Values: map[string]string{HiddenSeed: "77"}},
		"another":  {Values: map[string]string{HiddenSeed: "78"}},
		"dropped":  {Dropped: map[string]string{HiddenSeed: "77"}},
	} {
		got := run.WithoutSeed(resultWithCases("hidden/seed-5-01 hidden/seed-77-01 random/seed-7-01"))
		checkNames(t, got, "hidden/seed-5-01 hidden/generated-01 random/seed-7-01")
		if strings.Contains(got.Notes[0], "77") {
			t.Errorf("if the run's seed is %s, the note is %q", seed, got.Notes[0])
		}
	}
}

func TestTheInstructorsFilesKeepTheirNames(t *testing.T) {
	for names, seed := range map[string]string{
		"hidden/seed-77-01":                     "",
		"hidden/seed-77-01 hidden/generated-01": "77",
		"seed-4-01 hidden/seed-4-01":            "77",
	} {
		run := Manifest{Values: map[string]string{HiddenSeed: seed}}
		checkNames(t, run.WithoutSeed(resultWithCases(names)), names)
	}
}

func checkNames(t *testing.T, r result.Result, want string) {
	t.Helper()
	for i, name := range strings.Fields(want) {
		if r.Cases[i].Name != name {
			t.Errorf("case %d is %s; want the cases %s", i, r.Cases[i].Name, want)
		}
	}
}
