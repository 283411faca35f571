package portability

import (
	"strings"
	"testing"
)

func TestCAdviceNamesOnlyWhatBelongsToWindows(t *testing.T) {
	for _, test := range []struct{ output, want string }{
		{"fatal error: conio.h: No such file or directory", "header conio.h: remove"},
		{"fatal error: 'Windows.h' file not found", "header Windows.h: remove"},
		{"fatal error: io.h: No such file or directory\n 1 | #include <io.h>", "header io.h"},
		{"fatal error: io.h: No such file or directory\n 1 | #include \"io.h\"", ""},
		{"fatal error: todos.h: No such file or directory", ""},
		{"undefined reference to `getch'", "getch: remove"},
		{"error: ‘_stricmp’ was not declared in this scope", "strcasecmp"},
		{"error: use of undeclared identifier 'itoa'", "snprintf"},
		{"error: unknown type name '__int64'", "long long"},
		{"error: implicit declaration of function 'gets_s'", "fgets"},
		{"error: implicit declaration of function 'strdup'", ""},
		{"In function 'itoa':\nerror: 'n' undeclared", ""},
	} {
		if got := CAdvice(test.output, ""); !strings.Contains(got, test.want) || test.want == "" && got != "" {
			t.Errorf("%q: got %q, want %q", test.output, got, test.want)
		}
	}
}

func TestCAdviceFitsTheProgram(t *testing.T) {
	const missing = "error: 'itoa' was not declared in this scope"
	if CAdvice(missing, "if (itoa(1, s)) { f(); }") == "" || CAdvice(missing, "void itoa(int n, char *s) {}") != "" {
		t.Error("want advice only if the program does not define itoa")
	}
	if got := CAdvice("undefined reference to `strtok_s'", ""); !strings.Contains(got, "use strtok_r") {
		t.Errorf("got %q, want strtok_r, which also keeps its place in nested loops", got)
	}
}
