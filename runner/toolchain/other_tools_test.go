package toolchain

import (
	"slices"
	"testing"

	"isrgrade/runner/toolchain/internal/lang"
)

// check.md gives the order for C#: the direct build, "dotnet build", and then Mono.
func TestEachBuildLeavesTheLaterToolsToTry(t *testing.T) {
	for used, want := range map[*lang.OtherTool][]string{
		nil:                    {"dotnet build", "Mono"},
		{Name: "dotnet build"}: {"Mono"},
		{Name: "Mono"}:         nil,
	} {
		c := Compiled{common: Prepared{Language: "C#"}, build: &buildState{preparer: preparer{otherTool: used}}}
		var got []string
		for _, tool := range c.untriedTools() {
			got = append(got, tool.Name)
		}
		if !slices.Equal(got, want) || c.HasOtherTools() != (want != nil) {
			t.Errorf("after %v, the tools to try are %q; want %q", used, got, want)
		}
	}
}
