package lang

import (
	"slices"
	"strings"
	"testing"
)

func TestALenientBuildLinksTheLibrariesOfTheUsualOne(t *testing.T) {
	for _, l := range All() {
		for flag := range strings.FieldsSeq(strings.Join(l.Standards.Defaults, " ")) {
			lacksFlag := func(lenient string) bool { return !slices.Contains(strings.Fields(lenient), flag) }
			if strings.HasPrefix(flag, "-l") && slices.ContainsFunc(l.Standards.Lenient, lacksFlag) {
				t.Errorf("a lenient build of %s lacks %s", l.Name, flag)
			}
		}
	}
}

// A program may lack a header of each list.
func TestALaterLenientBuildHasEveryHeaderOfAnEarlierOne(t *testing.T) {
	for _, l := range All() {
		var headers []string
		for _, lenient := range l.Standards.Lenient {
			flags := strings.Fields(lenient)
			for _, header := range headers {
				if !slices.Contains(flags, header) {
					t.Errorf("%s: the build with %s lacks %s", l.Name, flags[0], header)
				}
			}
			for i, flag := range flags {
				if flag == "-include" {
					headers = append(headers, flags[i+1])
				}
			}
		}
	}
}
