package result

import (
	"encoding/json"
	"testing"

	"pgregory.net/rapid"
)

func TestPointsPrintAsDecimalsWithoutNeedlessZeros(t *testing.T) {
	for _, test := range []struct {
		points Points
		want   string
	}{
		{0, "0"}, {100, "1"}, {8750, "87.5"}, {214, "2.14"}, {5, "0.05"}, {10000, "100"},
	} {
		if got := test.points.String(); got != test.want {
			t.Errorf("%d hundredths print as %s, want %s", int64(test.points), got, test.want)
		}
	}
}

func TestPointsSurviveJSON(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		points := Points(rapid.Int64Range(0, 1_000_000).Draw(t, "points"))
		text, err := json.Marshal(points)
		if err != nil {
			t.Fatal(err)
		}
		var back Points
		if err := json.Unmarshal(text, &back); err != nil || back != points {
			t.Fatalf("%d became %s became %d (%v)", int64(points), text, int64(back), err)
		}
	})
}

func TestPointsRejectInexactNumbers(t *testing.T) {
	for _, text := range []string{`1.234`, `-1`, `"5"`, `1e3`, `x`} {
		var points Points
		if err := json.Unmarshal([]byte(text), &points); err == nil {
			t.Errorf("%s was read as %s", text, points)
		}
	}
}
