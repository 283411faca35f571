package lang

import (
	"slices"
	"testing"
)

// PEP 810 added the keyword lazy to Python 3.15. It delays an import, but the same files are needed.
func TestALazyImportNamesItsModule(t *testing.T) {
	for _, source := range []string{"lazy import rules\n", "lazy from rules import main\n", "\tlazy\timport rules\n"} {
		if got := pythonModules(source); !slices.Equal(got, []string{"rules"}) {
			t.Errorf("%q imports %q, want rules", source, got)
		}
		if !IsLoaded("rules.py", map[string]string{"rules.py": "", "start.py": source}) {
			t.Errorf("%q does not load rules.py", source)
		}
	}
	if !importsOwnPackage("lazy from .rules import main\n", t.TempDir(), "leader") {
		t.Error("a lazy relative import does not make the file a part of its package")
	}
}
