package e2e

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"
)

// scriptReaddress implements `readdress SETTINGS FOLDER`. A stored output folder names the port that the fake Moodle
// had when the folder was written. The command puts $MOODLE in the place of that address, wherever the release has
// stored it, and changes nothing else.
func scriptReaddress(ts *testscript.TestScript, negated bool, args []string) {
	if negated || len(args) != 2 {
		ts.Fatalf("usage: readdress SETTINGS FOLDER")
	}
	settings, state := ts.MkAbs(args[0]), filepath.Join(ts.MkAbs(args[1]), "state")
	before := ts.ReadFile(settings)
	address := regexp.MustCompile(`http://127\S+`).FindString(before)
	readdress := strings.NewReplacer(address, ts.Getenv("MOODLE")).Replace

	runFile := filepath.Join(state, "run.json")
	stored := regexp.MustCompile(`"settings": "(ey[^"]+)"`).FindStringSubmatch(ts.ReadFile(runFile))[1]
	decoded, err := base64.StdEncoding.DecodeString(stored)
	ts.Check(err)
	digest := func(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }
	replacer := strings.NewReplacer(
		stored, base64.StdEncoding.EncodeToString([]byte(readdress(string(decoded)))),
		digest(before), digest(readdress(before)),
	)

	hidden, err := filepath.Glob(filepath.Join(state, "moodle", ".*"))
	ts.Check(err)
	for _, file := range hidden {
		// These have no last newline, which the archive has added.
		text := strings.TrimSuffix(ts.ReadFile(file), "\n")
		ts.Check(os.WriteFile(file, []byte(readdress(text)), 0o666))
	}
	for _, file := range []string{settings, runFile} {
		ts.Check(os.WriteFile(file, []byte(replacer.Replace(readdress(ts.ReadFile(file)))), 0o666))
	}
}
