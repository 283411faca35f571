package recipe

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// This file reads the version of the language that a project names, for a build that calls the compiler directly. That
// version is only tried first, so a statement that is missed or misread does not keep a program from building.

var (
	// cmakeStandard captures the language and the year in a variable, a property, a feature or a flag.
	cmakeStandard = regexp.MustCompile(`(?:\b|_)(CXX|C)_STANDARD\s+"?(\d\d)\b|\b(cxx|c)_std_(\d\d)\b|` +
		`-std=(?:c|gnu)(\+\+|)(\d[\dabcx])\b`)
	cargoEdition   = regexp.MustCompile(`(?m)^\s*edition\s*=\s*["'](20\d\d)["']`)
	enabledPreview = regexp.MustCompile(`--enable-preview|enablePreview>\s*true`)
)

// WithStatedStandard returns the recipe with the standard that the project around a source names. It looks no higher
// than root, unless that is "".
func (r Recipe) WithStatedStandard(source, root string) Recipe {
	manifest := func(name string) string {
		folder, found := fileinfo.FindUpward(filepath.Dir(source), name)
		if !found || root != "" && !osfile.Within(folder, root) {
			return ""
		}
		return fileinfo.TextOf(filepath.Join(folder, name))
	}
	s := &r.Language.Standards
	switch r.Language.Name {
	case "C", "C++":
		if project, found := CMakeProject(source, root); found {
			s.Stated = standardOfCMake(project, r.Language.Name == "C++")
		}
	case "Rust":
		if match := cargoEdition.FindStringSubmatch(manifest("Cargo.toml")); match != nil {
			s.Stated = "--edition " + match[1]
		}
	case "Java":
		if enabledPreview.MatchString(manifest("pom.xml") + manifest("build.gradle") + manifest("build.gradle.kts")) {
			s.Features = slices.Clone(s.Features)
			s.Features[0].IsStated = true
		}
	}
	return r
}

// standardOfCMake returns the flags for the newest standard of C or C++ that a project names, or "".
func standardOfCMake(project string, isCXX bool) string {
	// The standards in their order. A feature such as cxx_std_17 is only a minimum, so it counts only if it may be
	// newer than the compiler's default.
	years := []string{"90", "99", "11", "17", "23"}
	if isCXX {
		years = []string{"98", "11", "14", "17", "20", "23", "26"}
	}
	firstAboveDefault := slices.Index(years, "23")
	draftNames := strings.NewReplacer("2a", "20", "2b", "23", "2x", "23", "2c", "26")
	newest := -1
	for _, file := range cmakeFiles(project) {
		for _, match := range cmakeStandard.FindAllStringSubmatch(withoutCMakeComments(fileinfo.TextOf(file)), -1) {
			namesCXX := len(match[1]+match[3]+match[5]) > len("c")
			at := slices.Index(years, draftNames.Replace(match[2]+match[4]+match[6]))
			if isMinimum := match[4] != ""; namesCXX == isCXX && (!isMinimum || at >= firstAboveDefault) {
				newest = max(newest, at)
			}
		}
	}
	// More compilers know the draft's name for the standards of 2023.
	switch {
	case newest < 0:
		return ""
	case isCXX:
		return "-std=gnu++" + strings.Replace(years[newest], "23", "2b", 1)
	}
	return "-std=gnu" + strings.Replace(years[newest], "23", "2x", 1) + " -lm"
}

// AfterBuildWith returns the recipe for running and rebuilding a program that has been built with a feature's flags.
func (r Recipe) AfterBuildWith(feature lang.Feature) Recipe {
	if feature.Adapt != nil {
		r.Language = feature.Adapt(r.Language)
	}
	r.Language.Build = strings.Replace(r.Language.Build, feature.FirstBuildFlag, "", 1)
	r.Standard = strings.Replace(r.Standard, feature.FirstBuildFlag, "", 1)
	return r
}
