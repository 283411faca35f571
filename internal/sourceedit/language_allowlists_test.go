package sourceedit

import (
	"strings"
	"testing"
)

func TestAllowlists(t *testing.T) {
	// Each source is a line, with ¶ for a line end. What follows " => " is the word that must be refused.
	for language, sources := range map[string]string{
		"JavaScript": `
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
			package main¶import (¶	"bufio"¶	"os"¶)¶func f() string {¶	bufio.NewScanner(os.Stdin)¶	return "os.Remove"¶}
			package main¶import (¶	"fmt"¶	"os/exec"¶) => "os/exec"
			package main¶import (¶	files "os"¶) => files "os"
			package main¶import . "os" => import . "os"
			package main¶import ("fmt"; "plugin") => import
			package main¶import "C" => import "C"
			package main¶import "os"¶func f() { os.WriteFile("f", nil, 0) } => os.WriteFile`,
		"Rust": `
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
