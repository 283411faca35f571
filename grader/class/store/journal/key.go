package journal

import (
	"crypto/sha256"
	"strings"
)

// Key identifies everything that a result depends on. Each field but Versions is a SHA-256 digest in hex, or empty if
// unused. Equal keys yield the same result, apart from time and memory use.
type Key struct {
	Content string `json:"content"` // the files that were handed in
	Suite   string `json:"suite"`   // cases and right answers
	Weights string `json:"weights"` // case weights; changing them needs no new runs
	Options string `json:"options"` // limits, tolerated output differences, level of confinement
	// Grader is the digest of this executable. A version number or commit would not distinguish builds
	// from modified sources. Go builds are reproducible, so rebuilding the same sources gives the same
	// digest.
	Grader string `json:"grader"`
	Tools  string `json:"tools"` // all installed compilers and interpreters; empty since release 1.11.0
	// Versions has the tools that the submission uses. They are known only after grading, so no digest of the key covers them.
	Versions Versions `json:"versions,omitempty"`
}

// RunDigest hashes every digest but Weights. If any of those fields changes, the program must be run again.
func (k Key) RunDigest() [sha256.Size]byte {
	return sha256.Sum256([]byte(strings.Join([]string{k.Content, k.Suite, k.Options, k.Grader, k.Tools}, " ")))
}

// Digest hashes the whole key.
func (k Key) Digest() [sha256.Size]byte {
	runs := k.RunDigest()
	return sha256.Sum256(append(runs[:], k.Weights...))
}

// SettingsID identifies the cases, the options and the build of isrgrade that a result was graded with.
func (k Key) SettingsID() string { return HexDigest(k.Suite + " " + k.Options + " " + k.Grader) }

// WithoutContent returns the key with an empty Content.
func (k Key) WithoutContent() Key {
	k.Content = ""
	return k
}

// Part is one field of a Key.
type Part int

// The parts of a Key.
const (
	Content Part = iota
	Suite
	Options
	Grader
	Tools
	Weights
)

// Diff returns the parts in which two keys differ. Changing the cases always changes the digest of the
// weights too, so Diff includes Weights only if the cases are the same.
func (k Key) Diff(other Key) []Part {
	var parts []Part
	for part, differs := range []bool{
		Content: k.Content != other.Content,
		Suite:   k.Suite != other.Suite,
		Options: k.Options != other.Options,
		Grader:  k.Grader != other.Grader,
		Tools:   k.Tools != other.Tools && k.Tools != "" && other.Tools != "" || other.Versions.ChangeTo(k.Versions) != "",
		Weights: k.Suite == other.Suite && k.Weights != other.Weights,
	} {
		if differs {
			parts = append(parts, Part(part))
		}
	}
	return parts
}

// PartNames returns the names that messages use for the parts of a key.
func PartNames(parts []Part) []string {
	var names []string
	for _, part := range parts {
		names = append(names, map[Part]string{
			Content: "program", Suite: "cases", Options: "limits or options",
			Grader: "grader", Tools: "tools", Weights: "weights",
		}[part])
	}
	return names
}

// CountsIn reports whether a stored result with this key is valid in a run whose key is settings. It is valid if it was graded
// with the same settings. A result from another build of isrgrade is always valid, so that upgrading isrgrade changes no grade.
func (k Key) CountsIn(settings Key) bool {
	return k.Grader != settings.Grader || len(k.WithoutContent().Diff(settings)) == 0
}
