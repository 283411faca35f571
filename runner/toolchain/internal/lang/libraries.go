package lang

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// This file finds the third-party libraries that a source imports, by comparing its imports with the standard library of
// its language.

// pythonStandardModules lists the public modules of Python 3.14, which the online grader of the course
// "Build Kafka" runs. It omits those that a Linux grader may lack; see portability.PythonModule.
const pythonStandardModules = `abc annotationlib antigravity argparse array ast asyncio atexit base64 bdb binascii bisect builtins bz2
	cProfile calendar cmath cmd code codecs codeop collections colorsys compileall compression concurrent configparser
	contextlib contextvars copy copyreg csv ctypes curses dataclasses datetime dbm decimal difflib dis doctest email encodings
	ensurepip enum errno faulthandler fcntl filecmp fileinput fnmatch fractions ftplib functools gc genericpath getopt getpass
	gettext glob graphlib grp gzip hashlib heapq hmac html http imaplib importlib inspect io ipaddress itertools json
	keyword linecache locale logging lzma mailbox marshal math mimetypes mmap modulefinder multiprocessing netrc
	ntpath nturl2path numbers opcode operator optparse os pathlib pdb pickle pickletools pkgutil platform plistlib poplib posix
	posixpath pprint profile pstats pty pwd py_compile pyclbr pydoc pydoc_data pyexpat queue quopri random re readline reprlib
	resource rlcompleter runpy sched secrets select selectors shelve shlex shutil signal site smtplib socket socketserver
	sqlite3 sre_compile sre_constants sre_parse ssl stat statistics string stringprep struct subprocess symtable sys sysconfig
	syslog tabnanny tarfile tempfile termios textwrap this threading time timeit token tokenize tomllib trace traceback
	tracemalloc tty types typing unicodedata unittest urllib uuid venv warnings wave weakref webbrowser
	wsgiref xml xmlrpc zipapp zipfile zipimport zlib zoneinfo`

const nodeStandardModules = `assert async_hooks buffer child_process cluster console constants crypto dgram diagnostics_channel dns
	domain events fs http http2 https inspector module net os path perf_hooks process punycode querystring readline repl stream
	string_decoder sys timers tls trace_events tty url util v8 vm wasi worker_threads zlib`

// systemHeaderFolders lists the folders of headers that come with the C library, Linux and GCC's C++ library.
const systemHeaderFolders = `arpa bits gnu net netinet netpacket nfs protocols rpc scsi sys
	asm linux misc mtd rdma sound video
	backward debug decimal experimental ext parallel pstl sanitizer tr1 tr2`

// Libraries returns the names of the libraries that code loads and that do not come with the language. It
// may also return modules of the program itself. The code must be free of comments; see
// [Language.WithoutComments].
func (l Language) Libraries(code string) []string {
	var names []string
	switch l.CourseID {
	case "python":
		names = withoutWords(pythonModules(code), pythonStandardModules)
	case "javascript", "typescript":
		code = regexp.MustCompile(`\b(?:import|export)\s+type\b[^'"=]*['"][^'"]*['"]`).ReplaceAllString(code, "") // drop imports of types
		const statement = `(?m)(?:(?:^|[^.\w'"])(?:require|import)\s*\(|(?:^|;)\s*(?:import|(?:import|export)\b[\w\s{},*$]*\bfrom))`
		names = withoutWords(firstGroups(statement+`\s*['"]((?:@[\w.-]+/)?\w[\w.-]*)['"/]`, code), nodeStandardModules)
	case "go": // an import path outside Go's standard library begins with a host name
		imports := strings.Join(firstGroups(`(?m)^import\s*(\([^)]*\)|.*)`, code), "\n")
		names = firstGroups(`"([\w-]+\.[^"]+)"`, imports)
	case "rust":
		code = regexp.MustCompile(rustLiteral).ReplaceAllString(code, `""`)
		declared := firstGroups(`(?:\bmod\s|\bas\s|::|[{,])\s*(\w+)`, code)
		used := firstGroups(`\b(?:use|extern\s+crate)\s+([a-z]\w*)\s*(?:::|;)`, code)
		names = withoutWords(used, "std core alloc crate self super "+strings.Join(declared, " "))
	case "c", "cpp": // a third-party library is recognized by the folder in an include, as in <boost/any.hpp>
		names = withoutWords(firstGroups(`(?m)^\s*#\s*include\s*<(\w+)/`, code), systemHeaderFolders)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// pythonModules returns the top-level modules that Python code imports, apart from private ones.
func pythonModules(code string) []string {
	var names []string
	for _, match := range pythonImport().FindAllStringSubmatch(regexp.MustCompile(stringLiteral).ReplaceAllString(code, `""`), -1) {
		modules := cmp.Or(match[1], match[2])
		names = append(names, firstGroups(`(?:^|,)[\s\\]*(\p{L}[\p{L}\p{N}_]*)`, modules)...)
	}
	return names
}

// stringLiteral matches a string on one line.
const stringLiteral = `"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'`

// backquotedLiteral matches a template of JavaScript or a raw string of Go. Both may have several lines.
const backquotedLiteral = "`(?s:\\\\.|[^`\\\\])*`"

// rustLiteral matches a character, a raw string or a string of Rust. The strings may have several lines.
const rustLiteral = `'\\?.'|(?s:r#+".*?"#+|"(?:\\.|[^"\\])*")`

// optionalPythonImport matches Python imports that need not succeed at run time: those in a try statement, and those under
// "if TYPE_CHECKING", which only type checkers read.
const optionalPythonImport = `\b(?:try|if [\w.]*TYPE_CHECKING):(?:\s*(?:import|from) .*\n[ \t]+)*\s*(?:import|from) .*`

// WithoutComments returns a source without its comments, so that it can be searched for imports. In Python it also drops
// docstrings and imports that need not succeed. In JavaScript, TypeScript and Go it also empties the string literals that
// contain quotation marks, because their text may look like an import.
func (l Language) WithoutComments(source string) string {
	if l.References.IsShellScript { // in a shell script, # often starts no comment, as in $#
		return source
	}
	var patterns []string
	if c := l.Comments; c.BlockStart != "" {
		patterns = append(patterns, `(?s:`+regexp.QuoteMeta(c.BlockStart)+`.*?`+regexp.QuoteMeta(c.BlockEnd)+`)`)
	}
	for _, marker := range l.Comments.Line {
		patterns = append(patterns, regexp.QuoteMeta(marker)+`.*`)
	}
	if l.CourseID == "python" {
		patterns = append(patterns, `(?s:""".*?"""|'''.*?''')`, optionalPythonImport)
	}
	literal := stringLiteral
	quotesImports := slices.Contains([]string{"javascript", "typescript", "go"}, l.CourseID)
	if quotesImports {
		literal += "|" + backquotedLiteral
	}
	// Strings are matched too, and kept, because they may hold what looks like a comment.
	patterns = append(patterns, `(`+literal+`)`)
	code := regexp.MustCompile(strings.Join(patterns, "|")).ReplaceAllString(strings.TrimPrefix(source, "\ufeff"), "$1")
	if !quotesImports {
		return code
	}
	return regexp.MustCompile(literal).ReplaceAllStringFunc(code, emptiedIfItQuotes)
}

// emptiedIfItQuotes returns an empty string literal in place of a literal that has quotation marks inside, and returns
// other literals unchanged. This removes text that only looks like an import, such as "require('x')", and keeps the module
// names of real imports, which contain no quotation marks.
func emptiedIfItQuotes(literal string) string {
	if strings.ContainsAny(literal[1:len(literal)-1], `"'`) {
		return `""`
	}
	return literal
}

// firstGroups returns the first group of each match of pattern.
func firstGroups(pattern, text string) []string {
	var groups []string
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		groups = append(groups, match[1])
	}
	return groups
}

// withoutWords returns the names that are not among the given words.
func withoutWords(names []string, words string) []string {
	known := strings.Fields(words)
	return slices.DeleteFunc(names, func(name string) bool { return slices.Contains(known, name) })
}
