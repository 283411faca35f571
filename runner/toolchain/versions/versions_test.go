package versions

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"
)

// banners has what tools print first about their versions, and the version that each means.
var banners = []struct{ name, line, version string }{
	{"Python", "Python 3.10.12", "3.10.12"},
	{"Python", "Python 3.15.0rc2", "3.15.0"},
	{"Node.js", "v12.22.9", "12.22.9"},
	{"Java", `openjdk version "1.8.0_292"`, "1.8.0"},
	{"Java", `openjdk version "25" 2025-09-16`, "25"},
	{"Java", "openjdk 25.0.3 2026-04-21 LTS", "25.0.3"},
	{"GCC", "gcc (Ubuntu 11.4.0-1ubuntu1~22.04) 11.4.0", "11.4.0"},
	{"GCC", "x86_64-conda-linux-gnu-gcc (conda-forge gcc 16.2.0-7) 16.2.0", "16.2.0"},
	{"GCC", "gcc.exe (Rev3, Built by MSYS2 project) 14.1.0", "14.1.0"},
	{"Go", "go version go1.18.1 linux/amd64", "1.18.1"},
	{"Rust", "rustc 1.100.1 (20ddd0171 2026-11-25)", "1.100.1"},
	{"CMake", "cmake version 3.22.1", "3.22.1"},
	{"GCC", "Apple clang version 15.0.0 (clang-1500.3.9.4)", ""},
	{"GCC", "tcc version 0.9.27 (x86_64 Linux)", ""},
	{"Python", "command not found", ""},
}

func TestParseFindsTheVersion(t *testing.T) {
	for _, banner := range banners {
		release, ok := Parse(banner.name, banner.line)
		if release.Version != banner.version || ok != (banner.version != "") {
			t.Errorf("Parse(%q) = %v, %t; want %q", banner.line, release, ok, banner.version)
		}
	}
}

func TestOnlyAVersionBelowTheListedOneIsOlder(t *testing.T) {
	for _, listed := range All() {
		for version, want := range map[string]bool{
			listed.Version: false, listed.Version + ".0": false, listed.Version + ".12": false, "1000": false,
			"1.9": true, "0.1000": true,
		} {
			if got := (Release{listed.Name, version}).IsOlder(); got != want {
				t.Errorf("%s %s is older than %v: %t, want %t", listed.Name, version, listed, got, want)
			}
		}
	}
	if (Release{"Ruby", "1.0"}).IsOlder() {
		t.Error("a tool that is not listed is older")
	}
}

func TestParsedVersionsCompareAsTheirNumbersDo(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a, b := rapid.IntRange(0, 200).Draw(t, "a"), rapid.IntRange(0, 200).Draw(t, "b")
		first, _ := Parse("Rust", fmt.Sprintf("rustc 1.%d.1 (0 2020-01-01)", a))
		second, _ := Parse("Go", fmt.Sprintf("go version go1.%d.1 linux/amd64", b))
		if isOlder := Compare(first.Version, second.Version) < 0; isOlder != (a < b) {
			t.Errorf("%v is older than %v: %t", first, second, isOlder)
		}
	})
}

func FuzzParse(f *testing.F) {
	for _, banner := range banners {
		f.Add(banner.line)
	}
	f.Fuzz(func(t *testing.T, line string) {
		release, ok := Parse("Python", line)
		if again, _ := Parse("Python", release.String()); ok && again != release {
			t.Errorf("%q gives %v, which gives %v", line, release, again)
		}
	})
}
