// Preloaded into a Node program. If the program does not end, a worker steps out of its
// functions in the debugger until one does not return, and prints the first line of its loop.
"use strict";
const { Worker, isMainThread } = require("worker_threads");

const CPU_MICROSECONDS = 250000; // without a pause; then the program counts as looping
const STEPS = 50;
const cpu = () => process.cpuUsage().user + process.cpuUsage().system;

function watch() {
  const session = new (require("inspector").Session)();
  const files = new Map();
  let resumed = cpu(), lines = [], depth, file;
  session.connectToMainThread();
  session.on("Debugger.scriptParsed", ({ params }) => files.set(params.scriptId, params.url));
  // The lines are collected before stepping out, because Node.js 22 cannot be paused during a step.
  session.on("Debugger.paused", ({ params: { callFrames } }) => {
    const { scriptId, lineNumber } = callFrames[0].location;
    if (callFrames.length !== depth) lines = [];
    [resumed, depth, file] = [cpu(), callFrames.length, files.get(scriptId)];
    session.post(lines.push(lineNumber + 1) < STEPS ? "Debugger.stepOver" : "Debugger.stepOut");
  });
  setInterval(() => {
    if (cpu() - resumed < CPU_MICROSECONDS) return;
    resumed = cpu();
    if (lines.length === 0) return session.post("Debugger.enable", () => session.post("Debugger.pause"));
    require("fs").writeSync(2, `\n    at ${file}:${Math.min(...lines)}:1\n`);
    process.kill(process.pid, "SIGKILL");
  }, 20);
}

if (isMainThread) new Worker(__filename, { execArgv: [] }).unref();
else watch();
