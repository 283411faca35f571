// Notices when a program does something that could go differently in a fresh process, and then ends the driver.
"use strict";

const fs = require("fs");

// When the driver screens edits, as screen.go describes, a crash only ends its run.
const SCREENS = "ISRGRADE_SCREEN" in process.env;

function refuse(reason) {
  fs.writeSync(2, `the program ${reason}\n`);
  process.exit(1);
}

// only returns a stand-in for `real` that refuses the use of all but the given members. If it may be called, `call`
// does that. It lists all keys of `real`, because the imports that TypeScript's compilers generate copy them.
function only(name, real, members, call = () => refuse(`calls ${name}`)) {
  const refuseAny = () => refuse(`inspects or changes ${name}`);
  const get = (_, key) => (key in members || !(key in real) ? members[key] : refuse(`uses ${name}.${String(key)}`));
  // A bound function can be extended and constructed, but has no property that the proxy would have to show.
  const target = typeof real === "function" ? function () {}.bind() : {};
  target[Symbol.for("nodejs.util.inspect.custom")] = refuseAny;
  return new Proxy(target, {
    get,
    set: (_, key, value) => (key === "exitCode" ? Reflect.set(members, key, value) : refuseAny()),
    has: (_, key) => key in real,
    apply: (_, __, values) => call(...values),
    ownKeys: () => Reflect.ownKeys(real),
    getOwnPropertyDescriptor(_, key) {
      const found = Object.getOwnPropertyDescriptor(real, key);
      return found && { get: () => get(target, key), enumerable: found.enumerable, configurable: true };
    },
    construct: refuseAny, defineProperty: refuseAny, deleteProperty: refuseAny,
    setPrototypeOf: refuseAny, preventExtensions: refuseAny,
  });
}

// untouchable returns a value of the given type, "function" or "object", that refuses every use.
function untouchable(name, type) {
  const refuseAny = () => refuse(`uses ${name}`);
  const target = type === "function" ? function () {} : {};
  target[Symbol.for("nodejs.util.inspect.custom")] = refuseAny;
  return new Proxy(target, new Proxy({}, { get: () => refuseAny }));
}

function forbid(object, keys) {
  for (const key of keys) {
    Object.defineProperty(object, key, { get: () => refuse(`uses ${key}`), set: () => refuse(`sets ${key}`) });
  }
}

// A program can reach the keys of this map, which belong to all runs. The values are their original properties.
const shared = new Map();

function valuesOf(object) {
  return Reflect.ownKeys(object).map((key) => Object.getOwnPropertyDescriptor(object, key).value);
}

// share returns a class of the driver, and from now on has checkShared watch it and its ancestors.
function share(type) {
  for (const first of [type, type.prototype]) {
    for (let object = first; object !== null && !shared.has(object); object = Object.getPrototypeOf(object)) {
      shared.set(object, valuesOf(object));
    }
  }
  return type;
}

function checkShared() {
  for (const [object, clean] of shared) {
    const now = valuesOf(object);
    const isSame = now.length === clean.length && now.every((value, i) => Object.is(value, clean[i]));
    if (!isSame) refuse("changes a built-in object");
  }
}

// withoutStackTraces calls a function of the driver that may fail. Node.js formats the stack trace of a syntax error,
// which must not count as the program's use of one.
function withoutStackTraces(action) {
  const prepare = Error.prepareStackTrace;
  Error.prepareStackTrace = () => "";
  try {
    return action();
  } finally {
    Error.prepareStackTrace = prepare;
  }
}

module.exports = { SCREENS, checkShared, forbid, only, refuse, share, untouchable, withoutStackTraces };
