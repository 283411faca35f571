package isr_test

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/tracktest"
	"isrgrade/cases/vary"
	"isrgrade/reference"
)

// digestOf hashes the names and the texts of some trace files, without their comments.
func digestOf(texts map[string]string) string {
	digest := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		fmt.Fprintln(digest, name)
		for line := range strings.Lines(texts[name]) {
			if !strings.HasPrefix(line, "#") {
				fmt.Fprint(digest, line)
			}
		}
	}
	return fmt.Sprintf("%x", digest.Sum(nil))
}

// The digests are those of the variations that release 1.16.0 makes with the seed 7.
func TestEdition1KeepsItsVariations(t *testing.T) {
	for name, want := range map[string]string{
		reference.Handout: "f8ae3f1f45660cdd9e0f45d8f4aeee2697e90b53f015412461912e08a3f73a03",
		dialect.Course:    "3cf51206db17b0af140120218a34d135828bcdbbbbd5ac8335c1dc1f9b6545df",
	} {
		first := inDialect(t, track.InEdition(1), name)
		variations, err := vary.Cases(t.Context(), first, tracktest.BuiltIn(t, first), 7)
		if err != nil {
			t.Fatal(err)
		}
		texts := map[string]string{}
		for _, c := range variations {
			texts[c.Name+".trace"] = c.Trace.String()
		}
		if digestOf(texts) != want {
			t.Errorf("the variations in the dialect %s have changed", name)
		}
	}
}

// Scripts and dialect files name cases.
func TestEveryCaseOfEdition1KeepsItsName(t *testing.T) {
	for _, name := range []string{reference.Handout, dialect.Course} {
		newest := tracktest.BuiltIn(t, inDialect(t, track, name))
		for _, old := range tracktest.BuiltIn(t, inDialect(t, track.InEdition(1), name)) {
			if !slices.ContainsFunc(newest, func(c cases.Case) bool { return c.Name == old.Name }) {
				t.Errorf("the dialect %s has lost %s", name, old.Name)
			}
		}
	}
}
