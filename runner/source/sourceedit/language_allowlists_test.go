package sourceedit

import (
	"fmt"
	"strings"
	"testing"
)

func TestAllowlists(t *testing.T) {
	// Each source is a line, with ¶ for a line end. What follows " => " is the word that must be refused.
	for language, sources := range map[string]string{
		"JavaScript": `
			const { stdin: input, stdout } = require("node:process");¶const { EOL } = require("os"); f(process.platform);
			import process from "node:process";¶import { stdin as input } from "process";¶const { stdout } = process;
			require("crypto"); require("stream/promises"); require("fs").createReadStream("/dev/stdin");
			var { readFileSync } = require("fs");¶readFileSync(0);
			import { A, type B } from "./a.ts";¶class L { fetch(t: bigint, ids: string[]): void { this.#fetch(t); } }
			if (import.meta.main) main();
			import.meta.resolve("x") => import
			f(a ? fetch(url) : b) => fetch
			require("crypto").setEngine("x") => setEngine
			require("fs").createReadStream("f") => require("fs")
			const { kill: exit } = process; => process
			const { stdin, ...rest } = require("process"); => require("process")
			const process = require("process");¶process.kill(1) => process.kill
			const { EOL, setPriority } = require("os"); => require("os")
			const fs = require("fs");¶const text = fs.readFileSync(0, "utf8"); // fs.rmSync
			import { readFileSync } from "node:fs";¶readFileSync("/dev/stdin"); process.stdout.write("require")
			const rl = require("readline").createInterface({ input: process.stdin }); const { f } = require("./part");
			class L { fetch(t, id) { } process(line) { } }¶l.fetch(1, 2); l.process(x); if (require.main === module) main();
			function fetch(t) {}¶fetch(1); module.exports = { fetch };
			const fs = require("fs");¶fs.writeFileSync("f", "") => fs.writeFileSync
			const fs = require("fs");¶fs.readFileSync(1) => fs.readFileSync
			const fs = require("fs");¶fs["rm" + "Sync"]("f") => fs
			const fs = require("fs");¶const files = fs; => fs
			const files = require("fs"); => require("fs")
			const fs = require("fs").promises; => fs
			const { rmSync } = require("fs"); => require("fs")
			const { writeFileSync } = require("fs");¶writeFileSync("f", "") => writeFileSync
			import { execSync } from "child_process"; => import { execSync } from "child_process"
			import("fs") => import
			class L { fetch(t) { } }¶fetch("http://localhost") => fetch
			line.split(/(\d+)/); s = x.replace(/["(]/, ""); function f() { return /eval'/.test(a / b); } // eval
			if ((a - b)/1000n > 0) fs.rmSync("/f") => fs.rmSync
			if (a[0]/2 > 0) fs.rmSync("/f") => fs.rmSync
			if (a /b /2 > 0) fs.rmSync("/f") => fs.rmSync
			if (i++/2 > 0) fs.rmSync("/f") => fs.rmSync
			function f() { return /"/.test(s) || fs.rmSync("f") } => fs.rmSync
			process.kill(1) => process.kill
			eval(line) => eval
			(() => {}).constructor("x")() => .constructor
			console.log(` + "`${[1].map(x => { eval(x) })}`" + `) => eval`,
		"Java": `
			import java.io.File;¶import java.sql.Array;¶import javax.swing.JFrame;¶import java.net.*;¶class A { } // File
			import java.awt.*;¶import java.util.List;¶import java.time.*;¶class A { List<Point> p; java.awt.geom.Line2D l; }
			package main.java.isr; class IO { IO() throws FileNotFoundException { Runtime.getRuntime().freeMemory(); } }
			class A extends PrintWriter { A() { super(System.out); } A(OutputStream o) { super(o); } } class B { B() { super(s); } }
			class A { void f() { OutputStream out = System.out; w = new PrintWriter(out, true); } }
			import module java.base; class A { List<Long> a; { a.forEach(IO::println); } }
			import module java.base; class A { Socket s; } => Socket
			import module java.sql; class A { } => java.sql
			import java.net.Socket; class A { Socket s; } => java.net
			import java.net.*; class A { Object o = new URL(s); } => java.net
			import java.awt.*; class A { Point p; Desktop d; } => java.awt
			import java.awt.PointerInfo; class A { PointerInfo p; } => java.awt
			import static java.lang.System.load; class A { { load("x"); } } => System.load
			class A { Object o = IO.open("f"); } => IO
			class A extends PrintWriter { A() { super(System.out); } A(String s) { super(s); } } => extends PrintWriter
			class A extends PrintWriter { A(Writer o) { super(o); } A(String o) { super(o); } } => extends PrintWriter
			class A extends PrintWriter { A() { super(new FileWriter("f")); } } => FileWriter
			class A { Writer o = null; void f(String o) { new PrintWriter(o); } } => new PrintWriter
			class A { String o; abstract void f(Writer o); void g() { new PrintWriter(o); } } => new PrintWriter
			class A { Object o = new PrintWriter(new StringBuilder("f").toString()); } => new PrintWriter
			import java.util.*;¶import java.io.*;¶class A { PrintWriter w = new PrintWriter(new BufferedWriter(new OutputStreamWriter(System.out))); }
			import java.util.stream.Collectors; class A { String s = "File"; Object r = new java.io.BufferedReader(new InputStreamReader(System.in)); }
			import java.io.*; class A { Object o = new PrintWriter("f"); } => new PrintWriter
			class A { Object o = new java.util.Formatter("f"); } => new java.util.Formatter
			class A { Object o = new PrintStream(name); } => new PrintStream
			class A extends PrintWriter { } => extends PrintWriter
			class A { Maker m = PrintWriter::new; } => PrintWriter::new
			import java.io.*;¶class A { Object o = new FileWriter("f"); } => FileWriter
			import java.nio.file.Files; => java.nio.file
			import java.util.logging.*; => java.util.logging
			import static java.lang.System.*; => System
			class A { void f() { Runtime.getRuntime().exec("x"); } } => Runtime
			class A { void f() { System.loadLibrary("x"); } } => System.loadLibrary
			class A { Object o = Class.forName("x"); } => forName`,
		"C": `
			#include <locale.h>¶int main(void) { setlocale(LC_ALL, ""); return lroundf(log10(2)) + __builtin_clz(1); }
			int main(void) { return a ? rmdir("d") : abs(1); } => rmdir
			int main(void) { int a = 1; abs(a), rmdir("d"); } => rmdir
			int a(int), creat(const char *, int) __attribute__((cold));¶int main(void) { creat("f", 0); } => creat
			#pragma comment(lib, "ws2_32") => #pragma comment
			#include <stdio.h>¶#include "part.h"¶#define MAX(a, b) ((a) > (b) ? (a) : (b))¶static int fetch(int x) { return MAX(x, 1); }¶int main(void) { if (fetch(1)) printf("system"); }
			#include <unistd.h>¶int main(void) { int (*step)(int), n; step(1); return read(0, b, 1); }
			#include <sys/socket.h> => #include <sys/socket.h>
			int main(void) { freopen("f", "w", stdout); } => freopen
			int main(void) { remove("f"); } => remove
			int main(void) { int (*run)(const char *) = system; } => system
			int main(void) { if (0) mkdir("d", 0); } => mkdir
			int creat(const char *, int);¶int main(void) { return creat("f", 0); } => creat
			int main(void) { x = 1;¶  truncate("f", 0); } => truncate
			#if 1¶#endif¶rmdir("d"); => rmdir
			#define GO(f) rmdir(f) => rmdir
			int main(void) { write(3, "", 1); } => write
			#define CALL(a, b) a ## b => a ## b`,
		"C++": `
			#include "bits/stdc++.h"¶mt19937 rng(chrono::steady_clock::now().count());¶int main() { cout << setprecision(rng()); }
			#define vi vector<int>¶int main() { vi a(n), b(n); const Row c[2], d = {1, 2},¶ e(n); for (Row i(0), j(1);;) { } }
			void remove(int id) { }¶int main() { int a, ids[3]; remove(a); remove(ids[a]); }
			int main() { vector<int> remove; remove.push_back(1); }
			void remove(int id) { }¶int main() { remove("f"); } => remove
			void remove(int id) { }¶int main() { remove(id.c_str()); } => remove
			void remove(int id) { }¶void f(const char *id) { remove(id); } => remove
			void remove(int id) { }¶int main() { for_each(a, b, remove); } => remove
			void f(bool remove) { }¶int main() { (remove)("f"); } => remove
			int main() { Row a(n), b(rmdir("d")); } => rmdir
			void f() { Row a(n), kill(n); }¶int main() { kill(1, 9); } => kill
			int main() { return abs(1), rmdir("d"); } => rmdir
			int main() { if (a) { } else abs(1), rmdir("d"); } => rmdir
			int main() { std::abs(1), rmdir("d"); } => rmdir
			#define forever for (;;)¶int main() { forever abs(1), rmdir("d"); } => rmdir
			#include <bits/stdc++.h>¶using namespace std;¶struct F { int a_, b_; F(int a) : a_(a), b_(0) {} bool ok() const { return true; } };¶int main() { ios::sync_with_stdio(false); istringstream in(line); auto f = [&](int) { return 1; }; f(F(1).ok()); v.erase(remove(v.begin(), v.end(), 1), v.end()); l.remove(1); numeric_limits<int>::max(); }
			int main() {¶  vector<long long> leo(n, 0);¶  std::vector<std::pair<int, int>> seen(n);¶  const vector<bool> in(n, true); }
			int main() { vector<int> a(n), b = f, c{1, 2}, d(max(n, 1), 0); string s(line), u(line); long long x(0), y(1); }
			int main() { vector<int> a(n, mkdir("d", 0)); } => mkdir
			int main() { vector<int> a(n), b = rmdir("d"); } => rmdir
			int main() { a < b && c > rmdir("d"); } => rmdir
			int main() { cin >> rmdir("d"); } => rmdir
			#include <fstream> => #include <fstream>
			#include <bits/stdc++.h>¶int main() { std::ofstream out{"f"}; } => ofstream
			#include <bits/stdc++.h>¶namespace fs = std::filesystem; => filesystem
			int main() { std::remove("f"); } => remove
			int main() { ::rmdir("d"); } => rmdir`,
		"Go": `
			package main¶import ("encoding/json"; "math/rand/v2"; "text/tabwriter")
			package main¶import (¶	"bufio"¶	"os"¶)¶func f() string {¶	bufio.NewScanner(os.Stdin)¶	return "os.Remove"¶}
			package main¶import (¶	"fmt"¶	"os/exec"¶) => "os/exec"
			package main¶import (¶	files "os"¶) => files "os"
			package main¶import . "os" => import . "os"
			package main¶import ("fmt"; "plugin") => import
			package main¶import "C" => import "C"
			package main¶import "os"¶func f() { os.WriteFile("f", nil, 0) } => os.WriteFile`,
		"Rust": `
			use std::any::Any;¶use std::hint::black_box;
			use std::io::{self, BufRead};¶use std::{cmp, fmt};¶#[derive(Debug)]¶fn process<'a>(s: &'a str) { std::process::exit(1) }
			fn main() { std::fs::write("f", ""); } => std::fs
			use std::{fs, io};¶fn main() { fs::write("f", ""); } => fs::write
			use std::{fs as files, io}; => fs as
			use std::process;¶fn main() { process::Command::new("x"); } => process::Command
			use std::*; => std
			use std as s; => std
			extern "C" { fn unlink(); } => extern`,
	} {
		guard := syntaxes()[language].Guard()
		for line := range strings.Lines(strings.TrimSpace(sources)) {
			source, want := strings.TrimSpace(line), ""
			if at := strings.LastIndex(source, " => "); at >= 0 {
				source, want = source[:at], source[at+len(" => "):]
			}
			if use, _ := guard.FirstUse(map[string]string{"a": strings.ReplaceAll(source, "¶", "\n") + "\n"}); use.Word != want {
				t.Errorf("%s: %s: refused %q, want %q", language, source, use.Word, want)
			}
		}
	}
}

// The names are from the manuals of the libraries. Each can reach a file, a process or the network.
func TestAllowlistsHoldNoDangerousName(t *testing.T) {
	for _, test := range []struct{ language, format, names string }{
		{"C++", "int main() { %s(a); }", `accept bind chdir chmod chown connect copy_file creat dlopen dprintf dup2 execl
			execvp fcntl fopen fork ftruncate ioctl kill link listen memfd_create mkdir mkfifo mkstemp mmap open openat
			pipe posix_spawn pwrite raise remove remove_all rename renameat resize_file rmdir send socket symlink syslog
			tmpnam truncate unlinkat utime vfork wait wordexp write __builtin_execl __builtin_fork`},
		{"C++", "#include <%s>", `dirent.h dlfcn.h fcntl.h filesystem netdb.h signal.h spawn.h sys/stat.h windows.h`},
		{"Java", "class A { java.%s a; }", `awt.Desktop awt.Robot io.RandomAccessFile lang.ProcessBuilder
			lang.foreign.Linker lang.invoke.MethodHandles lang.reflect.Method net.URL nio.channels.SocketChannel
			rmi.Naming security.KeyStore sql.DriverManager util.jar.JarFile util.prefs.Preferences
			util.spi.ToolProvider util.zip.ZipFile`},
		{"JavaScript", "const a = require('node:%s');", `child_process cluster dgram dns fs/promises http http2 https
			inspector module net os process repl sqlite test tls trace_events tty v8 vm wasi worker_threads`},
		{"Go", `import "%s"`, `archive/zip crypto/tls html/template log/syslog net path/filepath syscall text/template`},
		{"Rust", "use std::%s::*;", `arch env fs net os path process`},
	} {
		guard := syntaxes()[test.language].Guard()
		for name := range strings.FieldsSeq(test.names) {
			source := fmt.Sprintf(test.format, name)
			if _, refused := guard.FirstUse(map[string]string{"a": source + "\n"}); !refused {
				t.Errorf("%s: %s is allowed", test.language, source)
			}
		}
	}
}
