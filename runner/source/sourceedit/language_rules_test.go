package sourceedit

import (
	"context"
	"slices"
	"strings"
	"testing"
)

// syntaxes returns the syntax of each language, by the language's name.
func syntaxes() map[string]*Syntax {
	return map[string]*Syntax{"C": C(), "C++": CXX(), "Go": Go(), "Java": Java(), "JavaScript": JavaScript(), "Rust": Rust()}
}

// editedTexts returns every edited form of a source, with its white space normalized.
func editedTexts(language, source string) (texts []string) {
	syntax := syntaxes()[language]
	source = syntax.Normalize(source)
	file := syntax.Parse(source)
	for _, rule := range syntax.AllRules() {
		for edit := range file.Edits(context.Background(), rule) {
			texts = append(texts, strings.Join(strings.Fields(source[:edit.From]+edit.Text+source[edit.To:]), " "))
		}
	}
	return texts
}

func TestEditsFixCommonMistakes(t *testing.T) {
	for _, test := range [][3]string{
		{"C", "if (a<b) f();", "if (a<=b) f();"},
		{"C", "if (a) isr ^= BIT(i);", "if (a) isr &= ~(BIT(i));"},
		{"C", "isr ^= 1u << (i - 1);", "isr |= 1u << (i - 1);"},
		{"C", "isr &= (1 << i);", "isr &= ~((1 << i));"},
		{"C", "isr &= !bit;", "isr &= ~(bit);"},
		{"C", "isr -= 1 << i;", "isr &= ~(1 << i);"},
		{"C", "if (a) isr = 1 << i;", "if (a) isr |= 1 << i;"},
		{"C", "if (isr | bit) f();", "if (isr & bit) f();"},
		{"Java", "isr = isr ^ bit;", "isr = isr & ~ bit;"},
		{"Go", "if a { p.isr ^= 1 << i }", "if a { p.isr &= ^(1 << i) }"},
		{"Go", "p.isr &^= bit\n", "p.isr |= bit"},
		{"Rust", "self.isr ^= 1 << i;", "self.isr &= !(1 << i);"},
		{"C", "if (a && b > c) f();", "if (a) f();"},
		{"C", "if (a && b > c) f();", "if (b > c) f();"},
		{"C", "if (a[i] = b) f();", "if (a[i] == b) f();"},
		{"C", "if (a > b); f();", "if (a > b) f();"},
		{"C", "for (i = 0; i < n - 1; i++) {", "for (i = 0; i < n; i++) {"},
		{"C", "for (i = 0; i < n; i++) {", "for (i = 1; i < n; i++) {"},
		{"C", "m() { a = b;\nc = d;\ne = f; }", "m() { a = b; e = f; }"},
		{"C", "m() { a = b;\r\nc = a;\r\n}", "m() { c = a; a = b; }"},
		{"C", "m() { f();\nif (a) {\n  g();\n}\nh(); }", "m() { f(); h(); }"},
		{"C", "m() { a = 1; b = 2; if (a) f(); else { g(); } }", "m() { if (a) f(); else { g(); } a = 1; b = 2; }"},
		{"C", "m() { if (a) f(); g(); }", "m() { if (a) { f(); g(); } }"},
		{"C++", "void m() { std::cout << \"x\"\n << a; f(); }", "void m() { f(); }"},
		{"C++", "void m(F& f) { if (f.leo < 1) f.time = f.end; }", "void m(F& f) { if (f.leo < 1) f.time = f.leo; }"},
		{"Java", "class A { int m() { if (a)\n return 1; return f(); } }", "class A { int m() { return f(); } }"},
		{"Java", "class A { void m() { if (a) { f(); g(); } } }", "class A { void m() { if (a) { f(); } g(); } }"},
		{"Java", "class A { void m() { f(hw + 1); } void n() { leo++; } long hw, leo; }", "class A { void m() { f(leo + 1); } void n() { leo++; } long hw, leo; }"},
		{"Go", "func m() {\nif x := f(); x {\nreturn\n}\ng()\n}", "func m() { g() }"},
		{"JavaScript", "if (a)\n  f()\ng()\n  .h()", "g() .h() if (a) f()"},
		{"Rust", "fn m() { println!(\"{}\", a); f() }", "fn m() { f() }"},
		{"Rust", "fn m() { match a { 1 => { if b { f(); } } } }", "fn m() { match a { 1 => { f(); } } }"},
		{"C", "if (a) {\n}\nif (b) {\n}", "if (a) { } else if (b) { }"},
		{"C", "  fetch(t, id, offset);", "fetch(t, offset, id);"},
		{"C", "  if (!in[i])\n    break;", "if (!in[i]) continue;"},
		{"C", "long hw;\nvoid f() {\n  long hw = 1;\n}", "long hw; void f() { hw = 1; }"},
		{"C++", "s = R\"(\")\";\nif (a<b) f(\"\");", "s = R\"(\")\"; if (a<=b) f(\"\");"},
		{"C++", "s = u8R\"x()\")x\";\nif (a<b) f(\"\");", "s = u8R\"x()\")x\"; if (a<=b) f(\"\");"},
		{"Rust", "s = r#\"\"\"#;\nif a<b { f(\"\") }", "s = r#\"\"\"#; if a<=b { f(\"\") }"},
		{"Rust", "s = r\"\\\";\nif a<b { f(\"\") }", "s = r\"\\\"; if a<=b { f(\"\") }"},
		{"JavaScript", "s = /[/\"]/;\nif (a<b) f(\"\");", "s = /[/\"]/; if (a<=b) f(\"\");"},
		{"C", "m(int n) { g(&n); f(-1); }", "m(int n) { g(&n); f(n); }"},
		{"C", "m() { int a = f(1, b), n, c; n++; }", "m() { int a = f(1, b), n = 0, c; n++; }"},
		{"C++", "void m() { bool seen[9]; f(seen); }", "void m() { bool seen[9] = {0}; f(seen); }"},
		{"JavaScript", "let n\nn += 2", "let n = 0 n += 2"},
		{"C", "short t;", "long long t;"},
		{"C++", "hw = max(hw, max(a, b));", "hw = max(hw, min(a, b));"},
		{"C++", "for (auto f : all) {", "for (auto& f : all) {"},
		{"C++", "  Follower f = all[id];", "Follower& f = all[id];"},
		{"C++", "void f(std::set<int> isr) {", "void f(std::set<int>& isr) {"},
		{"Go", "func m() {\n  if a {\n  }\n  if b {\n  }\n}", "func m() { if a { } else if b { } }"},
		{"JavaScript", "n = words[2]\r\nf()", "n = Number(words[2]) f()"},
		{"Go", "func (p leader) f() {", "func (p *leader) f() {"},
		{"Go", "\tf := all[i]\n\tf.x++", "f := &all[i] f.x++"},
		{"Go", "for _, f := range p.all {", "for index := range p.all { f := &p.all[index];"},
		{"Go", "var hw int\nfunc f() {\n\thw := g()\n}", "var hw int func f() { hw = g() }"},
		{"Java", "        static long last = 0;", "long last = 0;"},
		{"Java", "if (id == leader) {", "if (java.util.Objects.equals(id, leader)) {"},
		{"Java", "if (p[0] == \"A\") {", "if (java.util.Objects.equals(p[0], \"A\")) {"},
		{"Java", "isr.remove(id);", "isr.remove(Integer.valueOf(id));"},
		{"Java", "case 1:\n  a = b;\ncase 2:", "case 1: a = b; break; case 2:"},
		{"JavaScript", "for (const id in isr) {", "for (const id of isr) {"},
		{"JavaScript", "if (id in this.isr) {", "if (this.isr.includes(id)) {"},
		{"JavaScript", "Math.max(hw, Math.min(leo, ends))", "Math.max(hw, Math.min(leo, ...ends))"},
		{"JavaScript", "if (f.leo && ok) {", "if (f.leo != null && ok) {"},
		{"JavaScript", "if (!leader) {", "if (leader == null) {"},
		{"Java", `f("NONE"); g("TIMED_OUT", "a b");`, `f("TIMED_OUT"); g("TIMED_OUT", "a b");`},
		{"JavaScript", "ids.sort()", "ids.sort((a, b) => (a > b) - (a < b))"},
		{"JavaScript", "leo += words[2];", "leo += Number(words[2]);"},
		{"JavaScript", "`a > b ${n > m ? 'x' : 'y'}`", "`a > b ${n >= m ? 'x' : 'y'}`"},
		{"Rust", "fn f<'a>(hw: &'a i64) { let mut hw = 0; if a {\n  let hw = g();\n}}", "fn f<'a>(hw: &'a i64) { let mut hw = 0; if a { hw = g(); }}"},
		{"Rust", "let mut f = self.all[i].clone();", "let f = &mut self.all[i];"},
		{"C", "low = INT_MAX;", "low = 9223372036854775807;"},
		{"C++", "low = numeric_limits<int>::max();", "low = numeric_limits<long long>::max();"},
		{"Go", "var low int64 = math.MaxInt32", "var low int64 = math.MaxInt64"},
		{"Java", "low = Integer.MAX_VALUE;", "low = Long.MAX_VALUE;"},
		{"JavaScript", "low = 2 ** 31 - 1;", "low = Infinity;"},
		{"Rust", "low = 0x7fffffff;", "low = i64::MAX;"},
		{"JavaScript", "low = ends.toSorted()[0]", "low = ends.toSorted((a, b) => (a > b) - (a < b))[0]"},
		{"JavaScript", "this.#isr.difference(late);", "this.#isr = this.#isr.difference(late);"},
		{"JavaScript", "isr.toSpliced(i, 1);", "isr = isr.toSpliced(i, 1);"},
		{"JavaScript", "n = words.at(-1);", "n = Number(words.at(-1));"},
		{"JavaScript", "if (all.get(id)! > n) f();", "if (all.get(id)! >= n) f();"},
		{"JavaScript", "let n = 0;\nif (a) {\n  let n: bigint = f();\n}", "let n = 0; if (a) { n = f(); }"},
		{"JavaScript", "class A { m(n: bigint): Set<bigint> { f(); g(); } }",
			"class A { m(n: bigint): Set<bigint> { g(); } }"},
		{"JavaScript", "class A { m() { this.#a += 1; f(this.#b + 1); } }",
			"class A { m() { this.#a += 1; f(this.#a + 1); } }"},
		{"C", "auto low = 0;", "long long low = 0;"},
		{"C", "low = 2'147'483'647;", "low = 9223372036854775807;"},
		{"C", "f(a, b, c, d);", "f(a, b, d, c);"},
		{"C++", "  auto f = *std::ranges::find(all, id);", "auto& f = *std::ranges::find(all, id);"},
		{"C++", "for (auto& f : all | views::drop(0)) {", "for (auto& f : all | views::drop(1)) {"},
		{"C++", "if (std::ssize(isr) < n) f();", "if (std::ssize(isr) + 1 < n) f();"},
		{"Java", "var low = 0;", "long low = 0;"},
		{"Java", "ids.takeWhile(f)", "ids.filter(f)"},
		{"Rust", "f.last = Some((a, b));", "f.last = Some((b, a));"},
		{"Rust", "all.min_by_key(f)", "all.max_by_key(f)"},
		{"Rust", "if let Some(a) = b\n  && a > c\n{", "if let Some(a) = b {"},
		{"Rust", "let t = x as i32;", "let t = x as i64;"},
	} {
		if got := editedTexts(test[0], test[1]); !slices.Contains(got, test[2]) {
			t.Errorf("%s: %q does not become %q, only %q", test[0], test[1], test[2], got)
		}
	}
}

func TestEditsAreMadeOneByOneUntilTheContextEnds(t *testing.T) {
	file := C().Parse("int table[] = {" + strings.Repeat("1,", 10000) + "};\n")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var got []Edit
	for edit := range file.Edits(ctx, Rule{Find: `1,`, With: []string{"0,"}}) {
		got = append(got, edit)
		cancel()
	}
	if want := []Edit{{From: 15, To: 16, Text: "0", Line: 1}}; !slices.Equal(got, want) {
		t.Errorf("got %d edits, want only %v", len(got), want)
	}
}

func TestOnlyCodeIsEdited(t *testing.T) {
	for _, test := range [][2]string{
		{"C", "#include <a.h>\n// a < b\n/* a\n< b */ char *s = \"a \\\" < b\", c = '<';"},
		{"Java", "Map<Integer, List<Long>> m; /* é < b */"},
		{"C++", "const char *s = R\"(\" a < b \")\";"},
		{"Rust", "const S: &str = r##\"\"# a < b \"\"##;"},
		{"Rust", "fn f() { let Some(_) = g() else { return }; }"},
		{"Go", "var s = `a\n< b`"},
		{"JavaScript", "const s = 'a < b' ?? /a<b/;"},
	} {
		if got := editedTexts(test[0], test[1]); len(got) > 0 {
			t.Errorf("%s: %q becomes %q", test[0], test[1], got)
		}
	}
	const local = "void f() {\n  long n = g();\n}\nvoid h() {\n  long n = g();\n}"
	if got := editedTexts("C", local); slices.ContainsFunc(got, func(text string) bool { return strings.Contains(text, "{ n = g") }) {
		t.Errorf("a declaration that shadows nothing is edited: %q", got)
	}
}
