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

func TestOnlyACallOfMaxInCIsBlamedOnMicrosoft(t *testing.T) {
	const call = "./a.c:7:9: warning: implicit declaration of function ‘max’ [-Wimplicit-function-declaration]"
	for _, test := range []struct{ name, output, code, want string }{
		{"gcc", call, "", "a.c:7 calls max"},
		{"clang", "a.c:3:1: error: call to undeclared function '__min'; ISO C99", "", "__min(a, b) ((a) < (b)"},
		{"a definition after the call", call, "int max(int a, int b) {", ""},
		{"a variable", "a.c:7:9: error: ‘max’ undeclared (first use in this function)", "", ""},
		{"C++ without std::", "a.cpp:7:9: error: ‘max’ was not declared in this scope", "", ""},
		{"another function", "a.c:7:9: warning: implicit declaration of function ‘maximum’", "", ""},
	} {
		if got := CAdvice(test.output, test.code); !strings.Contains(got, test.want) || test.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}
