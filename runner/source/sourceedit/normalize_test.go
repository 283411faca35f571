package sourceedit

import "testing"

func TestNormalizeKeepsWhatAProgramPrints(t *testing.T) {
	const saved, want = "\ufeffa := `x \r\n\t\r\ny` \r\n \r\n\tf(\"\t\") // g\t", "a := `x \n\t\ny`\n\n\tf(\"\t\") // g\n"
	if got := Go().Normalize(saved); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
