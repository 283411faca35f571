//go:build unix

package warm

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/driver"
	"isrgrade/runner/toolchain"
)

func needNode(t *testing.T) {
	version, err := exec.Command("node", "--version").Output()
	if err != nil {
		t.Skipf("needs node: %v", err)
	}
	if note := driver.NodeWarmNote(string(version)); note != "" {
		t.Skip(note)
	}
}

func TestIntegrationNodeContextsBehaveLikeFreshProcesses(t *testing.T) {
	tier.Integration(t)
	needNode(t)
	const lines = `const rl = require("readline").createInterface({input: process.stdin, output: process.stdout, terminal: false}); `
	tests := []struct {
		name, source string
		warm         int // how many of two runs are warm
	}{
		{"main", "#!/usr/bin/env node\nconsole.log(require.main === module, this === exports, __filename, process.argv.slice(1), typeof window)", 2},
		{"state", `globalThis.n = (globalThis.n || 0) + 1; m = typeof m; Array.prototype.k = ([].k || 0) + 1; console.log(n, m, [].k)`, 2},
		{"own module", `console.log(++require("./helper").count, require("./helper.js").count, require("./helper").isMain)`, 2},
		{"descriptor", `const fs = require("fs"); console.log(fs.readFileSync(0, "utf8"), fs.readFileSync(0))`, 2},
		{"by name", `process.stdout.write(require("fs").readFileSync("/dev/stdin").toString().toUpperCase())`, 2},
		{"readSync", `const fs = require("fs"), b = Buffer.alloc(3); let n; while (n = fs.readSync(0, b, 0, 3)) fs.writeSync(1, b.slice(0, n))`, 2},
		{"events", `process.stdin.setEncoding("utf8"); process.stdin.on("data", console.log).on("end", () => console.log("end"))`, 2},
		{"pipe", `process.stdin.pipe(process.stdout)`, 0}, // it would close the stand-in
		{"readline", lines + `rl.on("line", console.log).on("close", () => console.log("closed"))`, 2},
		{"question", lines + `rl.question("> ", (line) => { console.log(line); rl.close() })`, 2},
		{"for await", lines + `(async () => { for await (const line of rl) console.log(line) })()`, 2},
		{"formats", `console.log("%s %d", new Set([1]), 2n, {a: [1, {b: new Map([[1, 2]])}]}, new (class A {})(), -0); console.table([[1]])`, 2},
		{"order", `setTimeout(console.log, 20, 4); Promise.resolve(3).then(console.log); process.nextTick(console.log, 2); console.log(1)`, 2},
		{"interval", `let n = 0; const timer = setInterval(() => ++n < 3 ? console.log(n) : clearInterval(timer), 1)`, 2},
		// The timer is set last, so that no late wake-up fires it. If it outlived its run, it would fire in the next.
		{"unreferenced timer", `setTimeout(() => {
			console.log("end"); setTimeout(console.log, 500, "never").unref() }, 700)`, 2},
		{"pending promise", `new Promise(() => {}).then(() => console.log("never"))`, 2},
		{"exit", `setInterval(() => {}, 1); try { console.log(1); process.exit(259) } finally { console.log("never") }`, 2},
		{"exit in a handler", lines + `rl.on("line", (line) => { console.log(line); process.exit() }).on("close", () => console.log("never"))`, 2},
		{"exitCode", `process.exitCode = 4; console.log(process.exitCode)`, 2},
		{"own instanceof", `class E extends Error {}; console.log([] instanceof Array, new E() instanceof Error, new Error() instanceof E)`, 2},
		{"replaced console", `const log = console.log; console.log = (x) => log("<", x); console.log(1)`, 2},
		{"undeclared function", `"use strict"; try { f = () => 1; console.log("assigned") } catch (e) { console.log(e.name) }`, 2},
		{"copied module", `const fs = require("fs"), copy = {};` +
			`for (const key of Object.keys(fs))` +
			`Object.defineProperty(copy, key, Object.getOwnPropertyDescriptor(fs, key));` +
			`console.log(copy.readFileSync(0, "utf8"), typeof require("events"))`, 2},
		{"console.trace", `console.trace("here")`, 0},
		{"stack", `console.error(new Error("here").stack)`, 0},
		{"foreign instanceof", `console.log(process.argv instanceof Array)`, 0},
		{"foreign error", `try { Buffer.alloc(-1) } catch (e) { console.log(e instanceof Error) }`, 0},
		{"changed module", `require("fs").readFileSync = () => "x"`, 0},
		{"changed prototype", `Buffer.prototype.toString = () => "x"`, 0},
		{"changed emitter", lines + `Object.getPrototypeOf(rl).extra = 1`, 0},
		{"other module", `try { require("child_process") } catch (e) {}`, 0},
		{"other global", `try { new AbortController() } catch (e) {}`, 0},
		{"other member", `process.on("exit", () => console.log(1))`, 0},
		{"file", `try { require("fs").readFileSync("input.txt") } catch (e) {}`, 0},
		{"import", `import("fs").catch(() => {})`, 0},
		{"exception", `setTimeout(() => null.x)`, 0},
		{"rejection", `Promise.reject(1)`, 0},
		{"endless loop", `for (;;) {}`, 0},
		{"endless timer", `setInterval(() => {}, 10)`, 0},
	}
	tools := toolchain.NewTools(os.Getenv("PATH"))
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			const helper = "module.exports = {count: 0, isMain: require.main === module}"
			prepared := prepareFiles(t, tools, "helper.js", helper, "main.js", test.source)
			compareWithFresh(t, runner.LevelAuto, prepared.Launch, prepared.Spec, test.warm)
		})
	}
}

func TestIntegrationNodeModulesBehaveLikeFreshProcesses(t *testing.T) {
	tier.Integration(t)
	needNode(t)
	const (
		lines = `import { createInterface } from "node:readline"; ` +
			`const rl = createInterface({ input: process.stdin }); `
		echo = `for await (const line of rl) console.log(line); `
		fs   = `import * as fs from "fs"; `
	)
	tests := []struct {
		name, main, source string
		warm               int
	}{
		{"meta", "main.mjs", `import { isMain } from "./count.mjs"; import { fileURLToPath } from "url";` +
			`const { url, filename, dirname, main } = import.meta;` +
			`console.log(this, url, filename, dirname, main, isMain, fileURLToPath(url) === process.argv[1])`, 2},
		{"state", "main.mjs", `import { next } from "./count.mjs"; import * as again from "#count";` +
			`globalThis.n ??= 0; Array.prototype.k = ([].k ?? 0) + 1; console.log(++n, [].k, next(), again.next())`, 2},
		{"dynamic import", "main.mjs", `const [a, b] = await Promise.all([import("./count.mjs"), import("#count")]);` +
			`console.log(a === b, a.next(), (await import("node:fs")).readFileSync(0, "utf8"))`, 2},
		{"module by its syntax", "main.js", `for await (const chunk of process.stdin) console.log(chunk)`, 2},
		{"readline", "main.mjs", lines + echo, 2},
		{"once", "main.mjs", lines + `import { once } from "node:events"; rl.on("line", console.log);` +
			`await once(rl, "close"); console.log(await Array.fromAsync([1]))`, 2},
		{"question", "main.mjs", `import readline from "node:readline/promises";` +
			`import { stdin, stdout } from "process";` +
			`const rl = readline.createInterface(stdin, stdout); console.log(await rl.question("> ")); rl.close()`, 2},
		{"consumer", "main.mjs", `import { text } from "node:stream/consumers";` +
			`console.log(await text(process.stdin))`, 2},
		{"stream left early", "main.mjs", `for await (const chunk of process.stdin) break`, 0}, // it formats a stack
		{"descriptor", "main.mjs", fs + `console.log(new TextDecoder().decode(fs.readFileSync(process.stdin.fd)))`, 2},
		{"by name", "main.mjs", `import process from "node:process";` +
			`import { readFile, writeFile } from "fs/promises";` +
			`process.stdout.write(await readFile("/dev/stdin", "utf8"))`, 2},
		{"own stream", "main.mjs", fs + `console.log(await fs.createReadStream("/dev/stdin", "utf8").toArray())`, 2},
		{"createRequire", "main.mjs", `import { createRequire } from "module";` +
			`const require = createRequire(import.meta.url);` +
			`console.log(require.main, require("./old.cjs").one, require("fs").readFileSync(0))`, 2},
		{"structuredClone", "main.mjs", `const m = structuredClone(new Map([[1, [2n]]]));` +
			`console.log(m, m instanceof Map, m.get(1) instanceof Array)`, 2},
		{"assert", "main.mjs", `import assert from "node:assert/strict";` +
			`assert(1); assert.equal(1, 1); console.log(1)`, 2},
		{"order", "main.mjs",
			`process.nextTick(console.log, 3); Promise.resolve(2).then(console.log); console.log(1);` +
				`await new Promise((done) => setTimeout(done, 20)); console.log(4)`, 2},
		{"exit", "main.mjs", lines + `for await (const line of rl) process.exit(3); console.log("never")`, 2},
		{"TypeScript", "main.ts", lines + `import { first, type Pair } from "./typed.ts"; const pair: Pair = [1, 2];` +
			echo + `console.log(first(pair), first(pair), import.meta.main)`, 2},
		{"TypeScript as CommonJS", "main.ts", `const text: string = require("fs").readFileSync(0, "utf8");` +
			`console.log(text, require.main === module)`, 2},
		{"TypeScript with an enum", "main.ts", fs + `enum E { A } console.log(E[0], fs.readFileSync(0, "utf8"))`, 2},
		{"endless await", "main.mjs", `await new Promise(() => {})`, 0},
		{"exception", "main.mjs", `await 1; null.x`, 0},
		{"failed assertion", "main.mjs", `import assert from "assert"; try { assert.equal(1, 2) } catch {}`, 0},
		{"no extension", "main.mjs", `await import("./old").catch(() => {})`, 0},
		{"missing export", "main.mjs", `import { absent } from "./count.mjs"`, 0},
		{"CommonJS", "main.mjs", `import * as old from "./old.cjs"`, 0},
		{"other module", "main.mjs", `await import("node:child_process").catch(() => {})`, 0},
		{"other export", "main.mjs", fs + `try { fs.writeFileSync("state", "") } catch {}`, 0},
		{"changed class", "main.mjs", `import { EventEmitter } from "events"; EventEmitter.prototype.kept = 1`, 0},
		{"changed global class", "main.mjs", `URL.kept = 1`, 0},
		{"changed reader", "main.mjs", `import { createInterface } from "readline/promises";` +
			`createInterface({ input: process.stdin }).constructor.kept = 1`, 0},
	}
	tools := toolchain.NewTools(os.Getenv("PATH"))
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			if _, err := exec.LookPath("tsx"); err != nil && strings.Contains(test.source, "enum") {
				t.Skipf("needs tsx: %v", err)
			}
			prepared := prepareFiles(t, tools, test.main, test.source,
				"package.json", `{"main": "`+test.main+`", "imports": {"#count": "./count.mjs"}}`,
				"count.mjs", `let n = 0; export const next = () => ++n, isMain = import.meta.main`,
				"typed.ts", `export type Pair = number[]; let n = 0; export const first = (p: Pair) => p[0] + n++`,
				"old.cjs", `exports.one = 1`)
			compareWithFresh(t, runner.LevelAuto, prepared.Launch, prepared.Spec, test.warm)
		})
	}
}

func TestIntegrationNodeFreesTheModulesOfEarlierRuns(t *testing.T) {
	tier.Integration(t)
	needNode(t)
	// The arrays of all runs together exceed the default limit of 512 MiB.
	const runs = 80
	prepared := prepareFiles(t, nil, "main.mjs", "export const large = new Array(1e6).fill(0)")
	host := openRunner(t, runner.LevelAuto)
	hosts := Hosts{First: host, Level: host.Confinement().Level}
	session := NewSession(t.Context(), hosts, prepared.Launch, prepared.Spec, runner.Limits{})
	session.servers = session.newPool()
	defer session.Close()
	for i := range runs {
		if _, err := session.servers.run(nil, maxLifetime); err != nil {
			t.Fatalf("run %d: %v", i, err)
		}
	}
}
