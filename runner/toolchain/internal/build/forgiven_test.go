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
