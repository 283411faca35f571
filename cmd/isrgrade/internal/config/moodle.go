package config

import (
	"bytes"
	"os"
	"reflect"
	"slices"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/internal/yamlfile"
)

// MoodleKey is the key with the address of the assignment's page on Moodle.
const MoodleKey = "moodle"

func (c *Config) checkMoodle() error {
	if _, err := moodle.ParseAddress(c.Moodle); err != nil && c.Moodle != "" {
		return c.errorAt(MoodleKey, "copy it from the browser", "%v", err)
	}
	return nil
}

// MoodleSource says where the key moodle comes from, or returns "" if that is a file that --config names.
func (c Config) MoodleSource() string {
	switch {
	case c.asWritten == nil:
		return "the output folder"
	case c.asWritten.isFound:
		return FileName
	}
	return ""
}

// MoodleLines returns the key moodle with a comment, for a settings file.
func MoodleLines(address moodle.Address) []byte {
	key, _ := yamlfile.Marshal(map[string]string{MoodleKey: address.String()}) // A string cannot fail.
	return append([]byte("# batch downloads from this assignment, and grades send writes to it.\n"), key...)
}

// WithMoodle returns the bytes of a loaded file that lacks the key moodle, followed by that key.
func (c Config) WithMoodle(address moodle.Address) ([]byte, error) {
	text, err := os.ReadFile(c.file.Name)
	if err != nil {
		return nil, usage.Errorf("read the settings: %w", err)
	}
	added := MoodleLines(address)
	if !bytes.HasSuffix(text, []byte("\n")) {
		added = append([]byte("\n"), added...)
	}
	if bytes.Contains(text, []byte("\r\n")) {
		added = bytes.ReplaceAll(added, []byte("\n"), []byte("\r\n"))
	}
	text = append(text, added...)

	// A line at the end is no key in every file. The file may be in UTF-16, for example, or one table in braces.
	c.Moodle = address.String()
	if !c.isSameAs(text) {
		const advice = "cannot add a key at the end of %s; write this into it yourself, " +
			"and run the command again: %s: %s"
		return nil, usage.Errorf(advice, c.file.Name, MoodleKey, address)
	}
	return text, nil
}

// isSameAs reports whether the text of a settings file gives every key the value that it has in c.
func (c Config) isSameAs(text []byte) bool {
	file, err := yamlfile.New(c.file.Name, text, "")
	if err != nil {
		return false
	}
	other, err := load(file, "")
	differs := func(key Key) bool { return !reflect.DeepEqual(c.Field(key), other.Field(key)) }
	return err == nil && !slices.ContainsFunc(Keys(), differs)
}
