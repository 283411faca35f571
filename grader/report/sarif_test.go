package report_test

import "testing"

// The fields are those that GitHub's page "SARIF support for code scanning" marks as required.
func TestSARIFHasTheFieldsThatGitHubRequires(t *testing.T) {
	for name, result := range consumerInputs() {
		run := sarifRunOf(t, result)
		for _, rule := range run.Tool.Driver.Rules {
			if *rule.ShortDescription.Text == "" || *rule.FullDescription.Text == "" || *rule.Help.Text == "" {
				t.Errorf("%s: the rule %s has an empty text", name, *rule.ID)
			}
		}
		seen := map[string]bool{"": true}
		for _, finding := range run.Results {
			hash, region := finding.PartialFingerprints["primaryLocationLineHash"], finding.Locations[0].PhysicalLocation.Region
			if seen[hash] || region.StartColumn == nil || region.EndLine == nil || region.EndColumn == nil {
				t.Errorf("%s: a result has the fingerprint %q and the region %+v", name, hash, region)
			}
			seen[hash] = true
		}
	}
}

func TestSARIFOfAFolderNamesItsFiles(t *testing.T) {
	for _, test := range []struct {
		folder, output, file string
		line                 int
	}{
		{".", "undefined reference to main", "main.c", 1},
		{"hw", "/tmp/build/src/lib/log.c:7:2: error\nmain.c:9:1: error", "hw/lib/log.c", 7},
		{"/home/a/hw", "log.c:1:2: error", "log.c", 1},
		{"hw", "/etc/passwd:3: error", "hw/main.c", 1},
	} {
		result := compileError()
		result.Program, result.Sources, result.Build.Output = test.folder, []string{"main.c", "log.c", "lib/log.c"}, test.output
		got := sarifRunOf(t, result).Results[0].Locations[0].PhysicalLocation
		if *got.ArtifactLocation.URI != test.file || *got.Region.StartLine != test.line {
			t.Errorf("%+v: the result is at %s:%d", test, *got.ArtifactLocation.URI, *got.Region.StartLine)
		}
	}
}
