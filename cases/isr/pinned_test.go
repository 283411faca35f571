package isr_test

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"testing"
)

// Any change of a scored case moves the scores of wrong programs. Only comments may change.
func TestScoredCasesAreThoseOfRelease1_12(t *testing.T) {
	names, _ := fs.Glob(os.DirFS("."), "[1-9]-*/*.trace")
	digest := sha256.New()
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintln(digest, name)
		for line := range strings.Lines(string(text)) {
			if !strings.HasPrefix(line, "#") {
				fmt.Fprint(digest, line)
			}
		}
	}
	if fmt.Sprintf("%x", digest.Sum(nil)) != "48ce97f7b5f88abb0b7ebae1b58a499a8e9f40df97d00a70437e71c96f5f30f5" {
		t.Error("the scored cases have changed; add what they miss to the unscored traces instead")
	}
}
