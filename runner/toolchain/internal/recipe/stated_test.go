package recipe

import (
	"os"
	"path/filepath"
	"testing"

	"isrgrade/runner/toolchain/internal/lang"
)

func TestAProjectsOwnStandardIsTriedFirst(t *testing.T) {
	const preview = "preview"
	for _, test := range []struct{ source, manifest, text, want string }{
		{"a.cpp", cmakeFile, "set(CMAKE_CXX_STANDARD 26)\nset(CMAKE_CXX_STANDARD_REQUIRED ON)", "-std=gnu++26"},
		{"a.cpp", cmakeFile, `set(CMAKE_CXX_STANDARD "14")`, "-std=gnu++14"},
		{"a.cpp", cmakeFile, "set_property(TARGET a PROPERTY CXX_STANDARD 23)", "-std=gnu++2b"},
		{"a.cpp", cmakeFile, "target_compile_features(a PRIVATE cxx_std_23)", "-std=gnu++2b"},
		{"a.cpp", cmakeFile, "target_compile_features(a PRIVATE cxx_std_11)", ""},
		{"a.cpp", cmakeFile, "set(CMAKE_CXX_STANDARD 17)\nadd_compile_options(-std=c++2c)", "-std=gnu++26"},
		{"a.cpp", cmakeFile, "# set(CMAKE_CXX_STANDARD 11)\nset(CMAKE_C_STANDARD 11)", ""},
		{"a.cpp", cmakeFile, "set(CMAKE_CXX_STANDARD 42)", ""},
		{"a.c", cmakeFile, "set(CMAKE_C_STANDARD 99)\nset(CMAKE_CXX_STANDARD 23)", "-std=gnu99 -lm"},
		{"a.c", cmakeFile, "target_compile_features(a PRIVATE c_std_23)", "-std=gnu2x -lm"},
		{"a.rs", "Cargo.toml", "[package]\nedition = \"2024\"", "--edition 2024"},
		{"a.rs", "../Cargo.toml", "[package]\nedition = \"2024\"", ""},
		{"A.java", "pom.xml", "<compilerArgs><arg>--enable-preview</arg></compilerArgs>", preview},
		{"A.java", "pom.xml", "<maven.compiler.enablePreview>true</maven.compiler.enablePreview>", preview},
		{"A.java", "pom.xml", "<enablePreview>false</enablePreview>", ""},
	} {
		root := filepath.Join(t.TempDir(), "submission")
		if err := os.Mkdir(root, 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(root, test.manifest), []byte(test.text), 0o644); err != nil {
			t.Fatal(err)
		}
		l, _ := lang.OfFile(test.source)
		s := Recipe{Language: l}.WithStatedStandard(filepath.Join(root, "src", test.source), root).Language.Standards
		got := s.Stated
		if len(s.Features) > 0 && s.Features[0].IsStated {
			got = preview
		}
		if got != test.want {
			t.Errorf("%s with %q: got %q, want %q", test.manifest, test.text, got, test.want)
		}
	}
}
