package build

import "testing"

func TestAFailedBuildBeginsWithAnErrorThatNoLenientBuildForgives(t *testing.T) {
	const (
		header  = "a.c:1:5: error: unknown type name 'bool'\n"
		typo    = "a.c:7:3: error: 'lowset' undeclared\n"
		linker  = "a.c:(.text+0x1a): undefined reference to `f'\ncollect2: error: ld returned 1\n"
		badFlag = "gcc: error: unrecognized command-line option\n"
	)
	for _, row := range []struct {
		outputs []string
		want    string
	}{
		{[]string{"In main:\n" + typo, typo}, "In main:\n" + typo},
		{[]string{header + typo, header + typo, typo}, typo},
		{[]string{header + typo, "a.c:7:3: error: worded otherwise\n"}, typo},
		{[]string{header, header, typo}, typo},
		{[]string{header + typo, badFlag}, header + typo},
		{[]string{header + typo, typo, badFlag}, typo},
		{[]string{linker, "a.c:(.text+0x2b): undefined reference to `f'\n"}, linker},
		{[]string{"go: go.mod requires go >= 9\n", "./a.go:3:1: undefined: x\n"}, "./a.go:3:1: undefined: x\n"},
		{[]string{"make: no rule\n", "make: other words\n"}, "make: no rule\n"},
	} {
		var rejections []*CompileError
		for _, output := range row.outputs {
			rejections = append(rejections, &CompileError{Output: []byte(output)})
		}
		if got := string(withoutForgivenErrors(rejections).Output); got != row.want {
			t.Errorf("%q: got %q, want %q", row.outputs, got, row.want)
		}
	}
}

func TestAnotherStandardIsReportedOnlyIfItRemovesErrorsAndAddsNone(t *testing.T) {
	const (
		feature = "./a.cpp:4:8: error: 'println' is not a member of 'std'\n"
		typo    = "./a.cpp:4:30: error: 'x' was not declared in this scope\n"
		keyword = "./a.cpp:1:1: error: 'concept' does not name a type\n"
		chain   = "error: let chains are only allowed in Rust 2024 or later\n --> ./a.rs:8:1\n"
		borrow  = "error[E0596]: cannot borrow `out` as mutable\n --> ./a.rs:4:9\n"
	)
	for _, test := range []struct {
		name, later, first string
		want               bool
	}{
		{"a new function and a typo on one line", typo, feature + typo, true},
		{"a new function, and a failed link", "a.cpp:(.text+0x5): undefined reference to `f()'\n", feature, true},
		{"a new edition of Rust", borrow + "error: aborting due to 1 previous error\n", chain + borrow, true},
		{"the same errors", typo, typo, false},
		{"an old standard that stops earlier", keyword, feature + typo, false},
	} {
		if got := hasOnlySomeErrorsOf([]byte(test.later), []byte(test.first)); got != test.want {
			t.Errorf("%s: got %v, want %v", test.name, got, test.want)
		}
	}
}
