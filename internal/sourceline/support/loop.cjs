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
  const lines = [];
  let resumed = cpu(), lastDepth, loopDepth;
  session.connectToMainThread();
  session.on("Debugger.scriptParsed", ({ params }) => files.set(params.scriptId, params.url));
  session.on("Debugger.paused", ({ params: { callFrames } }) => {
    const { scriptId, lineNumber } = callFrames[0].location;
    [resumed, lastDepth] = [cpu(), callFrames.length];
    if (lastDepth !== loopDepth) return session.post("Debugger.stepOut");
    if (lines.push(lineNumber + 1) < STEPS) return session.post("Debugger.stepOver");
    require("fs").writeSync(2, `\n    at ${files.get(scriptId)}:${Math.min(...lines)}:1\n`);
    process.kill(process.pid, "SIGKILL");
  });
  setInterval(() => {
    if (cpu() - resumed < CPU_MICROSECONDS) return;
    [resumed, loopDepth] = [cpu(), lastDepth];
    session.post("Debugger.enable", () => session.post("Debugger.pause"));
  }, 20);
}

if (isMainThread) new Worker(__filename, { execArgv: [] }).unref();
else watch();
