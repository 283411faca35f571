package config

import (
	"bytes"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/yamlfile"
)

// Stored returns the text in which an output folder stores the configuration. It omits the keys that
// the folder stores separately, and jobs, which depends on the machine.
func (c Config) Stored() (string, error) {
	var text bytes.Buffer
	c = c.WithoutClass()
	c.Jobs = 0
	err := c.Print(&text)
	return text.String(), err
}

// LoadStored reads the text that [Config.Stored] returned for a track. Errors mention the given name.
func LoadStored(name, track, text string) (Config, error) {
	cfg, err := Load("", track)
	if err != nil {
		return cfg, err
	}
	file, err := yamlfile.New(name, []byte(text), "give --config")
	if err != nil {
		return cfg, usage.Wrap(err)
	}
	return cfg, cfg.parse(file)
}

// GradesLike reports whether two configurations would be stored alike.
func (c Config) GradesLike(other Config) bool {
	text, err := c.Stored()
	otherText, otherErr := other.Stored()
	return err == nil && otherErr == nil && text == otherText
}
