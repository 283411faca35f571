package runner

import "testing"

func TestAKnownLevelIsTakenOverWithoutATrial(t *testing.T) {
	// A trial would fail, because this supervisor does not exist.
	options := Options{Executable: "/no/such/file", Level: LevelLimits, Known: Confinement{Level: LevelLimits}}
	r, err := Open(t.Context(), options)
	if err != nil || r.Confinement().Level != LevelLimits {
		t.Fatalf("got %v, %v; want a runner at the level limits", r, err)
	}
	options.Known.Level = LevelNone
	if _, err := Open(t.Context(), options); err == nil {
		t.Error("the level none was taken over")
	}
}
