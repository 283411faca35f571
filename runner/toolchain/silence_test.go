package toolchain

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSilenceCausesMatchTheSource(t *testing.T) {
	for _, test := range []struct{ language, file, source, want string }{
		{"Python", "a.py", "def main():\n    pass\n# main()\nmain\n", "never called"},
		{"Python", "a.py", "def main():\n    pass\nif __name__ == '__main__': main()\n", ""},
		{"Python", "a.py", "def main():\n    pass\nif __name__ == 'main':\n    exit(main())\n", "__name__"},
		{"JavaScript", "a.js", "function main() {}\n", "never called"},
		{"JavaScript", "a.js", "function main() {}\nprocess.stdin.on('end', main);\n", ""},
		{"Go", "a.go", "w := bufio.NewWriter(os.Stdout)\n", "never flushed"},
		{"Go", "a.go", "w := bufio.NewWriter(os.Stdout)\ndefer w.Flush()\n", ""},
		{"C++", "a.cpp", `freopen("out", "w", stdout);`, "freopen"},
		{"C++", "a.cpp", `if (word == "STATUS") {} // fine for std::string`, ""},
		{"C", "a.c", `if (word == "STATUS") {}`, "strcmp"},
		{"Java", "A.java", `if (word == "STATUS") {}`, "equals"},
		{"Java", "A.java", "while (true) {\n Scanner s = new Scanner(System.in);\n}", "for each line"},
		{"Java", "A.java", "for (int i : all) { n++; }\nScanner s = new Scanner(System.in);\nwhile (s.hasNext()) {}", ""},
		{"Java", "A.java", "out = new PrintWriter(System.out);", "never flushed"},
		{"Java", "A.java", "out = new PrintWriter(System.out, true);", ""},
	} {
		folder := t.TempDir()
		if err := os.WriteFile(filepath.Join(folder, test.file), []byte(test.source), 0o600); err != nil {
			t.Fatal(err)
		}
		got := SilenceCauses(folder, test.language)
		if test.want == "" && len(got) > 0 || test.want != "" && (len(got) != 1 || !strings.Contains(got[0], test.want)) {
			t.Errorf("%q: got %q, want %q", test.source, got, test.want)
		}
	}
}
