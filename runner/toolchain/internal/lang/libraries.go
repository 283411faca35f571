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
		names = withoutWords(pythonModules(l.Masked(code)), pythonStandardModules)
	case "javascript", "typescript":
		code = regexp.MustCompile(`\b(?:import|export)\s+type\b[^'"=]*['"][^'"]*['"]`).ReplaceAllString(code, "") // drop imports of types
		const statement = `(?m)(?:(?:^|[^.\w'"])(?:require|import)\s*\(|(?:^|;)\s*(?:import|(?:import|export)\b[\w\s{},*$]*\bfrom))`
		names = withoutWords(firstGroups(statement+`\s*['"]((?:@[\w.-]+/)?\w[\w.-]*)['"/]`, code), nodeStandardModules)
	case "go": // an import path outside Go's standard library begins with a host name
		imports := strings.Join(firstGroups(`(?m)^import\s*(\([^)]*\)|.*)`, code), "\n")
		names = firstGroups(`"([\w-]+\.[^"]+)"`, imports)
	case "rust":
		code = l.Masked(code)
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
	for _, match := range pythonImport().FindAllStringSubmatch(code, -1) {
		modules := cmp.Or(match[1], match[2])
		names = append(names, firstGroups(`(?:^|,)[\s\\]*(\p{L}[\p{L}\p{N}_]*)`, modules)...)
	}
	return names
}

// optionalPythonImport matches Python imports that need not succeed at run time: those in a try statement, and those under
// "if TYPE_CHECKING", which only type checkers read.
const optionalPythonImport = `\b(?:try|if [\w.]*TYPE_CHECKING):(?:\s*(?:import|from) .*\n[ \t]+)*\s*(?:import|from) .*`

// WithoutComments is like [Language.Code], but also drops the imports of Python that need not succeed.
func (l Language) WithoutComments(source string) string {
	if l.CourseID == "python" {
		return regexp.MustCompile(optionalPythonImport).ReplaceAllString(l.Code(source), "")
	}
	return l.Code(source)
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
