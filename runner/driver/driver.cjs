// Runs one CommonJS program on many inputs, each in a new vm context.
// Its arguments are MAIN [ARG...].
// Standard input is a socket; server.go describes what is said on it. A program gets only what behaves as it does in a
// fresh process, and cannot write files. As soon as it touches anything else, the driver exits.
"use strict";

const fs = require("fs");
const path = require("path");
const readline = require("readline");
const vm = require("vm");
const { createRequire } = require("module");
const { Writable } = require("stream");

const { Console } = console;
const MAX_OUTPUT_BYTES = 1 << 20;
// When the driver screens edits, as screen.go describes, a crash only ends its run.
const SCREENS = "ISRGRADE_SCREEN" in process.env;
const [mainFile, ...args] = process.argv.slice(1);

function refuse(reason) {
  fs.writeSync(2, `the program ${reason}\n`);
  process.exit(1);
}

// only returns a stand-in for the object `real` that has just the given members.
function only(name, real, members) {
  const refuseAny = () => refuse(`inspects or changes ${name}`);
  return new Proxy(members, {
    get: (_, key) => (key in members || !(key in real) ? members[key] : refuse(`uses ${name}.${String(key)}`)),
    set: (_, key, value) => (key === "exitCode" ? Reflect.set(members, key, value) : refuseAny()),
    has: (_, key) => key in real,
    ownKeys: refuseAny, defineProperty: refuseAny, deleteProperty: refuseAny, getOwnPropertyDescriptor: refuseAny,
  });
}

function forbid(object, keys) {
  for (const key of keys) Object.defineProperty(object, key, { get: () => refuse(`uses ${key}`), set: () => refuse(`sets ${key}`) });
}

// A program can reach these objects, which belong to all runs.
const shared = new Set();
for (const type of [Array, Buffer, Console, Error, Promise, Writable, fs.ReadStream, readline.Interface]) {
  for (const first of [type, type.prototype]) {
    for (let object = first; object !== null; object = Object.getPrototypeOf(object)) shared.add(object);
  }
}

function sharedState() {
  const valuesOf = (object) => Reflect.ownKeys(object).map((key) => Object.getOwnPropertyDescriptor(object, key).value);
  return [...shared].flatMap(valuesOf);
}

function isESModule(file) {
  if (file.endsWith(".cjs")) return false;
  for (let folder = path.dirname(file); folder !== path.dirname(folder); folder = path.dirname(folder)) {
    const manifest = path.join(folder, "package.json");
    if (fs.existsSync(manifest)) return JSON.parse(fs.readFileSync(manifest, "utf8")).type === "module";
  }
  return false;
}

function resolve(name, from) {
  try {
    return createRequire(from).resolve(name);
  } catch {
    return refuse(`requires ${name}, which is missing`);
  }
}

function sourceOf(file) {
  const source = fs.readFileSync(file, "utf8");
  const isCommonJS = /\.c?js$/.test(file) && !isESModule(file) && !/\bimport\s*\(/.test(source);
  return isCommonJS ? source : refuse(`has ${file}, which is not CommonJS`);
}

// A Run is the state of the program on one input.
class Run {
  constructor({ input, iterations }) {
    this.iterations = iterations || Infinity; // how many the loops have left
    this.input = fs.openSync("stream", "wx+", 0o600); // a regular file, as the runner gives to a fresh process
    fs.unlinkSync("stream");
    fs.writeSync(this.input, input, 0, input.length, 0);
    Object.assign(this, { output: { 1: [], 2: [] }, size: 0, timers: [], modules: new Map(), exited: false });
    Object.assign(this, { started: process.hrtime.bigint(), cpu: process.cpuUsage() });
    this.process = this.newProcess();
    const lines = only("readline", readline, { createInterface: (...a) => readline.createInterface(...a) });
    this.builtIn = { fs: this.newFS(), process: this.process, readline: lines };
    this.context = this.newContext();
  }

  print(descriptor, data) {
    const bytes = Buffer.from(data);
    if ((this.size += bytes.length) > MAX_OUTPUT_BYTES) SCREENS ? this.exit(1) : refuse("printed too much");
    if (!this.exited) this.output[descriptor].push(bytes);
    return bytes.length;
  }

  newOutput(fd) {
    const write = (data, _, done) => { this.print(fd, data); done(); };
    const close = () => refuse("closes its output");
    return Object.assign(new Writable({ write, final: close, destroy: close }), { fd });
  }

  // descriptorOf returns the descriptor of the input, if the program means that. Opening /dev/stdin starts over on some systems.
  descriptorOf(file) {
    const byName = file === "/dev/stdin" && process.platform !== "win32";
    if (file !== 0 && file !== this.input && !byName) refuse(`reads ${file}`);
    if (this.readByName || (byName && this.read)) refuse("reads /dev/stdin after or before other reads");
    Object.assign(this, { read: true, readByName: byName });
    return this.input;
  }

  newFS() {
    return only("fs", fs, {
      readFileSync: (file, options) => fs.readFileSync(this.descriptorOf(file), options),
      readSync: (file, ...rest) => fs.readSync(file === "/dev/stdin" ? file : this.descriptorOf(file), ...rest),
      writeSync: (fd, data, ...rest) => {
        const isPlain = (fd === 1 || fd === 2) && rest.length === 0 && (typeof data === "string" || Buffer.isBuffer(data));
        return isPlain ? this.print(fd, data) : refuse("writes in another way");
      },
    });
  }

  newProcess() {
    const run = this;
    return only("process", process, {
      argv: [process.execPath, path.resolve(mainFile), ...args], env: { ...process.env }, platform: process.platform,
      stdout: this.newOutput(1), stderr: this.newOutput(2), exitCode: undefined,
      nextTick: (...a) => process.nextTick(...a),
      get stdin() {
        if (!run.stdin) run.stdin = fs.createReadStream(null, { fd: run.descriptorOf(0), autoClose: false });
        return run.stdin;
      },
      exit(...code) { // the program may catch the exception, but nothing that it does then counts
        run.exit(code.length > 0 ? code[0] : run.process.exitCode);
        throw new Error("process.exit");
      },
    });
  }

  exit(code) {
    if (this.exited) return;
    if (code !== undefined && !Number.isInteger(code)) refuse("has an exit code that is no integer");
    Object.assign(this, { exited: true, code: code & 255 });
    for (const cancel of this.timers) cancel();
  }

  newContext() {
    const inner = vm.createContext(vm.constants.DONT_CONTEXTIFY);
    const console = new Console({ stdout: this.process.stdout, stderr: this.process.stderr, colorMode: false });
    Object.assign(inner, { global: inner, process: this.process, console, Buffer, queueMicrotask: (f) => queueMicrotask(f) });
    if (SCREENS) inner.structuredClone = structuredClone; // one kind of edit calls it
    if (SCREENS) inner.isrgradeLoop = () => --this.iterations < 0 && this.process.exit(1);
    for (const kind of ["Timeout", "Interval", "Immediate"]) {
      inner["clear" + kind] = (timer) => globalThis["clear" + kind](timer);
      inner["set" + kind] = (...a) => {
        if (this.exited) throw new Error("process.exit");
        const timer = globalThis["set" + kind](...a);
        this.timers.push(() => globalThis["clear" + kind](timer));
        return timer;
      };
    }
    const inherited = Function.prototype[Symbol.hasInstance];
    for (const name of ["Array", "Error", "Function", "Object", "Promise", "RangeError", "TypeError", "Uint8Array", "ArrayBuffer"]) {
      const value = function (object) {
        return object instanceof globalThis[name] ? refuse("uses instanceof on an object of the driver") : inherited.call(this, object);
      };
      Object.defineProperty(inner[name], Symbol.hasInstance, { value });
    }
    forbid(inner, Object.getOwnPropertyNames(globalThis).filter((name) => !(name in inner)));
    return inner;
  }

  load(file) {
    if (this.modules.has(file)) return this.modules.get(file).exports;
    const record = Object.assign(vm.runInContext("({ exports: {} })", this.context), { filename: file });
    forbid(record, ["children", "id", "loaded", "parent", "path", "paths", "require"]);
    this.modules.set(file, record);
    const require = (name) => this.require(String(name), file);
    require.main = this.modules.values().next().value;
    forbid(require, ["cache", "extensions", "resolve"]);
    const parameters = ["exports", "require", "module", "__filename", "__dirname"];
    try {
      const body = vm.compileFunction(sourceOf(file), parameters, { filename: file, parsingContext: this.context });
      body.call(record.exports, record.exports, require, record, file, path.dirname(file));
    } catch (error) {
      if (!this.exited && !SCREENS) refuse(`fails while it loads: ${error}`);
      throw error;
    }
    return record.exports;
  }

  require(name, from) {
    const bare = name.replace(/^node:/, "");
    if (Object.keys(this.builtIn).includes(bare)) return this.builtIn[bare];
    if (!/^\.\.?\//.test(name)) refuse(`requires ${name}`);
    return this.load(resolve(name, from));
  }

  // report returns the outcome, once nothing is left to wait for.
  report() {
    this.exit(this.process.exitCode);
    fs.closeSync(this.input);
    const [stdout, stderr] = [1, 2].map((fd) => Buffer.concat(this.output[fd]));
    const { user, system } = process.cpuUsage(this.cpu);
    const wall = (process.hrtime.bigint() - this.started) / 1000n;
    const numbers = [this.code, wall, user + system, process.resourceUsage().maxRSS * 1024, stdout.length, stderr.length];
    return Buffer.concat([Buffer.from(numbers.join(" ") + "\n"), stdout, stderr]);
  }
}

function readExactly(size) {
  const data = Buffer.alloc(size);
  for (let done = 0; done < size; ) {
    const count = fs.readSync(0, data, done, size - done, null);
    if (count === 0) process.exit(0);
    done += count;
  }
  return data;
}

function receive() {
  let header = "";
  while (!header.endsWith("\n")) header += readExactly(1);
  const input = readExactly(Number(header));
  if (!SCREENS) return { input };
  const [edit, iterations] = input.toString().split("\n", 2); // only Java needs the number of the edit
  return { input: input.subarray(`${edit}\n${iterations}\n`.length), iterations: Number(iterations) };
}

function send(data) {
  for (let done = 0; done < data.length; ) done += fs.writeSync(0, data, done);
}

function main() {
  // With a contextified global object, strict code can assign a function to an undeclared name (nodejs/node#38918).
  if (!vm.constants || !vm.constants.DONT_CONTEXTIFY) refuse("needs a newer Node.js for warm runs");
  let run;
  // Node.js calls this to format a stack trace in any context. The trace would have the driver's frames.
  Error.prepareStackTrace = (error) => (run && !run.exited && !SCREENS ? refuse(`uses the stack trace of ${error}`) : "");
  const [file, clean] = [fs.realpathSync(mainFile), sharedState()];
  const next = () => {
    run = new Run(receive());
    setImmediate(() => run.load(file));
  };
  for (const event of ["uncaughtException", "unhandledRejection"]) {
    process.on(event, (error) => (run.exited || SCREENS ? run.exit(1) : refuse(`does not catch ${error}`)));
  }
  process.on("beforeExit", () => {
    const now = sharedState();
    if (now.length !== clean.length || now.some((value, i) => !Object.is(value, clean[i]))) refuse("changes a built-in object");
    send(run.report());
    next();
  });
  send(Buffer.from("ready\n"));
  next();
}

main();
