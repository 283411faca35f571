// Starts the rules, which are Go compiled to WebAssembly, and passes the page's requests to them.
// The module is stored as text in program.js, because a page opened from a file may load scripts but may not fetch.
"use strict";

const engine = (() => {
  const EBADF = 8, ENOSYS = 52; // WASI error numbers
  let started;

  async function moduleBytes() {
    // For megabytes of text, a loop is many times faster than Uint8Array.from.
    const text = atob(playgroundProgram);
    const packed = new Uint8Array(text.length);
    for (let i = 0; i < text.length; i++) packed[i] = text.charCodeAt(i);
    const plain = new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"));
    return new Response(plain).arrayBuffer();
  }

  // wasi returns the WASI system calls that the Go runtime needs. There are no files, arguments
  // or environment. Go writes only when it panics, so its output goes to the console.
  function wasi(memory) {
    const view = () => new DataView(memory().buffer);
    const none = () => 0;
    const noSuchFile = () => EBADF;
    return {
      args_sizes_get: (count, size) => (view().setUint32(count, 0, true), view().setUint32(size, 0, true), 0),
      args_get: none,
      environ_sizes_get: (count, size) => (view().setUint32(count, 0, true), view().setUint32(size, 0, true), 0),
      environ_get: none,
      clock_time_get: (id, precision, result) => (view().setBigUint64(result, BigInt(Math.round(performance.now() * 1e6)), true), 0),
      random_get: (start, length) => (crypto.getRandomValues(new Uint8Array(memory().buffer, start, length)), 0),
      fd_write: (fd, list, count, result) => write(view(), memory(), list, count, result),
      poll_oneoff: (subscriptions, events, count, result) => (view().setUint32(result, count, true), 0),
      sched_yield: none,
      proc_exit: (code) => { throw new Error("the program exited with status " + code); },
      fd_close: noSuchFile, fd_fdstat_get: noSuchFile, fd_fdstat_set_flags: noSuchFile, fd_prestat_get: noSuchFile,
      fd_prestat_dir_name: noSuchFile,
    };
  }

  function write(view, memory, list, count, result) {
    let total = 0, text = "";
    for (let i = 0; i < count; i++) {
      const from = view.getUint32(list + 8 * i, true), length = view.getUint32(list + 8 * i + 4, true);
      text += new TextDecoder().decode(new Uint8Array(memory.buffer, from, length));
      total += length;
    }
    console.error(text);
    view.setUint32(result, total, true);
    return 0;
  }

  async function start() {
    let exports;
    const host = wasi(() => exports.memory);
    const module = await WebAssembly.compile(await moduleBytes());
    const imports = {};
    for (const { name } of WebAssembly.Module.imports(module)) imports[name] = host[name] || (() => ENOSYS);
    exports = (await WebAssembly.instantiate(module, { wasi_snapshot_preview1: imports })).exports;
    exports._initialize();
    return exports;
  }

  // ask sends a JSON request to package play and returns its response.
  async function ask(question) {
    const exports = await (started ??= start());
    const text = new TextEncoder().encode(JSON.stringify(question));
    const request = exports.allocate(text.length);
    new Uint8Array(exports.memory.buffer, request, text.length).set(text);
    const at = exports.answer();
    const length = new DataView(exports.memory.buffer).getUint32(at, true);
    return JSON.parse(new TextDecoder().decode(new Uint8Array(exports.memory.buffer, at + 4, length)));
  }

  return { ask };
})();
