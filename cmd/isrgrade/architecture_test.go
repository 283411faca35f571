package main

import (
	"os/exec"
	"strings"
	"testing"
)

// commandLib is the folder of the packages that only the command uses.
const commandLib = "cmd/isrgrade/internal/"

// toolchainLib is the folder of the parts of runner/toolchain.
const toolchainLib = "runner/toolchain/internal/"

// mayImport lists the packages of this module that each package may import. It follows the layers of
// docs/contributing.md. Any package may also import internal/debuglog, internal/inputfile and internal/lists.
var mayImport = map[string][]string{
	"reference":                                {},
	"reference/internal/steplist":              {},
	"reference/isr":                            {"reference"},
	"reference/isr/internal/edits":             {"reference", "reference/internal/steplist", "reference/isr"},
	"reference/isr/mistakes":                   {"reference", "reference/internal/steplist", "reference/isr", "reference/isr/internal/edits"},
	"cases":                                    {"internal/wintext", "reference"},
	"cases/isr":                                {"cases", "cases/gen", "reference", "reference/isr", "reference/isr/mistakes"},
	"reference/kafka":                          {"reference", "reference/isr"},
	"reference/kafka/mistakes":                 {"reference", "reference/internal/steplist", "reference/kafka"},
	"reference/kafka/oracle":                   {},
	"cases/kafka":                              {"cases", "cases/gen", "cases/internal/stategraph", "reference", "reference/kafka", "reference/kafka/mistakes"},
	"cases/tracks":                             {"cases", "cases/*"},
	"cases/play":                               {"cases", "cases/gen", "reference"},
	"cases/gen":                                {"cases", "cases/internal/stategraph", "reference"},
	"cases/internal/stategraph":                {},
	"cases/tracktest":                          {"cases", "reference"},
	"internal/dialect":                         {"cases", "reference", "internal/wintext", "internal/yamlfile"},
	"internal/debuglog":                        {},
	"internal/inputfile":                       {},
	"internal/lists":                           {},
	"internal/osfile":                          {},
	"isrgrade":                                 {},
	"internal/playground":                      {},
	"internal/playground/generate":             {"internal/playground"},
	"internal/tier":                            {},
	"internal/wintext":                         {},
	"internal/yamlfile":                        {},
	"docs":                                     {},
	"runner":                                   {"runner/internal/*"},
	"internal/sourceedit":                      {},
	"internal/sourceline":                      {"internal/driver", "runner"},
	"runner/toolchain":                         {"internal/risk", "internal/osfile", "internal/toolfolder", "runner", "runner/internal/removal", "runner/internal/tempfolder", "internal/sourceedit", "internal/sourceline", "internal/driver", toolchainLib + "*"},
	"runner/toolchain/toolchaintest":           {"runner", "runner/toolchain"},
	"grader/diagnosis":                         {"cases", "cases/gen", "grader/internal/analysis/reduce", "grader/internal/analysis/stored", "reference"},
	"grader/internal/analysis/reduce":          {"internal/limits", "grader/result", "cases", "cases/gen", "grader/internal/trial", "reference"},
	"grader/internal/trial":                    {"grader/result", "cases", "reference", "runner"},
	"grader/internal/analysis/hints":           {"grader/result", "grader/internal/trial", "internal/osfile", "reference", "runner", "internal/sourceline"},
	"grader/internal/analysis/locate":          {"grader/result", "internal/driver", "cases", "grader", "grader/internal/analysis/warm", "grader/internal/trial", "reference", "runner", "runner/toolchain", "internal/sourceedit", "internal/sourceline"},
	"grader/internal/analysis/residual":        {"grader/result", "cases", "cases/gen", "grader/internal/analysis/reduce", "grader/internal/trial", "reference"},
	"grader/internal/analysis/size":            {"reference", "grader/result", "cases", "cases/gen", "grader/internal/analysis/reduce", "grader/internal/trial", "internal/limits"},
	"grader/internal/analysis/warm":            {"internal/driver", "runner"},
	"internal/driver":                          {"runner"},
	"grader/internal/analysis/stored":          {"cases", "reference"},
	"grader/internal/measure/faults":           {"cases", "cases/gen", "reference*", "runner"},
	"internal/vary":                            {"cases", "cases/gen", "internal/limits", "reference"},
	"internal/limits":                          {"cases", "reference*"},
	"grader/internal/measure/mutants":          {"internal/vary", "grader/result", "grader", "cases*", "grader/internal/analysis/reduce", "internal/limits", "reference*"},
	"grader/internal/measure/eval":             {"*"},
	"grader/internal/measure/audit":            {"grader/result", "cases*", "grader", "grader/internal/measure/faults", "reference"},
	"grader/internal/analysis/stored/generate": {"*"},
	"grader":                                   {"cases", "cases/gen", "grader/diagnosis", "grader/internal/analysis/hints", "grader/internal/analysis/warm", "grader/internal/explain", "grader/internal/trial", "grader/result", "internal/driver", "internal/vary", "reference", "runner"},
	"grader/submission":                        {"grader/result", "cases", "grader", "grader/internal/intake/archive", "grader/internal/analysis/hints", "grader/internal/intake", "grader/internal/analysis/locate", "grader/internal/analysis/warm", "grader/internal/trial", "internal/dialect", "internal/sourceline", "reference", "runner", "runner/toolchain"},
	"internal/risk":                            {},
	"grader/result":                            {"internal/risk"},
	"grader/internal/explain":                  {"grader/internal/analysis/size", "cases", "cases/gen", "grader/diagnosis", "grader/internal/analysis/hints", "grader/internal/analysis/reduce", "grader/internal/analysis/residual", "grader/internal/analysis/stored", "grader/internal/trial", "grader/result", "internal/dialect", "reference", "runner"},
	"grader/table":                             {},
	"grader/internal/admin/downloadname":       {},
	"grader/internal/admin/classlist":          {"grader/internal/admin/downloadname", "grader/table"},
	"internal/toolfolder":                      {},
	"grader/internal/intake":                   {"grader/result", "grader/internal/intake/archive", "grader/internal/admin/downloadname", "grader/table", "internal/toolfolder", "runner/toolchain"},
	"grader/internal/intake/archive":           {"internal/osfile"},
	"grader/gradebook":                         {"grader/internal/admin/uploaded", "grader/internal/admin/students", "grader/report", "grader/result", "grader/internal/admin/classlist", "grader/table"},
	"grader/internal/admin/sheets":             {"grader/gradebook", "grader/internal/admin/decision", "grader/internal/admin/uploaded", "grader/internal/admin/statefile", "grader/internal/admin/students", "grader/result"},
	"grader/internal/admin/statefile":          {"internal/osfile"},
	"grader/internal/admin/journal":            {"grader/result", "grader/internal/admin/statefile", "grader/report", "internal/osfile"},
	"grader/internal/admin/sources":            {"grader/internal/intake", "grader/internal/admin/statefile", "grader/report", "internal/osfile", "runner/toolchain"},
	"grader/internal/admin/students":           {"grader/internal/intake", "grader/internal/wording", "grader/result"},
	"grader/internal/admin/uploaded":           {"grader/internal/admin/students", "grader/result"},
	"grader/internal/admin/decision":           {"grader/internal/admin/uploaded", "grader/internal/admin/students", "grader/internal/intake", "grader/internal/wording", "grader/result"},
	"grader/internal/admin/attention":          {"grader/internal/admin/downloadname", "grader/internal/admin/uploaded", "grader/internal/admin/students", "grader/internal/admin/decision", "grader/internal/wording", "grader/result"},
	"grader/internal/admin/manifest":           {"grader/internal/admin/attention", "grader/internal/admin/decision", "grader/internal/admin/journal", "grader/internal/admin/students", "grader/result"},
	"grader/internal/admin/pages":              {"grader/internal/admin/manifest", "grader/internal/admin/statefile", "grader/internal/admin/students", "grader", "grader/report", "grader/result", "internal/osfile"},
	"grader/internal/admin/folder":             {"grader/internal/admin/uploaded", "grader/result", "grader/internal/admin/decision", "grader/internal/admin/journal", "grader/internal/admin/manifest", "grader/internal/admin/pages", "grader/internal/admin/statefile", "grader/internal/admin/students", "cases", "grader/report", "internal/osfile"},
	"grader/internal/admin/digest":             {"grader/result", "grader", "grader/internal/admin/journal", "grader/internal/admin/statefile", "grader/submission", "runner/toolchain"},
	"grader/internal/admin/roster":             {"grader/internal/admin/classlist", "grader/internal/admin/students", "grader/result"},
	"grader/internal/admin/taskarray":          {"grader/internal/admin/folder", "grader/internal/admin/manifest"},
	"grader/internal/admin/merge":              {"grader/internal/admin/decision", "grader/internal/admin/folder", "grader/internal/admin/journal", "grader/internal/admin/manifest", "grader/internal/admin/roster", "grader/internal/admin/students", "grader/internal/intake", "grader/result", "internal/osfile"},
	"grader/class":                             {"grader/result", "grader/gradebook", "cases", "grader", "grader/internal/intake/archive", "grader/internal/admin/*", "grader/internal/intake", "grader/report", "grader/submission", "grader/table", "internal/osfile", "runner", "runner/toolchain"},
	"grader/report":                            {"grader/internal/admin/uploaded", "grader/report/internal/*", "grader/internal/admin/attention", "grader/internal/admin/decision", "grader/internal/wording", "cases", "cases/gen", "grader/result"},
	"grader/internal/wording":                  {"cases/gen", "grader/result", "reference"},
	"grader/report/internal/findings":          {"grader/result", "grader/internal/trial", "grader/internal/wording", "internal/dialect", "internal/sourceline"},
	"grader/report/internal/terminal":          {"cases/gen", "grader/result", "grader/report/internal/findings", "grader/internal/wording"},
	"grader/report/internal/picture":           {"cases", "grader/internal/trial", "grader/internal/wording", "reference"},
	"grader/report/internal/html":              {"cases", "cases/play", "grader/result", "grader/report/internal/findings", "grader/report/internal/picture", "grader/internal/wording", "internal/dialect"},
	"grader/report/internal/interchange":       {"cases/gen", "grader/result", "grader/internal/wording", "internal/sourceline", "reference"},
	"grader/report/site":                       {"cases", "cases/play", "internal/playground"},
	"grader/report/browsertest":                {},
	"cmd/isrgrade":                             {"*"},
	"cmd/playground":                           {"cases/play", "cases/tracks"},
	"cmd/isrgrade/starters/isr/go":             {},
	"cmd/isrgrade/starters/failover/go":        {},
	"cmd/isrgrade/starters/kafka/go":           {},
	"cmd/isrgrade/starters/produce/go":         {},

	"cmd/isrgrade/internal/autograde": {"grader/result", commandLib + "usage", "grader", "grader/report", "grader/submission", "internal/osfile", "runner", "runner/toolchain"},
	"cmd/isrgrade/internal/config":    {"grader/result", "internal/vary", "cases", "cases/gen", "cases/tracks", commandLib + "usage", "grader", "grader/class", "grader/submission", "internal/dialect", "internal/limits", "internal/osfile", "internal/yamlfile", "reference", "runner", "runner/toolchain"},
	"cmd/isrgrade/internal/display":   {"grader/result", "cases", "cases/gen", "grader", "grader/class", "grader/diagnosis", "grader/gradebook", "grader/report", "reference", "runner", "runner/toolchain"},
	"cmd/isrgrade/internal/export":    {"grader/result", "cases", "cases/gen", "cases/play", "cases/tracks", commandLib + "config", commandLib + "handout", commandLib + "usage", "docs", "grader", "grader/diagnosis", "grader/report", "grader/report/site", "internal/osfile", "internal/playground", "reference", "runner"},
	"cmd/isrgrade/internal/handout":   {"cases", "cases/tracks", "docs", "grader/report", "grader/report/site", "internal/dialect"},
	"cmd/isrgrade/internal/history":   {"grader/result", commandLib + "config", commandLib + "program", commandLib + "usage", "grader", "grader/report", "internal/osfile", "internal/toolfolder", "runner/toolchain"},
	"cmd/isrgrade/internal/program":   {commandLib + "config", commandLib + "usage", "grader/report", "internal/dialect", "internal/osfile", "runner/toolchain"},
	"cmd/isrgrade/internal/starter":   {"cases", commandLib + "usage", "internal/dialect"},
	"cmd/isrgrade/internal/usage":     {},

	toolchainLib + "failure":   {},
	toolchainLib + "fileinfo":  {"internal/osfile", "internal/toolfolder"},
	toolchainLib + "workspace": {"internal/osfile", "internal/toolfolder", "runner/internal/tempfolder", toolchainLib + "failure", toolchainLib + "fileinfo"},
	toolchainLib + "installed": {"internal/osfile", toolchainLib + "failure", toolchainLib + "fileinfo"},
	toolchainLib + "lang":      {"internal/driver", "internal/osfile", "internal/sourceedit", "internal/sourceline", toolchainLib + "failure", toolchainLib + "fileinfo", toolchainLib + "installed", toolchainLib + "workspace"},
	toolchainLib + "refs":      {"internal/osfile", toolchainLib + "fileinfo", toolchainLib + "lang"},
	toolchainLib + "recipe":    {"internal/osfile", "runner", toolchainLib + "failure", toolchainLib + "fileinfo", toolchainLib + "lang", toolchainLib + "installed", toolchainLib + "refs", toolchainLib + "workspace"},
	toolchainLib + "toolcache": {"internal/osfile", "runner/internal/tempfolder", toolchainLib + "fileinfo", toolchainLib + "lang", toolchainLib + "installed", toolchainLib + "recipe", toolchainLib + "workspace"},
	toolchainLib + "build":     {"internal/osfile", "internal/risk", "runner", toolchainLib + "failure", toolchainLib + "fileinfo", toolchainLib + "lang", toolchainLib + "installed", toolchainLib + "recipe", toolchainLib + "toolcache", toolchainLib + "workspace"},
	toolchainLib + "course":    {"internal/osfile", "internal/risk", toolchainLib + "failure", toolchainLib + "fileinfo", toolchainLib + "lang", toolchainLib + "recipe", toolchainLib + "refs", toolchainLib + "workspace"},
	toolchainLib + "programs":  {"internal/osfile", "internal/sourceline", "internal/toolfolder", toolchainLib + "course", toolchainLib + "fileinfo", toolchainLib + "lang", toolchainLib + "recipe", toolchainLib + "refs", toolchainLib + "workspace"},

	"reference/produce":          {"reference", "reference/isr"},
	"reference/produce/mistakes": {"reference", "reference/internal/steplist", "reference/isr", "reference/isr/mistakes", "reference/produce"},
	"cases/produce":              {"cases", "cases/gen", "reference", "reference/isr", "reference/produce", "reference/produce/mistakes"},

	"reference/failover":          {"reference"},
	"reference/failover/mistakes": {"reference", "reference/internal/steplist", "reference/failover"},
	"cases/failover":              {"cases", "cases/gen", "cases/internal/stategraph", "reference", "reference/failover", "reference/failover/mistakes"},
}

func TestPackagesImportOnlyWhatTheyMay(t *testing.T) {
	out, err := exec.Command("go", "list", "-f", `{{.ImportPath}}:{{join .Imports " "}}`, "isrgrade/...").Output() // its warnings are no packages
	if err != nil {
		t.Fatalf("go list: %v\n%s", err, out)
	}
	for line := range strings.Lines(string(out)) {
		name, imports, _ := strings.Cut(strings.TrimSpace(line), ":")
		name = strings.TrimPrefix(name, "isrgrade/")
		if strings.HasPrefix(name, "runner/internal/") {
			name = "runner"
		}
		allowed, known := mayImport[name]
		if !known {
			t.Errorf("package %s is not in mayImport; add it there and to docs/contributing.md", name)
		}
		for used := range strings.FieldsSeq(imports) {
			if used, ours := strings.CutPrefix(used, "isrgrade/"); ours && !permits([]string{"internal/debuglog", "internal/inputfile", "internal/lists"}, used) && !permits(allowed, used) {
				t.Errorf("%s imports %s, which mayImport does not allow", name, used)
			}
		}
	}
}

func permits(allowed []string, used string) bool {
	for _, pattern := range allowed {
		if pattern == used || strings.HasSuffix(pattern, "*") && strings.HasPrefix(used, strings.TrimSuffix(pattern, "*")) {
			return true
		}
	}
	return false
}
