package sourceedit

import (
	"strings"
)

// This file holds the [Allowlist] of each language, which recognizes the programs that only read standard input,
// compute and print. To find a faulty line, the grader edits a program and runs it. Without a sandbox, it does so only
// for programs that the allowlist accepts.

// oneOf returns a regular expression that matches any of the alternatives in list, which are separated by white space.
func oneOf(list string) string { return "(?:" + strings.Join(strings.Fields(list), "|") + ")" }

func words(list string) string { return `\b` + oneOf(list) + `\b` }

func javaScriptAllowlist() Allowlist {
	quoted := func(pattern string) string { return "[\"'`]" + pattern + "[\"'`]" }
	var (
		fs      = quoted(`(?:node:)?fs`)
		ownFile = `\.\.?/(?:\.\./)*[\w/-]+(?:\.[cm]?js|\.json)?`
		// For example, "node:readline" or "../lib/isr.js".
		module = quoted(oneOf(`(?:node:)?` + oneOf(`readline readline/promises util assert assert/strict events string_decoder`) + ` ` + ownFile))
		stdin  = oneOf(`0 process\.stdin\.fd ` + quoted(`/dev/stdin`))
		// For example, `readFileSync(0,`.
		fsCall = oneOf(`(?:readFileSync|readSync)\(\s*`+stdin+` (?:writeFileSync|writeSync)\(\s*(?:1|2|process\.std(?:out|err)\.fd)`) + `\s*[,)]`
		// For example, `{ readFileSync, writeSync }`.
		fsNames  = `\{(?:\s*` + oneOf(`readFileSync readSync writeFileSync writeSync`) + `\s*,?)+\s*\}`
		ioMember = oneOf(`stdin stdout stderr exit exitCode argv env nextTick hrtime on once`)
	)
	return Allowlist{
		Guarded: []string{
			// For example, `require("net")`, `import a from "net"` or `fs.unlink`.
			`\brequire\b(?:\s*\(\s*#+\s*\))?`, `\bimport\b(?:[^;#()]*#+)?`, `\bfrom\s*#+`, `\b(?:fs|process|module)\b(?:\.\w+)?`,
			words(`readFileSync readSync writeFileSync writeSync eval Function globalThis global Reflect WebAssembly WebSocket EventSource localStorage`),
			`\.\s*constructor\b`, `\\u`, // such as `f.constructor` or `\u0065val`
		},
		Names: []string{`(?:^|[^\w.$])(fetch)\b`}, // such as `await fetch`
		// For example, `function fetch` or `import { fetch`.
		Definitions: []string{`\b(?:function|const|let|var)\s+(?:\{[^{}]*?)?\b(fetch)\b`, `\bimport\s*\{[^{}]*?\b(fetch)\b`},
		Allowed: []string{
			// For example, `require("readline")` or `import { a } from "./isr"`.
			`\brequire\(\s*` + module + `\s*\)`, `\b(?:import\b[\w\s{},*]*?\b)?from\s*` + module,
			// For example, `fs = require("fs");`.
			`\b(?:fs|` + `const\s*` + fsNames + `)\s*=\s*require\(\s*` + fs + `\s*\)\s*(?:[;\r\n]|,\s*\w+\s*=)`,
			// For example, `import * as fs from "fs"`.
			`\bimport\s*` + oneOf(`fs \*\s*as\s+fs `+fsNames) + `\s*from\s*` + fs,
			`\b(?:fs\s*\.|require\(\s*` + fs + `\s*\)\s*\.)?` + fsCall, // such as `fs.readFileSync(0,`
			// For example, `process.stdin` or `require.main === module`.
			`\bprocess\.` + ioMember + `\b`, `\bmodule\.exports\b`, `\brequire\.main\s*===?\s*module\b`,
			// fetch as the key of an object or the name of a method: `fetch:` or `fetch(id) {`.
			`\bfetch\s*(?::|\([\w\s,]*\)\s*\{)`,
			// A member or function named process; Node's process object cannot be called: `leader.process` or `process(`.
			`[\w)\]]\.process\b|\bprocess\s*\(`,
		},
	}
}

func javaAllowlist() Allowlist {
	// The constructors of these classes open a file if their argument is a string.
	const opensFiles = `(?:PrintWriter|PrintStream|Formatter)`
	return Allowlist{
		Guarded: []string{
			// For example, `java.nio.file` or `System.load`.
			`\b(?:java|javax|sun|jdk)(?:\s*\.\s*[a-z]\w*)+`, `\bSystem\b(?:\s*\.\s*\w+)?`,
			// For example, `new PrintWriter` or `PrintWriter::new`.
			`\b(?:new|extends)\s+(?:\w+\s*\.\s*)*` + opensFiles + `\b`, `\b` + opensFiles + `\s*::\s*new\b`,
			words(`File\w* RandomAccessFile ObjectInputStream IO Runtime Process Process(?:Builder|Handle) \w*ClassLoader ServiceLoader ResourceBundle
				Module(?:Layer)? native forName getMethods? getDeclared\w+ getConstructors? getFields? newInstance getResource\w*`),
			`\\u`,
		},
		Allowed: []string{
			// For example, `java.util.stream`.
			`\bjava\.` + oneOf(`util\.(?:function|stream|regex|concurrent\.atomic|concurrent) util io math text lang nio\.charset`) + `\b`,
			`\bSystem\.` + words(`in out err exit lineSeparator arraycopy currentTimeMillis nanoTime getenv setOut`),
			// For example, `new PrintWriter(System.out)`.
			`\bnew\s+(?:java\.\w+\.)?` + opensFiles + `\(\s*` + oneOf(`System\.(?:out|err)\s*[,)] new\s+(?:java\.io\.)?(?:Buffered\w+|\w*OutputStream(?:Writer)?|String\w+er)\(`),
			// For example, `new FileInputStream(FileDescriptor.in)` or `import java.io.FileDescriptor;`.
			`\bnew\s+File(?:In|Out)putStream\(\s*FileDescriptor\.(?:in|out|err)\s*\)`, `\bimport\s+java\.io\.File(?:Descriptor|InputStream|OutputStream);`,
			`\bIO\.(?:print|println|readln)\b`,
		},
	}
}

func goAllowlist() Allowlist {
	packages := `"` + oneOf(`bufio bytes cmp container/\w+ errors fmt io io/ioutil iter log maps math math/\w+ os regexp slices sort strconv strings
		sync sync/atomic time unicode unicode/utf8`) + `"`
	const endOfImport = `[ \t\r]*(?:;|$)`
	return Allowlist{
		Guarded: []string{
			// The second pattern matches a line in a parenthesized list of imports.
			// For example, `import "net"` or `run "os/exec"`.
			`\bimport\b(?:[^\n;#(]*#+)?`, `(?m)^[ \t]*(?:[\w.]+[ \t]+)?#+` + endOfImport,
			// For example, `os.Remove` or `exec.Command`.
			`\b(?:os|ioutil)\b(?:\.\w+)?`, `\b(?:exec|syscall|unsafe|net|http)\.`,
		},
		Allowed: []string{
			// For example, `import "fmt"` or `import ("fmt"; "os")`.
			`\bimport[ \t]*(?:\([ \t\r]*\n|` + packages + `|\((?:\s*` + packages + `\s*;?)+\s*\))`,
			// For example, `"fmt"` or `return "OK"`.
			`(?m)^[ \t]*(?:` + packages + `|return[ \t]+".*")` + endOfImport,
			`\bos\.` + words(`Stdin Stdout Stderr Exit Args Getenv`), `\bioutil\.ReadAll\b`,
		},
	}
}

func rustAllowlist() Allowlist {
	return Allowlist{
		Guarded: []string{
			// For example, `std::fs` or `process::Command`.
			`\bstd\b(?:\s*::\s*\w+)?`, `\b(?:fs|net|os|env|process)\s*(?:::\s*\w*|\bas\b)`,
			words(`unsafe extern asm global_asm include`), `#\s*\[\s*path\b`, // such as `unsafe` or `#[path`
		},
		Allowed: []string{
			// For example, `std::collections` or `std::{`.
			`\bstd::(?:\{|` + words(`array borrow boxed cell char clone cmp collections convert default error fmt hash [iuf]\d+ [iu]size io iter marker mem num ops
				option rc result slice str string sync thread time vec`) + `)`,
			// For example, `process::exit` or `use std::env;`.
			`\b(?:std::)?` + oneOf(`process::(?:exit|ExitCode) env::(?:args|var)`) + `\b`, `\buse\s+std::(?:process|env);`,
		},
	}
}

// cAllowlist returns the allowlist of C and C++. Checking the #include lines is not enough, because a C program can
// call a library function without its header. So every called function must be either defined by the program or listed
// here as harmless.
func cAllowlist() Allowlist {
	const (
		cHeaders   = `assert ctype errno float inttypes limits math stdarg stdbool stddef stdint stdio stdlib string time`
		cxxHeaders = `algorithm array bitset charconv chrono compare concepts deque exception format functional initializer_list iomanip ios iosfwd iostream
			istream iterator limits list map memory numeric optional ostream print queue ranges regex set span sstream stack stdexcept string string_view
			tuple type_traits unordered_map unordered_set utility variant vector bits/stdc\+\+\.h strings\.h sys/types\.h unistd\.h`
		keywords = `if for while switch return sizeof else do case catch throw new delete operator decltype noexcept constexpr defined static_assert
			_Static_assert alignof alignas typeof mutable const and or not void bool char short int long unsigned signed float double auto \w+_t`
		// declarator matches a variable's name and its optional initializer, as in leo(n, 0), leo{} or leo = other.
		declarator = `\w+\s*(?:\(BALANCED\)|\{[^{}]*\}|=ARGUMENT)?\s*`
		// declaration matches the start of a declaration whose variables may look like calls, as in vector<int> leo(n).
		// After a type that is not a template, it also consumes the first declarator, which therefore does not count as
		// defined: int name(...) could be the prototype of a library function.
		declaration = `(?:(?:const|static)\s+)*(?:[\w:]+\s*<[\w:,<>*+ \t]*>\s*|(?:std::)?(?:\w*string\w*|(?:(?:long|int|ll|bool|\w+_t) *)+)\s+` + declarator + `,\s*)`
		cFunctions  = `v?(?:s|sn|f)?printf [sf]?scanf f?gets f?puts f?getc f?putc getchar putchar ungetc getline getdelim fread fwrite fflush feof ferror
			setvbuf setbuf perror str[a-z]+ strtok_[rs] mem[a-z]+ ato(?:i|l|ll|f) [mc]alloc realloc free exit _Exit abort assert qsort bsearch l*abs
			is[a-z]+ to(?:lower|upper) f(?:min|max|abs) floor ceil pow sqrt va_[a-z]+ offsetof U?INT\d+_C getenv time clock rand srand sleep usleep alarm`
		cxxFunctions = `min max minmax (?:min|max)_element clamp swap move forward tie get make_\w+ sort stable_sort reverse find find_if find_if_not
			count count_if (?:all|any|none)_of for_each transform copy copy_if remove_if erase erase_if fill iota accumulate unique (?:lower|upper)_bound
			binary_search distance next prev begin end size back_inserter sto(?:i|l|ll|ul|ull|d) to_string from_chars string string_view
			[io]?stringstream pair tuple vector \w+_error invalid_argument out_of_range visit format print println setw exchange`
	)
	return Allowlist{
		Guarded: []string{
			// For example, `#include <fcntl.h>`, `#pragma comment` or `sys ## tem`.
			`#[ \t]*(?:include\w*|import|embed)\b[ \t]*(?:<[^>\n]*>|#+)?`, `#[ \t]*pragma[ \t]+\w+`, `\w[ \t]*##[ \t]*\w`,
			words(`system popen f(?:re|d)?open\w* tmpfile unlink \w*fstream \w*filebuf filesystem asm __asm\w* syscall`), `\b(?:remove|rename)\b`,
		},
		// For example, `a = kill(` or `#define QUIT kill(`.
		Names: []string{`(?:^|\n|[^\w.>\s]|[^-]>|\b(?:return|else|do|case))\s*\b([A-Za-z_]\w*)\s*\(`, `#[ \t]*define[^\n]*[\w)][ \t]+([A-Za-z_]\w*)[ \t]*\(`},
		Definitions: []string{
			// The definition of a function: `int size() const {`.
			`\b(\w+)\s*\(BALANCED\)\s*(?:const|noexcept|override|\s)*(?:\{|:\s*\w+\s*[({]|->[^;{}()]*\{|=\s*(?:0|default)\s*;)`,
			`\b(?:define|struct|class|using)\s+(\w+)`, // such as `struct Follower`
			// The declaration of a variable or parameter: `long *leo;`.
			`(?:[\w>][ \t]+|[\w>][ \t]*[*&]+[ \t]*|\(\*|\}\s*)([A-Za-z_]\w*)\s*[=;,){\[]`,
			// A later variable in the same declaration: `long leo = 0, hw;`.
			`[\w>][ \t]+(?:\w+[ \t]*(?:=[^,;\n]*)?,[ \t]*)+([A-Za-z_]\w*)\s*[=;,]`,
			// For example, `vector<int> leo(n), time(n);`.
			`(?:^|[;{}\n])\s*` + declaration + `((?:` + declarator + `,\s*)*` + declarator + `);`,
		},
		Allowed: []string{
			// For example, `#include <stdio.h>` or `#include "isr.h"`.
			`#[ \t]*include[ \t]*(?:<` + oneOf(oneOf(cHeaders)+`\.h c`+oneOf(cHeaders)+` `+cxxHeaders) + `>|"[\w./-]+\.(?:h|hpp|hh|hxx|c|cpp|cc|inc)")`,
			`#[ \t]*pragma[ \t]+(?:once|GCC|region|endregion)\b`,
			// For example, `printf(`, `ios::sync_with_stdio(` or `numeric_limits<int>::max(`.
			words(keywords+" "+cFunctions+" "+cxxFunctions) + `\s*\(`, `\bios(?:_base)?::sync_with_stdio\(`, `>::(?:min|max|lowest)\(`,
			// For example, `read(0,` or `write(STDOUT_FILENO,`.
			`\b(?:read\(\s*(?:0|STDIN_FILENO)|write\(\s*(?:1|2|STD(?:OUT|ERR)_FILENO))\s*,`,
			// This is remove on a container, as opposed to the C function that deletes a file.
			`(?:\.|->)remove\(|\bremove\(\s*[\w.>-]*\bbegin\(`, // such as `isr.remove(` or `remove(isr.begin(`
		},
	}
}
