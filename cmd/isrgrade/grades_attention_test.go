package main

import "testing"

func TestGradesFillListsWhatNeedsAttention(t *testing.T) {
	folder := t.TempDir()
	results := writeFile(t, folder, "results.json", `{"schema": "isrgrade-class/1", "results": [
		{"schema": "isrgrade/1", "id": "1", "verdict": "compile_error", "max_score": 100, "build": {"reason": "no program"}},
		{"schema": "isrgrade/1", "id": "2", "verdict": "judge_error", "max_score": 100},
		{"schema": "isrgrade/1", "id": "3", "verdict": "accepted", "score": 100, "max_score": 100, "counterexample": {}},
		{"schema": "isrgrade/1", "id": "9", "verdict": "wrong_answer", "max_score": 100, "counterexample": {}}]}`)
	done := call(t, "grades", "fill", "--results", results, "--sheet", writeFile(t, folder, "a.csv", "ID,Grade\n1,\n2,\n3,\n4,\n"))
	says(t, done.out, "Needs your attention\n", "zeros: 2\n  1: no program\n", "grader failed: 1\n  2\n", "further trace: 1\n  3\n",
		"not in the sheet: 1\n  9\n", "without a submission: 1\n  4\n")

	done = call(t, "grades", "fill", "--results", results, "--sheet", writeFile(t, folder, "b.csv", "ID,Grade\n77,\n"))
	if done.status != statusUsage {
		t.Errorf("with a sheet of other students the status is %d; want %d", done.status, statusUsage)
	}
}
