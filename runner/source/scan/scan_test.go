package scan

import (
	goscanner "go/scanner"
	"go/token"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func syntaxOf(l Literals) Syntax {
	if l == Python {
		return Syntax{Comments{Line: []string{"#"}}, l}
	}
	return Syntax{CComments(), l}
}

// pieces has statements of each language, with ´ for a backquote and ¶ for a line break. Each Y is code, and no N is.
var pieces = map[Literals][]string{
	C:          {`R"x(N )" N¶N)x" Y`, `1'000 + Y + '"' + Y`, `// N \¶N¶Y`, `/* /* N */ Y`, `"N\¶N" Y`},
	CSharp:     {`@"N\" + Y`, `@"N""¶N" + Y`, `$"N {Y("N")} {{N}}"`, `"""N " N""" + Y`},
	Go:         {`´N\´ + Y`, `´N "¶// N´ + Y`, `'"' + Y`, `/* ´ N */ Y`},
	Java:       {`"""¶N " \""" N¶""" + Y`, `'\'' + Y`, `/*/ N */ Y`},
	JavaScript: {`´N ${Y({a: ´N${Y}´})} N´`, `a / Y / b`, `a++ / Y / 2`, `f(/N"[/]N/, Y)`, `if (a) /N'/.test(Y)`, `(a) / Y / 2`},
	Kotlin:     {`"N $Y N ${Y("N")}"`, `"""N\""" + Y`, `"""N"""" + Y`, `/* /* N */ N */ Y`},
	Python:     {`'''N ' #¶N''' + Y`, `r"N\"N" + Y`, `a // Y # N "¶Y`},
	Rust:       {`r##"N "# N"## + Y`, `&'a Y, &'b Y`, `b'"' + Y + 'N'`, `"N¶N" Y`, `/* /* N */ N */ Y`, `r#Y`},
}

func drawSource(r *rapid.T, l Literals) string {
	all := slices.Concat(pieces[l], []string{`"N // N" + Y`, `"N /*" + Y + "*/"`, `"N\\" + Y`, `"N\"#N" + Y`, `"" + Y`})
	source := strings.Join(rapid.SliceOfN(rapid.SampledFrom(all), 1, 8).Draw(r, "pieces"), "; ")
	return strings.NewReplacer("´", "`", "¶", rapid.SampledFrom([]string{"\n", "\r\n"}).Draw(r, "line break")).Replace(source)
}

func TestExactlyTheCodeStaysVisible(t *testing.T) {
	for l := range pieces {
		rapid.Check(t, func(r *rapid.T) {
			source := drawSource(r, l)
			if code := syntaxOf(l).Mask(source); strings.Contains(code, "N") || strings.Count(code, "Y") != strings.Count(source, "Y") {
				r.Errorf("%s\nbecomes\n%s", source, code)
			}
		})
	}
}

func TestGosOwnScannerFindsTheSameNames(t *testing.T) {
	names := func(source string) (at []token.Pos) {
		var s goscanner.Scanner
		s.Init(token.NewFileSet().AddFile("", -1, len(source)), []byte(source), nil, 0)
		for position, kind, _ := s.Scan(); kind != token.EOF; position, kind, _ = s.Scan() {
			if kind == token.IDENT {
				at = append(at, position)
			}
		}
		return at
	}
	rapid.Check(t, func(r *rapid.T) {
		source := rapid.StringOf(rapid.RuneFrom([]rune("a \n\"'`/*"))).Draw(r, "source")
		if code := syntaxOf(Go).Mask(source); !slices.Equal(names(code), names(source)) || strings.ContainsAny(code, "\"'`") {
			r.Errorf("%q becomes %q", source, code)
		}
	})
}

func FuzzThePiecesMakeUpTheSource(f *testing.F) {
	for _, sources := range pieces {
		f.Add(strings.ReplaceAll(strings.Join(sources, "\n"), "´", "`") + `"\`)
	}
	f.Fuzz(func(t *testing.T, source string) {
		for l := range Rust + 1 {
			if got := syntaxOf(l).Map(source, func(_ Kind, text string) string { return text }); got != source {
				t.Errorf("language %d: %q becomes %q", l, source, got)
			}
		}
	})
}
