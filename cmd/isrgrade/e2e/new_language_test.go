package e2e

import (
	"encoding/json"
	"errors"
	"html"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/internal/testing/tier"
)

// awkRow is the row of docs/development/contributing.md. It also claims .nim, which without a row counts as the
// extension of an unsupported language.
const awkRow = `{
	Name:       "AWK",
	Extensions: []string{".awk", ".nim"},
	Needs:      []installed.Need{{Role: "awk", Candidates: []string{"gawk", "mawk"}, Install: "gawk", Version: []string{"-W", "version"}}},
	Run:        "{awk} -f {main}",
	Sample:     "{ print }",
	Comments:   Comments{Line: []string{"#"}},
},`

// awkLeader solves the track isr for numbers of up to 53 bits, which is all that AWK has.
const awkLeader = `
function raiseHW(   i, lowest) {
	lowest = leo
	for (i = 2; i <= count; i++) if (inSync[id[i]] && end[id[i]] + 0 < lowest) lowest = end[id[i]] + 0
	if (lowest > hw) hw = lowest
}
BEGIN { leo = hw = 0 }
NR == 1 { lagMax = $2 }
NR == 2 { minISR = $2 }
NR == 3 { for (count = 0; count < NF - 1; inSync[id[count]] = 1) { count++; id[count] = $(count + 1) } }
NR > 3 { now = substr($1, 3) + 0 }
$2 == "APPEND" { leo += $3; raiseHW() }
$2 == "FETCH" {
	if ($5 >= leo) caughtUp[$3] = now
	else if ($5 >= leoAtFetch[$3] + 0) caughtUp[$3] = fetched[$3]
	end[$3] = $5; fetched[$3] = now; leoAtFetch[$3] = leo
	if ($5 >= hw) inSync[$3] = 1
	raiseHW()
}
$2 == "STATUS" {
	isr = id[1]; size = 1
	for (i = 2; i <= count; i++) {
		if (now - caughtUp[id[i]] > lagMax + 0) inSync[id[i]] = 0
		if (inSync[id[i]]) { isr = isr "," id[i]; size++ }
	}
	raiseHW()
	printf "%s LEO=%.0f HW=%.0f ISR=%s WRITES=%s\n", $1, leo, hw, isr, (size >= minISR + 0 ? "OK" : "NOT_ENOUGH_REPLICAS")
}
`

// buildWithLanguage builds the command with one more row in the table of languages, and no other change.
func buildWithLanguage(t *testing.T, row string) string {
	t.Helper()
	const firstRow = "func interpretedLanguages() []Language {\n\treturn []Language{\n"
	table, errAbs := filepath.Abs(filepath.Join(root, "runner/toolchain/internal/lang/table.go"))
	text, errRead := os.ReadFile(table)
	if err := errors.Join(errAbs, errRead); err != nil || !strings.Contains(string(text), firstRow) {
		t.Fatalf("cannot find the interpreted languages in %s: %v", table, err)
	}
	dir := t.TempDir()
	extended := writeFile(t, dir, "table.go", strings.Replace(string(text), firstRow, firstRow+row+"\n", 1))
	overlay, err := json.Marshal(map[string]any{"Replace": map[string]string{table: extended}})
	if err != nil {
		t.Fatal(err)
	}
	command := filepath.Join(dir, "isrgrade")
	build := exec.Command("go", "build", "-trimpath", "-overlay", writeFile(t, dir, "overlay.json", string(overlay)), "-o", command, "..")
	build.Env = append(os.Environ(), "CGO_ENABLED=0") // as in TestMain, so that the compiled packages are reused
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("build the command: %v\n%s", err, out)
	}
	return command
}

func TestIntegrationALanguageIsOneRow(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	_, errGawk := exec.LookPath("gawk")
	if _, errMawk := exec.LookPath("mawk"); errGawk != nil && errMawk != nil {
		t.Skip("needs gawk or mawk")
	}
	class, out := t.TempDir(), t.TempDir()
	programs := map[string]string{
		"ada.awk":        "# Ada's own work" + awkLeader,
		"bob/leader.awk": "# Bob's own work" + awkLeader,
		"cyd/leader.nim": "# Cyd's own work" + awkLeader,
		"dan/leader.awk": "# Dan's own work" + strings.Replace(awkLeader, "LEO=", "LEO=1", 1),
	}
	for name, text := range programs {
		if err := os.MkdirAll(filepath.Dir(filepath.Join(class, name)), 0o755); err != nil {
			t.Fatal(err)
		}
		writeFile(t, class, name, text)
	}
	smallNumbers := filepath.Join(root, "cases/isr/5-rejoin")
	batch := exec.Command(buildWithLanguage(t, awkRow), "batch", "--cases", smallNumbers, class, "-o", out)
	if output, _ := batch.CombinedOutput(); batch.ProcessState.ExitCode() != 1 {
		t.Fatalf("batch ended with %v; want status 1, because Dan fails\n%s", batch.ProcessState, output)
	}

	var graded struct{ Results []assessment.Assessment }
	text, err := os.ReadFile(filepath.Join(out, "results.json"))
	if err := errors.Join(err, json.Unmarshal(text, &graded)); err != nil || len(graded.Results) != len(programs) {
		t.Fatalf("there are %d results (%v); want %d", len(graded.Results), err, len(programs))
	}
	digests := map[string]string{}
	for _, result := range graded.Results {
		id := result.ID
		page, err := os.ReadFile(filepath.Join(out, "students", id+".html"))
		if err != nil {
			t.Fatal(err)
		}
		if full := result.Score() == result.MaxScore; result.Language != "AWK" || full != (id != "dan") {
			t.Errorf("%s has %s of %s points in %q", id, result.Score(), result.MaxScore, result.Language)
		}
		if !strings.Contains(html.UnescapeString(string(page)), "'s own work") {
			t.Errorf("the page of %s does not show the source", id)
		}
		if len(result.Doubts) > 0 {
			t.Errorf("%s has the doubts %+v; want none", id, result.Doubts)
		}
		digests[id] = result.SourceSHA256
	}
	if ada := digests["ada"]; ada == "" || digests["bob"] != ada || digests["cyd"] != ada || digests["dan"] == ada {
		t.Errorf("the sources have the digests %q; want the same for all but dan", digests)
	}
}
