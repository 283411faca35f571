package submission

import (
	"strings"
	"testing"
)

func TestStartHints(t *testing.T) {
	for stderr, want := range map[string]string{
		"ModuleNotFoundError: No module named 'tiny'":                            "pip install --target",
		"ModuleNotFoundError: No module named 'tkinter'":                         "such as turtle: remove the import",
		"ImportError: libtk8.6.so: cannot open shared object file":               "such as turtle: remove the import",
		"ModuleNotFoundError: No module named 'msvcrt'":                          "msvcrt exists only on Windows",
		"Error: Cannot find module 'tiny'":                                       "node_modules",
		"==2==ReserveShadowMemoryRange failed while trying to map 0xdfff0001000": "-fsanitize=address",
	} {
		if hint := startHint(stderr, false); !strings.Contains(hint, want) {
			t.Errorf("%s: hint %q lacks %q", stderr, hint, want)
		}
	}
}
