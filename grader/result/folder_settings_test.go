package result

import (
	"crypto/sha256"
	"fmt"
	"testing"
)

func TestAFolderWithoutAnOutputPenaltyDoesNotDiffer(t *testing.T) {
	digest := func(value any) map[string]string { // as release 1.18.0 computed it
		return map[string]string{OutputPenaltyKey: fmt.Sprintf("%.4x", sha256.Sum256(fmt.Append(nil, value)))}
	}
	for handedIn, want := range map[any]bool{nil: false, 10: false, 5: true} {
		r := Result{
			FolderSettings: &FolderSettings{Track: "isr", Digests: digest(handedIn)},
			Schema:         Schema,
		}
		r, err := Document{Result: r}.Upgrade()
		if err != nil {
			t.Fatal(err)
		}
		if differs := r.WithSettingsCompared(digest(10)).FolderSettings.Differs != nil; differs != want {
			t.Errorf("the penalty %v differs from 10: %t", handedIn, differs)
		}
	}
}
