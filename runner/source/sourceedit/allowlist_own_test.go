package sourceedit

import (
	"path"
	"testing"
)

func TestAnOwnNameExemptsOnlyTheCallsThatSurelyMeanIt(t *testing.T) {
	guards := map[string]Guard{".c": C().Guard(), ".cpp": CXX().Guard(), ".java": Java().Guard(), ".js": JavaScript().Guard()}
	for _, test := range []struct{ file, source, refused string }{
		{"a.c", `struct o { int truncate; }; int main() { truncate("f", 0); }`, "truncate"},
		{"a.c", `void f(int link) {} int main() { link(a, b); }`, "link"},
		{"a.c", `static void truncate(Log *log, long n) {} int main() { truncate(&log, 0); }`, ""},
		{"a.cpp", `struct Log { void truncate(long n) {} }; int main() { truncate(name, 0); }`, "truncate"},
		{"a.cpp", `struct B { void kill(int a, int b) {} }; int main() { kill(0, 9); }`, "kill"},
		{"a.cpp", `struct Log { void truncate(long n) {} void f() { truncate(min(a, b)); log.truncate(1); } };`, ""},
		{"a.cpp", `void truncate(int id, long n) {} void f(int id) { truncate(id, 0); }`, ""},
		{"a.cpp", `struct N { N *link; N() : link(nullptr) {} };`, ""},
		{"A.java", `void main() { Path.of("f").toFile().delete(); }`, "Path"},
		{"A.java", `class A { class Socket {} } void main() { new Socket("h", 1); }`, "Socket"},
		{"A.java", `record Path(int n) {} void main() { List<Path> all = new ArrayList<>(); IO.println(all); }`, ""},
		{"A.java", `class A { public static void main(String[] a) { int Key = 1; } }`, ""},
		{"a.js", `function f() { const fetch = 1; } fetch("u");`, "fetch"},
		{"a.js", `const { append, fetch } = require("./rules"); function f() { fetch(1); }`, ""},
	} {
		if use, _ := guards[path.Ext(test.file)].FirstUse(map[string]string{test.file: test.source}); use.Word != test.refused {
			t.Errorf("%s: refused %q, want %q", test.source, use.Word, test.refused)
		}
	}
}
