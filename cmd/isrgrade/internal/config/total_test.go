package config

import (
	"fmt"
	"strings"
	"testing"
)

func TestARefusedNumberIsToldItsCause(t *testing.T) {
	for text, want := range map[string]string{
		"17,5":  "write decimals with a point, as in 17.5",
		"10%":   "leave out the percent sign",
		"10 %":  "leave out the percent sign",
		"1,000": `"1,000"; give a number`,
		"ten%":  `"ten%"; give a number`,
	} {
		if _, err := ParseTotal(text); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: the error is %v; want %q", text, err, want)
		}
	}
}

func TestAPercentageMayHaveASpace(t *testing.T) {
	if points, isPercent, err := ParseAmount("10 %"); err != nil || !isPercent || points.String() != "10" {
		t.Errorf("got %v, %t and %v; want 10 percent", points, isPercent, err)
	}
}
