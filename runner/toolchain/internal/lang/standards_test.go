package lang

import (
	"slices"
	"strings"
	"testing"
)

// wantFlags checks that each of the builds has all the flags.
func wantFlags(t *testing.T, builds []string, flags ...string) {
	t.Helper()
	for _, build := range builds {
		for _, flag := range flags {
			if !slices.Contains(strings.Fields(build), flag) {
				t.Errorf("the build with %q lacks %s", build, flag)
			}
		}
	}
}

func TestEveryLaterBuildLinksTheLibrariesOfTheUsualOne(t *testing.T) {
	for _, l := range All() {
		s := l.Standards
		for flag := range strings.FieldsSeq(strings.Join(s.Defaults, " ")) {
			if strings.HasPrefix(flag, "-l") {
				wantFlags(t, slices.Concat(s.Defaults, s.HostedFlags, s.Lenient, s.Strict), flag)
			}
		}
	}
	wantFlags(t, Named("C").Standards.Defaults, "-lm")
}

func TestTheLaterBuildsOfCAcceptWhatOlderCompilersDid(t *testing.T) {
	s := Named("C").Standards
	wantFlags(t, slices.Concat(s.Lenient, s.Strict), "-fcommon")
	wantFlags(t, s.Lenient, "-fpermissive", "-Wno-error=implicit-function-declaration", "-Wno-error=implicit-int",
		"-Wno-error=int-conversion", "-Wno-error=incompatible-pointer-types", "-Wno-error=return-type")
}

// Without its declaration, a function such as strdup would return half a pointer.
func TestAStrictBuildOfCRefusesTheFunctionsThatItHides(t *testing.T) {
	strict := Named("C").Standards.Strict
	wantFlags(t, strict, "-Werror=implicit-function-declaration")
	all := strings.Join(strict, " ")
	if strings.Contains(all, "-std=gnu") || !strings.Contains(all, "-D_POSIX_C_SOURCE") {
		t.Errorf("the strict builds are %q; want none with GNU's names, and one with those of POSIX", strict)
	}
}

func TestTheNewestStandardOfCXXHasALenientBuildWithEveryHeader(t *testing.T) {
	s := Named("C++").Standards
	last := strings.Fields(s.Lenient[len(s.Lenient)-1])
	wantFlags(t, []string{s.NewestLenient}, append(last[1:], s.Defaults[len(s.Defaults)-1], s.Newest)...)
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
