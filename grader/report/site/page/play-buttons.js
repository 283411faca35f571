// The playground's buttons for the next command, and the cluster that presses them by itself.
"use strict";

// press adds a command after the current step. The later commands may no longer be valid. Those of a scene are dropped,
// and those of the user are kept as comments. It ignores a command that is no longer valid, as that of a button which
// is pressed again before the buttons are redrawn.
async function press(line) {
  if (byID("trace").value !== play.text) await replay(); // the user has only just typed
  if (play.session.problems.length) return;
  const { before, after } = splitAt(play.at);
  const kept = currentScene() ? "" : after.replace(/^(?=[ \t]*[^#\s])/gm, "# ");
  const trace = before + line + "\n" + kept;
  if ((await engine.ask({ op: "play", track: play.track.id, trace })).problems.length) return;
  byID("trace").value = trace;
  await replay(play.at + 1);
}

// splitAt returns the text of the trace before and after the end of a step.
function splitAt(at) {
  const { steps, headerLines } = play.session;
  if (!steps.length) return { before: play.text.trimEnd() + "\n", after: "" };
  const lines = play.text.split("\n"), end = at === 0 ? headerLines : steps[at - 1].line;
  return { before: lines.slice(0, end).join("\n") + "\n", after: lines.slice(end).join("\n") };
}

// Times are BigInts, read from the command's text, because a Number is not exact beyond 2^53.
const timeShown = () => (play.at === 0 ? 0n : BigInt(play.session.steps[play.at - 1].command.match(/\d+/)[0]));

function wholeNumberIn(id) {
  const text = byID(id).value;
  return BigInt(/^\d+$/.test(text) ? text : Math.max(0, Math.round(Number(text))));
}

const pause = () => wholeNumberIn("wait");

// askButtons returns the groups of buttons for a time. If the engine refuses the time, there are none, and
// problem says why.
async function askButtons(time) {
  if (play.session.problems.length) return { groups: [], problem: "the trace has an error, which is shown below it" };
  const answer = await engine.ask({
    op: "buttons", track: play.track.id, trace: splitAt(play.at).before,
    time: String(time), number: String(wholeNumberIn("number")),
  });
  return answer.problem ? { groups: [], problem: answer.problem } : { groups: answer };
}

// drawButtons shows the commands that can come next. It is debounced: a later call cancels an earlier one.
async function drawButtons() {
  const request = (play.asked = (play.asked || 0) + 1);
  await new Promise((rest) => setTimeout(rest, 30));
  if (request !== play.asked) return;
  writeAddress(); // browsers allow few changes a second
  const now = timeShown() + pause();
  const { groups, problem } = await askButtons(now);
  if (request !== play.asked) return;
  const focused = { ...document.activeElement.dataset };
  const usable = groups.filter((group) => group.buttons.length || play.modes[group.name]);
  byID("buttons").replaceChildren(...usable.map((group) => drawGroup(group, now)));
  if (problem) byID("buttons").append(element("p", { class: "bad", role: "alert" }, `No command can follow: ${problem}.`));
  else if (!usable.length) byID("buttons").append(element("p", {}, "No button applies here. Step forward, or edit the trace."));
  if (focused.group) restoreFocus(focused);
}

// restoreFocus focuses the button that had the focus. After "crash" that is gone, and its neighbour takes over.
function restoreFocus({ group, label }) {
  const all = [...document.querySelectorAll("#buttons button")];
  const inGroup = all.filter((button) => button.dataset.group === group);
  const next = inGroup.find((button) => button.dataset.label === label) || inGroup[0] || all[0] || byID("wait");
  next.focus();
}

// A double click adds one command. Its second click would hit whichever button has taken the place of the first.
const isSecondClick = (event) => event.detail > 0 && event.detail % 2 === 0;

function drawGroup(group, now) {
  const buttons = group.buttons.map((button) => element("button", {
    type: "button", title: `t=${now} ${button.line}`, "data-group": group.name, "data-label": button.label,
    onclick: (event) => isSecondClick(event) || press(`t=${now} ${button.line}`),
  }, button.label));
  return element("div", { class: "group", role: "group", "aria-label": group.name },
    element("span", { class: "group-name" }, group.name), ...buttons, ...modeButtons(group));
}

// modeButtons slow down or stop a broker that has an automatic command (group.runs), such as a follower's fetch.
function modeButtons(group) {
  if (!group.runs && !play.modes[group.name]) return [];
  const mode = play.modes[group.name] || "live";
  return [["live", "run"], ["slow", "slow down"], ["stopped", "stop"]].map(([to, label]) =>
    element("button", {
      type: "button", class: "mode", "aria-pressed": mode === to, "data-group": group.name, "data-label": label,
      onclick: () => { play.modes[group.name] = to; drawButtons(); },
    }, label));
}

// tick advances the running cluster by one step. Each live broker sends its automatic command, and each slow
// one does so on every third tick. Then come the commands that check and print the state (group.routine).
async function tick() {
  const { session } = play;
  if (session.problems.length || play.busy) return;
  play.busy = true;
  play.ticks = (play.ticks || 0) + 1;
  go(session.steps.length);
  const names = (await askButtons(timeShown())).groups.filter((group) => group.runs && actsInThisTick(group.name)).map((group) => group.name);
  const time = timeShown() + (pause() || 1n);
  for (const name of names) await pressIf((group) => group.name === name && group.runs, time);
  for (const line of (await askButtons(time)).groups.flatMap((group) => group.routine ?? [])) {
    await press(`t=${time} ${line}`);
  }
  play.busy = false;
}

function actsInThisTick(name) {
  const mode = play.modes[name] || "live";
  return mode === "live" || (mode === "slow" && play.ticks % 3 === 0);
}

// pressIf adds the first command that the function line returns for any group of buttons.
async function pressIf(line, time) {
  const found = (await askButtons(time)).groups.map(line).find(Boolean);
  if (found) await press(`t=${time} ${found}`);
}

function setRunning(isRunning) {
  clearInterval(play.ticking);
  play.ticking = isRunning ? setInterval(tick, 900) : null;
  byID("run").setAttribute("aria-pressed", isRunning);
  byID("run").textContent = isRunning ? "pause the cluster" : "let the cluster run";
}
