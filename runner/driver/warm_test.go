package driver

import "testing"

func TestWhichVersionsOfNodeAreTooOldForWarmRuns(t *testing.T) {
	for version, isTooOld := range map[string]bool{
		"v18.19.0": true, "v20.17.0": true, "v20.18.0": false, "v21.7.3": true, "v22.7.0": true, "v22.8.0": false, "v24.0.0": false, "": false,
	} {
		if note := NodeWarmNote(version); (note != "") != isTooOld {
			t.Errorf("%s: the note is %q", version, note)
		}
	}
}
