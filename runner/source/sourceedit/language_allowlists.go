package sourceedit

import (
	"regexp"
	"slices"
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
	required := func(module string) string { return `\brequire\s*\(\s*` + module + `\s*\)` }
	const endOfValue = `\s*(?:[;\r\n]|,\s*\w+\s*=)`
	var (
		fs      = quoted(`(?:node:)?fs`)
		ownFile = `\.\.?/(?:\.\./)*[\w/-]+(?:\.[cm]?[jt]s|\.json)?`
		// For example, "node:readline" or "../lib/isr.js".
		module = quoted(oneOf(`(?:node:)?LIST(javascript-modules) ` + ownFile))
		stdin  = oneOf(`0 process\.stdin\.fd ` + quoted(`/dev/stdin`))
		// For example, `readFileSync(0,`.
		fsCall = oneOf(`(?:readFileSync|readSync|readFile|createReadStream)\s*\(\s*`+stdin+` (?:writeFileSync|writeSync)\(\s*(?:1|2|process\.std(?:out|err)\.fd)`) + `\s*[,)]`
		// For example, `{ readFileSync, writeSync }`.
		fsNames  = `\{(?:\s*` + oneOf(`readFileSync readSync writeFileSync writeSync`) + `\s*,?)+\s*\}`
		ioMember = oneOf(`stdin stdout stderr openStdin exit exitCode argv env nextTick on once off emitWarning
			hrtime uptime cpuUsage memoryUsage platform arch versions?`)
		// For example, `{ stdin: input, stdout }` or `{ EOL }`.
		ioNames = `\{(?:\s*(?:EOL|` + ioMember + `)\b(?:\s*(?::|as\s)\s*\w+)?\s*,?)+\s*\}`
		process = quoted(`(?:node:)?process`)
		os      = quoted(`(?:node:)?os`)
	)
	return Allowlist{
		Guarded: []string{
			// For example, `require("net")`, `import a from "net"` or `fs.unlink`.
			`\brequire\b(?:\s*\(\s*#+\s*\))?`, `\bimport\b(?:[^;#()]*#+)?`, `\bfrom\s*#+`, `\b(?:fs|process|module)\b(?:\.\w+)?`,
			words(`readFileSync readSync writeFileSync writeSync eval Function globalThis global Reflect WebAssembly WebSocket EventSource localStorage
				setEngine`),
			`\.\s*constructor\b`, `\\u`, // such as `f.constructor` or `\u0065val`
		},
		Names: []string{`(?:^|[^\w.$])(fetch)\b`}, // such as `await fetch`
		isOwn: isInScope,
		// For example, `function fetch` or `import { fetch`.
		Definitions: []string{`\b(?:function|const|let|var)\s+(?:\{[^{}]*?)?\b(fetch)\b`, `\bimport\s*\{[^{}]*?\b(fetch)\b`},
		Allowed: []string{
			// For example, `require("readline")` or `import { a } from "./isr"`.
			required(module), `\b(?:import\b[\w\s{},*]*?\b)?from\s*` + module,
			// For example, `fs = require("fs");`.
			`\b(?:fs|(?:const|let|var)\s*` + fsNames + `)\s*=\s*` + required(fs) + endOfValue,
			// For example, `import * as fs from "fs"`.
			`\bimport\s*` + oneOf(`fs \*\s*as\s+fs `+fsNames) + `\s*from\s*` + fs,
			`\b(?:(?:fs|` + required(fs) + `)\s*\.\s*)?` + fsCall, // such as `fs.readFileSync(0,`
			// For example, `process.stdin` or `require.main === module`.
			`\bprocess\.` + ioMember + `\b`, `\bmodule\.exports\b`, `\brequire\.main\s*===?\s*module\b`,
			`\bimport\.meta\.main\b`,
			// For example, `{ stdin } = process;` or `import { EOL } from "os"`.
			ioNames + `\s*=\s*(?:process|` + required(oneOf(process+" "+os)) + `)` + endOfValue,
			`\bimport\s*` + ioNames + `\s*from\s*` + oneOf(process+" "+os), required(os) + `\.EOL\b`,
			// Under its usual name, the module process is guarded like the global variable.
			`\bprocess\s*=\s*` + required(process) + endOfValue, `\bimport\s+(?:\*\s*as\s+)?process\s+from\s*` + process,
			// fetch as the key of an object or the name of a method: `fetch:`, `#fetch` or `fetch(id: string): void {`.
			`#fetch\b|\bfetch\s*(?::|\([\w\s,]*\)\s*\{|\(\s*\w+\??\s*:[\w\s,:?|<>\[\]]*\))`,
			// A member or function named process; Node's process object cannot be called: `leader.process` or `process(`.
			`[\w)\]]\.process\b|\bprocess\s*\(`,
		},
	}
}

func javaAllowlist() Allowlist {
	const fileStream = `File(?:InputStream|OutputStream|Reader|Writer)`
	return Allowlist{
		Guarded: []string{
			// For example, `java.nio.file` or `System.load`.
			`\b(?:java|javax|sun|jdk)(?:\s*\.\s*[a-z]\w*)+`, `\bSystem\b(?:\s*\.\s*\w+)?`,
			// For example, `new PrintWriter` or `PrintWriter::new`.
			`\b(?:new|extends)\s+(?:\w+\s*\.\s*)*` + javaPrinter + `\b`, `\b` + javaPrinter + `\s*::\s*new\b`,
			words(`File\w* RandomAccessFile ObjectInputStream Runtime Process(?:Builder|Handle) \w*ClassLoader ServiceLoader ResourceBundle
				ModuleLayer native forName getMethods? getDeclared\w+ getConstructors? getFields? newInstance getResource\w*`),
			`\\u`,
		},
		// These classes of java.lang have names that a student may also choose.
		Names:       []string{`\b(IO|Process|Module)\b`},
		Definitions: []string{`\b(?:class|record|enum|interface)\s+(\w+)`}, // such as `class IO`
		Allowed: []string{
			// For example, `java.util.stream`, `java.awt.Point` or `package main.java.isr;`.
			`\bLIST(java-packages)\b`, `\bLIST(java-classes)\b`, `\bpackage\s+[\w.]+;`, javaBaseImport,
			`\bSystem\s*\.\s*` + words(`in out err setIn setOut setErr exit lineSeparator arraycopy identityHashCode gc
				currentTimeMillis nanoTime getenv getProperty`),
			`\bRuntime\.getRuntime\(\)\.` + words(`availableProcessors freeMemory maxMemory totalMemory gc exit halt`),
			// For example, `new FileInputStream(FileDescriptor.in)` or `import java.io.FileDescriptor;`.
			`\bnew\s+(?:java\.io\.)?` + fileStream + `\(\s*(?:java\.io\.)?FileDescriptor\.(?:in|out|err)\s*\)`,
			`\bimport\s+java\.io\.(?:FileDescriptor|` + fileStream + `);`,
			`\bIO(?:\.|::)(?:print|println|readln)\b`, words(`FileNotFoundException Array\.newInstance`),
		},
		exempters: []func(string) []span{unusedImports, wrappingPrinters},
		isOwn:     isInScope, implicitNames: javaBaseClasses,
	}
}

func goAllowlist() Allowlist {
	const packages = `"LIST(go-packages)"`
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

// WithGoPackages returns Go's syntax with an allowlist that also accepts the imports of the program's own packages. The
// caller must check their sources too.
func (s Syntax) WithGoPackages(paths []string) *Syntax {
	s.Allowlist.Allowed = slices.Clone(s.Allowlist.Allowed)
	for _, path := range paths {
		own := `(?m)^[ \t]*(?:import[ \t]+)?(?:\w+[ \t]+)?"` + regexp.QuoteMeta(path) + `"[ \t\r]*$`
		s.Allowlist.Allowed = append(s.Allowlist.Allowed, own)
	}
	return &s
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
			`\bstd::(?:\{|LIST(rust-modules)\b)`,
			// For example, `process::exit` or `use std::env;`.
			`\b(?:std::)?` + oneOf(`process::(?:exit|ExitCode) env::(?:args|var)`) + `\b`, `\buse\s+std::(?:process|env);`,
		},
	}
}

// cAllowlist returns the allowlist of C and C++. Checking the #include lines is not enough, because a C program can
// call a library function without its header. So every called function must be either defined by the program or listed
// in allowlists/c-functions.txt.
func cAllowlist() Allowlist {
	const (
		// declarator matches a variable's name and its optional initializer, as in leo(n, 0), leo{} or leo = other.
		declarator = `\w+` + initializer
		// declaration matches the start of a declaration whose variables may look like calls, as in vector<int> leo(n).
		// After a type that is not a template, it also consumes the first declarator, which therefore does not count as
		// defined: int name(...) could be the prototype of a library function.
		declaration = `(?:(?:const|static)\s+)*(?:[\w:]+\s*<[\w:,<>*+ \t]*>\s*|(?:std::)?(?:\w*string\w*|(?:(?:long|int|ll|bool|\w+_t) *)+)\s+` + declarator + `,\s*)`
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
			`\b(\w+)\s*\(BALANCED\)\s*(?:const|noexcept|override|\s)*(?:\{|->[^;{}()]*\{|=\s*(?:0|default)\s*;)`,
			`\b(?:define|struct|class|using)\s+(\w+)`, // such as `struct Follower`
			// The declaration of a variable or parameter: `long *leo;`.
			`(?:[\w>][ \t]+|<[\w:,<> ]+>|[\w>][ \t]*[*&]+[ \t]*|\(\*|\}\s*)([A-Za-z_]\w*)\s*[=;,){\[]`,
			// A later variable in the same declaration: `long leo = 0, hw;`.
			`[\w>][ \t]+(?:\w+[ \t]*(?:=[^,;\n]*)?,[ \t]*)+([A-Za-z_]\w*)\s*[=;,]`,
			// An object of <random>, which is called like a function: `mt19937 random(seed)`.
			`\b(?:mt19937(?:_64)?|minstd_rand0?|default_random_engine|\w+_distribution)[ \t]+(\w+)`,
			// For example, `vector<int> leo(n), time(n);`.
			`(?:^|[;{}\n])\s*` + declaration + `((?:` + declarator + `,\s*)*` + declarator + `);`,
		},
		Allowed: []string{
			// For example, `#include <stdio.h>` or `#include "isr.h"`.
			`#[ \t]*include[ \t]*(?:[<"]LIST(c-headers)[>"]|"[\w./-]+\.(?:h|hpp|hh|hxx|c|cpp|cc|inc)")`,
			`#[ \t]*pragma[ \t]+` + words(`once GCC clang STDC region endregion mark message optimize pack warning`),
			`#[ \t]*pragma[ \t]+comment[ \t]*\([ \t]*linker,[ \t]*"/(?i:stack):[\d,]+"\)`, // sets the size of the stack
			// For example, `int64_t(`. Without std::, bind could be the function for sockets.
			`\b(?:\w+_t|std::bind)\s*\(`,
			// For example, `read(0,` or `write(STDOUT_FILENO,`.
			`\b(?:read\(\s*(?:0|STDIN_FILENO)|write\(\s*(?:1|2|STD(?:OUT|ERR)_FILENO))\s*,`,
			// This is remove on a container, as opposed to the C function that deletes a file.
			`(?:\.|->)remove\(|\bremove\(\s*[\w.>-]*\bbegin\(`, // such as `isr.remove(` or `remove(isr.begin(`
			`\branges::remove\(`,
		},
		library:   "c-functions",
		exempters: []func(string) []span{declaredVariables, ownRemoves},
		isOwn:     isOwnInC,
	}
}
