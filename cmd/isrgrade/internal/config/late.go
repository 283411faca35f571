package config

import (
	"cmp"
	"strings"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// Late is the late rule, as the file spells it. The zero value means that lateness costs nothing.
type Late struct {
	Deduct weight `yaml:"deduct,omitempty"`
	Per    string `yaml:"per,omitempty"`
	Grace  weight `yaml:"grace,omitempty"`
	Until  weight `yaml:"until,omitempty"`
}

// LateRule returns the late rule, or nil if there is none.
func (c *Config) LateRule() (*late.Rule, error) {
	const key = manifest.LateKey
	if c.Late == (Late{}) {
		return nil, nil
	}
	if c.Late.Deduct == "" && c.Late.Until == "" {
		return nil, c.errorAt(key, "add deduct or until, as in {deduct: 10%, until: 3d}", "it takes no points")
	}
	deduct, isPercent, err := ParseAmount(string(cmp.Or(c.Late.Deduct, "0")))
	if err != nil {
		return nil, c.errorAt(key+".deduct", "it is taken for each started day or hour", "it is %v", err)
	}
	if isPercent && *deduct > result.Hundred || !isPercent && *deduct > c.Total().Max() {
		const advice = "give at most all points, or a percentage, as in 10%"
		return nil, c.errorAt(key+".deduct", advice, "it is %s, of %s points", c.Late.Deduct, c.Total())
	}
	rule := late.Rule{Deduct: *deduct, IsPercent: isPercent, Until: late.Forever}
	rule.Per = map[string]late.Duration{"": late.Day, "day": late.Day, "hour": late.Hour}[strings.ToLower(c.Late.Per)]
	if rule.Per == 0 {
		return nil, c.errorAt(key+".per", "give day or hour", "it is %q", c.Late.Per)
	}
	if err := c.readTime(key+".grace", c.Late.Grace, &rule.Grace); err != nil {
		return nil, err
	}
	return &rule, c.readTime(key+".until", c.Late.Until, &rule.Until)
}

// readTime parses the text of a key into value, unless it is empty.
func (c *Config) readTime(key string, text weight, value *late.Duration) error {
	if text == "" {
		return nil
	}
	var isValid bool
	if *value, isValid = late.ParseDuration(string(text)); !isValid {
		return c.errorAt(key, late.DurationAdvice, "it is %q", text)
	}
	return nil
}
