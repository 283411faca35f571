// The part of Node.js's library that a warm run may use.
"use strict";

const fs = require("fs");
const { only, refuse, share, untouchable } = require("./guard.cjs");

// copies returns new functions that call those of `real`, so that no property set on one outlives the run.
function copies(real, ...names) {
  const present = names.filter((name) => name in real);
  return Object.fromEntries(present.map((name) => [name, (...values) => real[name](...values)]));
}

function assertions(real, run) {
  const members = copies(real, "ok", "equal", "notEqual", "strictEqual", "notStrictEqual", "match");
  return Object.defineProperty(members, "strict", { get: () => run.library.require("assert/strict") });
}

function readline(real) {
  share(real.Interface);
  return copies(real, "createInterface");
}

// MEMBERS has a function for each module, which takes the real module and the run, and returns the usable members.
const MEMBERS = {
  __proto__: null,
  "assert": assertions,
  "assert/strict": assertions,
  "buffer": () => ({ Buffer }),
  "events": (real) => ({ ...copies(real, "on", "once"), EventEmitter: share(real) }),
  "fs": (_, run) => ({
    readFileSync: (file, options) => fs.readFileSync(run.descriptorOf(file), options),
    readFile: (file, ...rest) => fs.readFile(run.descriptorOf(file), ...rest),
    readSync: (file, ...rest) => fs.readSync(file === "/dev/stdin" ? file : run.descriptorOf(file), ...rest),
    createReadStream(file, given) {
      const options = typeof given === "string" ? { encoding: given } : { ...given };
      if (options.fd === undefined && typeof file !== "string") refuse(`opens ${file}`);
      const descriptor = run.descriptorOf(options.fd ?? file);
      return run.newInput(() => descriptor, options);
    },
    writeSync(fd, data, ...rest) {
      const isPlain = rest.length === 0 && (typeof data === "string" || Buffer.isBuffer(data));
      return isPlain && (fd === 1 || fd === 2) ? run.print(fd, data) : refuse("writes in another way");
    },
    realpathSync: (file) => (file === run.process.argv[1] ? fs.realpathSync(file) : refuse(`looks at ${file}`)),
    get promises() {
      return run.library.require("fs/promises");
    },
  }),
  "fs/promises": (_, run) => ({
    // Unlike the other functions, this one takes no descriptor.
    readFile(file, options) {
      const descriptor = typeof file === "string" ? run.descriptorOf(file) : refuse(`opens ${file}`);
      return require("util").promisify(fs.readFile)(descriptor, options);
    },
  }),
  "module": (_, run) => ({ createRequire: (from) => run.loader.createRequire(from) }),
  "os": (real) => ({ EOL: real.EOL }),
  "path": (real) => ({ ...copies(real, "basename", "dirname", "extname", "join", "resolve"), sep: real.sep }),
  "process": (_, run) => ({
    argv: [...run.argv], env: { ...process.env }, platform: process.platform, exitCode: undefined,
    stdout: run.newOutput(1), stderr: run.newOutput(2),
    ...copies(process, "nextTick"),
    get stdin() {
      return (run.stdin ??= run.newInput(() => run.descriptorOf(0), { autoClose: false }));
    },
    exit(...code) { // the program may catch the exception, but nothing that it does then counts
      run.exit(code.length > 0 ? code[0] : run.process.exitCode);
      throw new Error("process.exit");
    },
  }),
  "readline": (real, run) => ({
    ...readline(real),
    get promises() {
      return run.library.require("readline/promises");
    },
  }),
  "readline/promises": readline,
  "stream/consumers": (real) => copies(real, "arrayBuffer", "buffer", "bytes", "text"),
  "url": (real) => ({ ...copies(real, "fileURLToPath", "pathToFileURL"), URL: share(real.URL) }),
  "util": (real) => copies(real, "format"),
};

// A Library holds the stand-ins for built-in modules of one run.
class Library {
  constructor(run) {
    Object.assign(this, { run, modules: new Map() });
  }

  // has reports whether a specifier, such as "fs" or "node:fs", names a module that the run may use.
  has(specifier) {
    return specifier.replace(/^node:/, "") in MEMBERS;
  }

  load(specifier) {
    const name = specifier.replace(/^node:/, "");
    if (!this.modules.has(name)) {
      const real = require(name);
      const members = MEMBERS[name](real, this.run);
      const standIn = only(name, real, members, name.startsWith("assert") ? real : undefined);
      this.modules.set(name, { real, members, standIn });
    }
    return this.modules.get(name);
  }

  require(specifier) {
    return this.load(specifier).standIn;
  }

  // exportsOf returns what an ES module can import from a module. Only the use of a name can be refused.
  exportsOf(specifier) {
    const { real, members, standIn } = this.load(specifier);
    const valueOf = (key) => {
      if (key in members) return members[key];
      const { value, get } = Object.getOwnPropertyDescriptor(real, key);
      return get || Object(value) === value ? untouchable(`${specifier}.${key}`, typeof value) : value;
    };
    return { ...Object.fromEntries(Object.keys(real).map((key) => [key, valueOf(key)])), default: standIn };
  }
}

// cloneInto does what structuredClone does, but makes the copy from the classes of a context, as a port there would.
function cloneInto(context, value, options) {
  const { MessageChannel, moveMessagePortToContext, receiveMessageOnPort } = require("worker_threads");
  if (options !== undefined) refuse("gives options to structuredClone");
  const { port1: sender, port2 } = new MessageChannel();
  const receiver = moveMessagePortToContext(port2, context);
  try {
    sender.postMessage(value);
    return receiveMessageOnPort(receiver).message;
  } catch (error) {
    return refuse(`cannot clone a value: ${error}`);
  } finally {
    sender.close();
  }
}

// addGlobals gives a context those global classes and functions of Node.js that need nothing of the run.
function addGlobals(context) {
  Object.assign(context, { global: context, Buffer, ...copies(globalThis, "queueMicrotask") });
  context.structuredClone = (value, options) => cloneInto(context, value, options);
  for (const name of ["TextDecoder", "TextEncoder", "URL"]) {
    const set = () => refuse(`sets ${name}`);
    Object.defineProperty(context, name, { get: () => share(globalThis[name]), set });
  }
}

module.exports = { Library, addGlobals };
