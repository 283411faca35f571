package lang

import (
	"strings"
	"testing"
)

func TestTopLevelStatementsAreAMainFunction(t *testing.T) {
	for source, want := range map[string]bool{
		"\ufeff// See the template.\nConsole.WriteLine(1);":                 true,
		"using System.Text;\nusing var input = Open();\nclass A {}":         true,
		"using static System.Math;\nstatic int F() => 1;\nF();":             true,
		"class P { static void Main() {} }":                                 true,
		"#nullable enable\nusing Log = List<int>;\nnamespace A;":            false,
		"\ufeffusing System;\r\n\r\npublic sealed record Follower(int Id);": false,
		"global using System.Text;\n":                                       false,
		"/* old */\n[Serializable]\nclass A {\nint x;\n}":                   false,
	} {
		if got := Named("C#").HasMain(source); got != want {
			t.Errorf("%q has a main function: %t", source, got)
		}
	}
}

func TestAProjectChoosesItsImplicitUsings(t *testing.T) {
	const enabled = "<PropertyGroup><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>"
	for _, row := range []struct{ project, has, lacks string }{
		{"", "using System.Linq;", "System.Text"},
		{"<Project></Project>", "", "using"},
		{"\ufeff<Project>" + enabled + "</Project>", "using System;", "System.Text"},
		{`<Project>` + enabled + `<ItemGroup><Using Remove="System.IO"/></ItemGroup></Project>`, "Linq", "System.IO"},
		{`<Project><ItemGroup><Using Include="A.B" Static="True"/></ItemGroup></Project>`, "using static A.B;", "Linq"},
	} {
		if got := globalUsings(row.project); !strings.Contains(got, row.has) || strings.Contains(got, row.lacks) {
			t.Errorf("%q gives %q, want %q and not %q", row.project, got, row.has, row.lacks)
		}
	}
}
