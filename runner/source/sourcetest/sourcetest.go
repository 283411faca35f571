// Package sourcetest has a program in two files for each language, and harmless changes to it.
package sourcetest

import (
	"strings"

	"pgregory.net/rapid"
)

// A Program prints Reply, which it gets from its second file. In its sources, NOISE is the content of a string on the line
// that uses the helper, and ASIDE is inside a comment.
type Program struct {
	Tool                 string // the command that it needs
	Main, Helper         string // the names of its files
	mainText, helperText string
	decoys               []string // code that would change the choice of files
}

// Reply is what each program prints.
const Reply = "t=0 LEO=0 HW=0 ISR=1,2 WRITES=OK"

// Programs returns one program in each language.
func Programs() []Program {
	c := []string{"int main(void) {", `#include "rules.c"`, "#include <gtest/gtest.h>", "#if 0"}
	jvm := []string{"public class Other {", "class Rules {", "import org.junit.Test;", "using Xunit;", "package a.b;", "void main() {"}
	script := []string{"import main", `require("./main")`, "from . import rules"}
	const cMain = "#include <stdio.h>\nconst char *reply(void);\nint main(void) { return !*\"xNOISE\" || puts(reply()) < 0; }"
	const cHelper = "const char *noise = \"NOISE\";\nconst char *reply(void) { return REPLY; }"
	const block, hash = "/*\nASIDE\n*/\n", "# ASIDE\n"
	program := func(tool, main, helper, comment, mainText, helperText string, decoys []string) Program {
		return Program{tool, main, helper, comment + mainText + "\n", comment + helperText + "\n", decoys}
	}
	return []Program{
		program("cc", "main.c", "rules.c", block, cMain, cHelper, c),
		program("c++", "main.cpp", "rules.cpp", block, cMain, cHelper, c),
		program("javac", "Main.java", "Rules.java", block,
			`public class Main { public static void main(String[] a) { String s = "NOISE"; System.out.println(Rules.reply()); } }`,
			`class Rules { static String s = "NOISE"; static String reply() { return REPLY; } }`, jvm),
		program("mcs", "Program.cs", "Rules.cs", block,
			`class Program { static string s = "NOISE"; static void Main() { System.Console.WriteLine(Rules.Reply()); } }`,
			`class Rules { static string s = "NOISE"; public static string Reply() { return REPLY; } }`, jvm),
		program("kotlinc", "Main.kt", "Rules.kt", "// ASIDE\n", `fun main() { "NOISE".length; println(reply()) }`,
			`fun reply() = REPLY`, jvm),
		program("go", "main.go", "rules.go", block, "package main\nimport \"fmt\"\nfunc main() { _ = \"NOISE\"; fmt.Println(reply()) }",
			"package main\nvar _ = `\nASIDE`\nfunc reply() string { return REPLY }", []string{"func main() {", "func reply() {"}),
		program("rustc", "main.rs", "rules.rs", block,
			"const _S: &str = \"NOISE\";\nmod rules;\nfn main() { println!(\"{}\", rules::reply()); }",
			`pub fn reply() -> &'static str { let _ = "NOISE"; REPLY }`, []string{"fn main() {", "mod main;"}),
		program("python3", "main.py", "rules.py", "'''\nASIDE\n'''\n", `s = "NOISE"; import rules; print(rules.reply)`,
			`reply = REPLY`, script),
		program("node", "main.js", "rules.js", block, `const s = "NOISE"; console.log(require("./rules").reply);`,
			`exports.reply = REPLY;`, script),
		program("tsx", "main.ts", "rules.ts", block, `const s = "NOISE"; import { reply } from "./rules"; console.log(reply);`,
			`export const reply: string = REPLY;`, script),
		program("ruby", "main.rb", "rules.rb", hash, `s = "NOISE"; require_relative "rules"; puts LINE`, `LINE = REPLY`, script),
		program("perl", "main.pl", "rules.pl", hash, `use FindBin; $s = "NOISE"; require "$FindBin::Bin/rules.pl"; print reply(), "\n";`,
			`sub reply { REPLY } 1;`, script),
		program("php", "main.php", "rules.php", "<?php\n"+block, `$s = "NOISE"; require __DIR__ . "/rules.php"; echo LINE, "\n";`,
			`const LINE = REPLY;`, script),
		program("lua", "main.lua", "rules.lua", "--[[\nASIDE\n]]\n", `local s = "NOISE"; print((require("rules")))`,
			`return REPLY`, script),
		program("bash", "main.sh", "rules.sh", hash, `s="NOISE"; source "$(dirname "$0")/rules.sh"; echo "$line"`, `line=REPLY`, script),
	}
}

// Files returns the program's sources by name, with the given text in a string and in a comment.
func (p Program) Files(noise, aside string) map[string]string {
	fill := strings.NewReplacer("NOISE", strings.ReplaceAll(noise, `"`, `\"`), "ASIDE", aside, "REPLY", `"`+Reply+`"`)
	return map[string]string{p.Main: fill.Replace(p.mainText), p.Helper: fill.Replace(p.helperText)}
}

// Draw returns the program's sources with comment marks or code in a string, and code in a comment.
func (p Program) Draw(r *rapid.T) map[string]string {
	noise := rapid.SampledFrom(append([]string{"//", "/*", "#", "--", "'", `"`}, p.decoys...)).Draw(r, "string")
	return p.Files(noise, rapid.SampledFrom(p.decoys).Draw(r, "comment")+" é")
}
