// Runs one program on many inputs, each in a new vm context.
// Its arguments are MAIN [ARG...].
// Standard input is a socket; server.go describes what is said on it. A program gets only what behaves as it does in a
// fresh process, and cannot write files. As soon as it touches anything else, the driver exits.
"use strict";

const fs = require("fs");
const path = require("path");
const vm = require("vm");
const { Writable } = require("stream");
const { SCREENS, checkShared, forbid, refuse, share } = require("./guard.cjs");
const { Library, addGlobals } = require("./library.cjs");
const { Loader } = require("./loader.cjs");

const { Console } = console;
const MAX_OUTPUT_BYTES = 1 << 20;
const UNSETTLED_AWAIT = 13; // Node.js's exit code if a top-level await never ends
const [mainFile, ...args] = process.argv.slice(1);

// A Run is the state of the program on one input.
class Run {
  constructor(file, { input, iterations }) {
    this.iterations = iterations || Infinity; // how many the loops have left
    this.input = fs.openSync("stream", "wx+", 0o600); // a regular file, as the runner gives to a fresh process
    fs.unlinkSync("stream");
    fs.writeSync(this.input, input, 0, input.length, 0);
    Object.assign(this, { output: { 1: [], 2: [] }, size: 0, timers: [], exited: false });
    Object.assign(this, { started: process.hrtime.bigint(), cpu: process.cpuUsage() });
    this.argv = [process.execPath, path.resolve(mainFile), ...args];
    this.library = new Library(this);
    this.loader = new Loader(this, file);
    this.process = this.library.require("process");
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
    if (file !== 0 && !byName) refuse(`reads ${file}`);
    if (this.readByName || (byName && this.read)) refuse("reads /dev/stdin after or before other reads");
    Object.assign(this, { read: true, readByName: byName });
    return this.input;
  }

  // newInput returns a stream of the input. It calls `open` for the descriptor of each read, and never closes that.
  newInput(open, options) {
    const read = (_, ...rest) => fs.read(open(), ...rest);
    return fs.createReadStream(null, { ...options, fd: 0, fs: { read, close: (_, done) => done() } });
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
    Object.assign(inner, { process: this.process, console });
    addGlobals(inner);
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

  // report returns the outcome, once nothing is left to wait for.
  report() {
    if (this.loader.isWaiting && !this.exited) SCREENS ? this.exit(UNSETTLED_AWAIT) : refuse("awaits forever");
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
  for (const type of [Array, Buffer, Console, Error, Promise, Writable, fs.ReadStream]) share(type);
  const file = fs.realpathSync(mainFile);
  const next = () => {
    run = new Run(file, receive());
    setImmediate(() => run.loader.start());
  };
  for (const event of ["uncaughtException", "unhandledRejection"]) {
    process.on(event, (error) => (run.exited || SCREENS ? run.exit(1) : refuse(`does not catch ${error}`)));
  }
  process.on("beforeExit", () => {
    checkShared();
    send(run.report());
    next();
  });
  send(Buffer.from("ready\n"));
  next();
}

main();
