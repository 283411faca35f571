// Loads a program's own files into a context: CommonJS and ES modules, in JavaScript or TypeScript.
"use strict";

const fs = require("fs");
const path = require("path");
const vm = require("vm");
const { createRequire, stripTypeScriptTypes } = require("module");
const { fileURLToPath, pathToFileURL } = require("url");
const { SCREENS, forbid, refuse, withoutStackTraces } = require("./guard.cjs");

const PARAMETERS = ["exports", "require", "module", "__filename", "__dirname"];
const [MAJOR, MINOR] = process.versions.node.split(".").map(Number);
const HAS_META_MAIN = MAJOR > 24 || (MAJOR === 24 && MINOR >= 2) || (MAJOR === 22 && MINOR >= 18);

// manifestOf returns the package.json that governs a file, or an empty one.
function manifestOf(file) {
  for (let folder = path.dirname(file); folder !== path.dirname(folder); folder = path.dirname(folder)) {
    const manifest = path.join(folder, "package.json");
    if (fs.existsSync(manifest)) return JSON.parse(fs.readFileSync(manifest, "utf8"));
  }
  return {};
}

function isESModule(file, code) {
  if (/\.[cm].s$/.test(file)) return /\.m.s$/.test(file);
  const { type } = manifestOf(file);
  if (type === "module" || type === "commonjs") return type === "module";
  try {
    vm.compileFunction(code, PARAMETERS);
    return false;
  } catch {
    // Every Node.js that can require an ES module also recognizes one by its syntax.
    return Boolean(process.features.require_module);
  }
}

// The latest form of each file. Removing types takes longer than a run, but a screener's files change between runs.
const parsed = new Map();

// parse returns the JavaScript of a file, and whether that is an ES module.
function parse(file) {
  const isTyped = /\.[cm]?ts$/.test(file);
  const canStrip = process.features.typescript === "strip" && stripTypeScriptTypes && !file.includes("node_modules");
  if (isTyped ? !canStrip : !/\.[cm]?js$/.test(file)) refuse(`loads ${file}`);
  const source = fs.readFileSync(file, "utf8");
  if (parsed.get(file)?.source !== source) {
    withoutStackTraces(() => {
      const code = isTyped ? stripTypeScriptTypes(source) : source;
      parsed.set(file, { source, code, isModule: isESModule(file, code) });
    });
  }
  return parsed.get(file);
}

// resolve returns the file of the program that a specifier names. An import, unlike require, adds no extension.
function resolve(specifier, from, isImport) {
  const isRelative = /^\.\.?\//.test(specifier);
  // Without conditions, the "imports" of package.json mean the same for import and require.
  const isPlain = (target) => typeof target === "string";
  const isAlias = specifier.startsWith("#") && Object.values(manifestOf(from).imports ?? {}).every(isPlain);
  if (!isAlias && (!isRelative || /[?#]/.test(specifier))) refuse(`loads ${specifier}`);
  try {
    if (isAlias || !isImport) return createRequire(from).resolve(specifier);
    return fs.realpathSync(new URL(specifier, pathToFileURL(from)));
  } catch {
    return refuse(`loads ${specifier}, which is missing`);
  }
}

// A Loader holds the modules of one run.
class Loader {
  constructor(run, mainFile) {
    Object.assign(this, { run, mainFile, records: new Map(), modules: new Map(), linked: Promise.resolve() });
    this.isWaiting = false; // whether the main module has a top-level await that has not ended
  }

  start() {
    if (!parse(this.mainFile).isModule) return this.load(this.mainFile);
    // V8's cache of compiled code would keep every module, and with it the context of each run.
    require("v8").setFlagsFromString("--no-compilation-cache");
    this.isWaiting = true;
    return this.evaluate(() => this.sourceModule(this.mainFile)).then(() => (this.isWaiting = false));
  }

  // fail handles an error of loading, whose message and type may differ from those in a fresh process.
  fail(error) {
    if (!this.run.exited && !SCREENS) refuse(`fails while it loads: ${error}`);
    throw error;
  }

  // load runs a CommonJS file once, and returns its exports.
  load(file) {
    if (this.records.has(file)) return this.records.get(file).exports;
    const record = Object.assign(vm.runInContext("({ exports: {} })", this.run.context), { filename: file });
    forbid(record, ["children", "id", "loaded", "parent", "path", "paths", "require"]);
    this.records.set(file, record);
    try {
      const { code, isModule } = parse(file);
      if (isModule || /\bimport\s*\(/.test(code)) refuse(`mixes CommonJS and ES modules in ${file}`);
      const body = vm.compileFunction(code, PARAMETERS, { filename: file, parsingContext: this.run.context });
      body.call(record.exports, record.exports, this.requireFrom(file), record, file, path.dirname(file));
    } catch (error) {
      this.fail(error);
    }
    return record.exports;
  }

  requireFrom(file) {
    const { library } = this.run;
    const load = (name) => (library.has(name) ? library.require(name) : this.load(resolve(name, file, false)));
    const require = (name) => load(String(name));
    require.main = this.records.get(this.mainFile);
    forbid(require, ["cache", "extensions", "resolve"]);
    return require;
  }

  createRequire(from) {
    return String(from).startsWith("file:") ? this.requireFrom(fileURLToPath(from)) : refuse(`requires from ${from}`);
  }

  // evaluate links and runs the ES module that `find` returns. Two imports may share modules, so they link in turn.
  async evaluate(find) {
    const link = async () => {
      const module = find();
      if (module.status === "unlinked") await module.link((...request) => this.moduleOf(...request));
      return module;
    };
    this.linked = this.linked.then(link).catch((error) => this.fail(error));
    const module = await this.linked;
    if (module.status !== "evaluated" && module.status !== "linked") refuse("imports an unfinished module");
    await module.evaluate();
    return module;
  }

  moduleOf(specifier, importer, { attributes }) {
    if (Object.keys(attributes ?? {}).length > 0) refuse(`imports ${specifier} with attributes`);
    if (this.run.library.has(specifier)) return this.builtInModule(specifier.replace(/^node:/, ""));
    return this.sourceModule(resolve(specifier, fileURLToPath(importer.identifier), true));
  }

  builtInModule(name) {
    if (this.modules.has(name)) return this.modules.get(name);
    const values = this.run.library.exportsOf(name);
    const setExports = () => Object.entries(values).forEach(([key, value]) => module.setExport(key, value));
    const module = new vm.SyntheticModule(Object.keys(values), setExports, { context: this.run.context });
    this.modules.set(name, module);
    return module;
  }

  sourceModule(file) {
    if (this.modules.has(file)) return this.modules.get(file);
    const { code, isModule } = parse(file);
    if (!isModule) refuse(`mixes CommonJS and ES modules in ${file}`);
    const url = pathToFileURL(file).href;
    const main = HAS_META_MAIN ? { main: file === this.mainFile } : {};
    const unusable = () => refuse("uses import.meta.resolve");
    const meta = { dirname: path.dirname(file), filename: file, ...main, resolve: unusable, url };
    const module = new vm.SourceTextModule(code, {
      context: this.run.context,
      identifier: url,
      initializeImportMeta: (target) => Object.assign(target, meta),
      importModuleDynamically: (specifier, importer, attributes) =>
        this.evaluate(() => this.moduleOf(specifier, importer, { attributes })),
    });
    this.modules.set(file, module);
    return module;
  }
}

module.exports = { Loader };
