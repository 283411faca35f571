package portability

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
)

// windowsHeader matches the headers of Windows and its compilers. It omits io.h and process.h, which are also usual
// names for a student's own headers.
const windowsHeader = `(?i:conio|windows|windowsx|winbase|windef|winnt|winuser|winsock2?|ws2tcpip|synchapi|` +
	`tchar|direct|dos|intrin|crtdbg|corecrt\w*|vcruntime\w*|basetsd|sdkddkver|strsafe|atlstr)\.[hH]`

// missingHeader matches the errors of GCC and Clang for a missing header, and the source line that they quote.
const missingHeader = `error: '?([\w.]+)(?:: No such file|' file not found).*\n?(.*)`

// missingName matches the messages of GCC, Clang and linkers for an unknown name. One of its groups is the name.
const missingName = "(?:declaration of function|undeclared (?:function|identifier)|undefined reference to|" +
	"unknown type name) ['‘`](\\w+)|['‘\"](\\w+)['’\"](?: was not declared| undeclared| is not a member of .std|" +
	" does not name a type|, referenced from)"

// checkedFunction matches functions such as scanf_s. Its group is the name of the standard function.
const checkedFunction = "['‘`\"]_?(v?[sf]?scanf|v?[sf]?n?printf|strn?cpy|strn?cat|strtok|strnlen|fopen|freopen|gets|" +
	"memcpy|memmove|qsort)_s['’\"]"

// undeclaredMacro matches the call of a macro of Microsoft's <stdlib.h> in C. Its groups are the file with the line,
// and the name. A variable of that name, or a missing std:: in C++, gets other messages.
const undeclaredMacro = `(?m)^(?:\./)?(.{1,80}?:\d+):\d+: \w+: (?:implicit declaration of|call to undeclared) ` +
	`function \W{1,3}((?:__)?(?:max|min))\b`

// CAdvice returns advice if the output of a failed C or C++ build misses a header, function or type that only Windows
// has. Otherwise it returns "". The argument code is that of the program, without comments and literals.
func CAdvice(output, code string) string {
	if match := regexp.MustCompile(missingHeader).FindStringSubmatch(output); match != nil {
		if regexp.MustCompile(`^` + windowsHeader + ` |<(?:io|process)\.h>`).MatchString(match[1] + " " + match[2]) {
			return "Only Windows has the header " + match[1] + ": remove its #include, and the calls that need it."
		}
	}
	if match := regexp.MustCompile(checkedFunction).FindStringSubmatch(output); match != nil && !defines(code, match[1]+"_s") {
		name := match[1]
		if name == "strtok" {
			return "Only Microsoft's C library has strtok_s: use strtok_r instead, which takes the same arguments."
		}
		standard := cmp.Or(map[string]string{"gets": "fgets", "sprintf": "snprintf", "vsprintf": "vsnprintf"}[name], name)
		return fmt.Sprintf("Only Microsoft's C library has %s_s: use %s instead, which takes its standard arguments.", name, standard)
	}
	match := regexp.MustCompile(undeclaredMacro).FindStringSubmatch(output)
	if match != nil && !defines(code, match[2]) {
		comparison := ">"
		if strings.HasSuffix(match[2], "min") {
			comparison = "<"
		}
		const advice = "%s calls %s, which only Microsoft's C library has: " +
			"put #define %[2]s(a, b) ((a) %[3]s (b) ? (a) : (b)) at the top of that file."
		return fmt.Sprintf(advice, match[1], match[2], comparison)
	}
	for _, match := range regexp.MustCompile(missingName).FindAllStringSubmatch(output, -1) {
		name := match[1] + match[2]
		if remedy := remedyFor(name); remedy != "" && !defines(code, name) {
			return "Only Windows has " + name + ": " + remedy + "."
		}
	}
	return ""
}

// defines reports whether code defines a function or a macro with that name. The compiler may still miss it, for
// example because it comes after its use.
func defines(code, name string) bool {
	return regexp.MustCompile(`\b` + name + `\s*\([^()]*\)\s*(?:const\s*)?\{|\bdefine\s+` + name + `\b`).MatchString(code)
}

// remedyFor says how to do without a function or type of Windows. It returns "" for other names.
func remedyFor(name string) string {
	switch name {
	case "_strdup", "_snprintf", "_vsnprintf", "_fileno":
		return "use " + name[1:] + " instead"
	case "__int64":
		return "use long long instead"
	}
	switch strings.TrimLeft(name, "_") {
	case "getch", "getche", "kbhit", "clrscr", "Sleep", "setmode", "SetConsoleCP", "SetConsoleOutputCP":
		return "remove the call"
	case "stricmp", "strcmpi":
		return "use strcasecmp from <strings.h> instead"
	case "strnicmp":
		return "use strncasecmp from <strings.h> instead"
	case "itoa", "ltoa", "ultoa", "i64toa", "itoa_s":
		return "use snprintf instead"
	case "atoi64", "strtoi64":
		return "use strtoll instead"
	case "strupr", "strlwr", "strrev":
		return "write a loop over the characters instead"
	}
	return ""
}
