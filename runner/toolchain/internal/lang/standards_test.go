package lang

import (
	"slices"
	"strings"
	"testing"
)

func TestALenientBuildLinksTheLibrariesOfTheUsualOne(t *testing.T) {
	for _, l := range All() {
		for _, flag := range strings.Fields(strings.Join(l.Standards.Defaults, " ")) {
			lacksFlag := func(lenient string) bool { return !slices.Contains(strings.Fields(lenient), flag) }
			if strings.HasPrefix(flag, "-l") && slices.ContainsFunc(l.Standards.Lenient, lacksFlag) {
				t.Errorf("a lenient build of %s lacks %s", l.Name, flag)
			}
		}
	}
}
