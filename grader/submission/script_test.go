package submission

import "testing"

func TestAScriptIsCalledOnlyIfItsFileDoesNotStartItself(t *testing.T) {
	for _, row := range []struct {
		name          string
		plain, called probeResult
		want          bool
	}{
		{"the file calls main", prints, prints, false},
		{"the file crashes", inconclusive, prints, false},
		{"the file only defines main", silentWithoutReading, prints, true},
		{"the file only defines main, which crashes", silentWithoutReading, inconclusive, true},
		{"the file reads the input for main", silentAfterReading, prints, true},
		{"the file calls an unfinished main", silentAfterReading, inconclusive, false},
	} {
		if got := needsCall(row.plain, func() probeResult { return row.called }); got != row.want {
			t.Errorf("%s: the call is kept: %t", row.name, got)
		}
	}
}
