//go:build unix

package warm

import (
	"os"
	"os/exec"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/driver"
	"isrgrade/runner/toolchain"
)

func TestIntegrationNodeContextsBehaveLikeFreshProcesses(t *testing.T) {
	tier.Integration(t)
	version, err := exec.Command("node", "--version").Output()
	if err != nil {
		t.Skipf("needs node: %v", err)
	}
	if note := driver.NodeWarmNote(string(version)); note != "" {
		t.Skip(note)
	}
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
		{"unreferenced timer", `setTimeout(console.log, 150, "never").unref(); setTimeout(console.log, 100, "end")`, 2},
		{"pending promise", `new Promise(() => {}).then(() => console.log("never"))`, 2},
		{"exit", `setInterval(() => {}, 1); try { console.log(1); process.exit(259) } finally { console.log("never") }`, 2},
		{"exit in a handler", lines + `rl.on("line", (line) => { console.log(line); process.exit() }).on("close", () => console.log("never"))`, 2},
		{"exitCode", `process.exitCode = 4; console.log(process.exitCode)`, 2},
		{"own instanceof", `class E extends Error {}; console.log([] instanceof Array, new E() instanceof Error, new Error() instanceof E)`, 2},
		{"replaced console", `const log = console.log; console.log = (x) => log("<", x); console.log(1)`, 2},
		{"undeclared function", `"use strict"; try { f = () => 1; console.log("assigned") } catch (e) { console.log(e.name) }`, 2},
		{"console.trace", `console.trace("here")`, 0},
		{"stack", `console.error(new Error("here").stack)`, 0},
		{"foreign instanceof", `console.log(process.argv instanceof Array)`, 0},
		{"foreign error", `try { Buffer.alloc(-1) } catch (e) { console.log(e instanceof Error) }`, 0},
		{"changed module", `require("fs").readFileSync = () => "x"`, 0},
		{"changed prototype", `Buffer.prototype.toString = () => "x"`, 0},
		{"changed emitter", lines + `Object.getPrototypeOf(rl).extra = 1`, 0},
		{"other module", `try { require("os") } catch (e) {}`, 0},
		{"other global", `try { new URL("a:b") } catch (e) {}`, 0},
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
			folder := t.TempDir()
			writeFile(t, folder, "helper.js", "module.exports = {count: 0, isMain: require.main === module}")
			writeFile(t, folder, "main.js", test.source)
			submission := toolchain.Submission{Path: folder}
			prepared, err := toolchain.Prepare(t.Context(), openRunner(t, runner.LevelAuto), submission, toolchain.Options{Tools: tools})
			if err != nil {
				t.Fatal(err)
			}
			defer prepared.Close()
			compareWithFresh(t, runner.LevelAuto, prepared.Launch, prepared.Spec, test.warm)
		})
	}
}
