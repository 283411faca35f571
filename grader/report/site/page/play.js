// The playground: a trace, the state after one of its commands, and buttons for the next command.
"use strict";

const play = { track: null, session: null, at: 0, modes: {}, ticking: null };

// The address carries track, mistakes, step and trace, so that it can be shared.
function readAddress() {
  const given = new URLSearchParams(location.hash.slice(1));
  return {
    track: trackIn(given),
    mistakes: (given.get("mistakes") || "").split(",").filter(Boolean),
    at: countIn(given, "step"),
    trace: given.get("trace"),
  };
}

function writeAddress() {
  const parts = new URLSearchParams({ track: play.track.id });
  const selected = selectedMistakes();
  if (selected.length) parts.set("mistakes", selected.join(","));
  parts.set("step", play.at);
  parts.set("trace", byID("trace").value);
  history.replaceState(null, "", "#" + parts);
}

const selectedMistakes = () => [...document.querySelectorAll("#mistakes input:checked")].map((box) => box.value);

// replay simulates the whole trace. Stepping through it afterwards only draws.
async function replay(at) {
  const session = await engine.ask({ op: "play", track: play.track.id, trace: byID("trace").value, mistakes: selectedMistakes() });
  play.session = session;
  const last = session.steps.length;
  play.at = Math.max(0, Math.min(last, at === undefined || at === null ? last : at));
  byID("slider").max = last;
  drawProblems(session.problems);
  drawLines();
  draw();
}

function drawProblems(problems) {
  const box = byID("problems");
  box.replaceChildren(...problems.map((problem) =>
    element("li", {}, element("button", { type: "button", onclick: () => select(problem.line) }, "line " + problem.line), ": " + problem.text)));
  box.hidden = problems.length === 0;
  byID("trace").setAttribute("aria-invalid", problems.length > 0);
}

// select marks a line of the trace's text.
function select(line) {
  const area = byID("trace"), lines = area.value.split("\n");
  const from = lines.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
  area.focus();
  area.setSelectionRange(from, from + (lines[line - 1] || "").length);
}

function draw() {
  const { session, at } = play;
  byID("slider").value = at;
  byID("slider").setAttribute("aria-valuetext", at === 0 ? "before the first command" : session.steps[at - 1].command);
  byID("where").textContent = at === 0 ? "before the first command" : `${at} of ${session.steps.length}: ${session.steps[at - 1].command}`;
  const now = at === 0 ? { view: session.start, other: session.otherStart && { view: session.otherStart }, because: [], replies: [] } : session.steps[at - 1];
  byID("right").replaceChildren(...(now.view ? [drawState(now.view, "the state of a right program")] : []));
  byID("wrong").replaceChildren(...(now.other ? [drawState(now.other.view, "the state of the program with mistakes")] : []));
  byID("leaders").classList.toggle("two", Boolean(now.other));
  byID("because").replaceChildren(...now.because.map((line) => element("li", {}, line)));
  byID("because-title").hidden = now.because.length === 0;
  drawButtons();
  drawNotes(now.notes || []);
  markLines();
}

function drawNotes(notes) {
  byID("notes").replaceChildren(...notes.map((line) => element("p", {}, line)));
}

// drawLines lists the commands, each with the replies of both programs.
function drawLines() {
  const { steps, parts: firstDifference } = play.session; // an index in steps, or -1
  byID("lines").replaceChildren(...steps.map((step, i) => {
    const item = element("li", { id: "line" + (i + 1), class: i === firstDifference ? "parts" : null },
      element("button", { type: "button", class: "command", onclick: () => go(i + 1) }, step.command));
    item.append(...replyLines(step, i === firstDifference));
    return item;
  }));
  const summary = byID("parts");
  summary.hidden = !play.session.otherStart;
  for (const offer of document.querySelectorAll(".differ")) offer.hidden = summary.hidden || firstDifference >= 0;
  summary.textContent = firstDifference < 0 ? "Both programs print the same output for this trace." :
    `The outputs first differ at command ${firstDifference + 1}: ${steps[firstDifference].command}`;
}

function replyLines(step, isFirstDifference) {
  if (!step.other || same(step.replies, step.other.replies)) return step.replies.map((line) => element("code", { class: "reply" }, "> " + line));
  const sign = isFirstDifference ? "✗ " : "";
  return [
    ...labelledReplies("right", "right: ", step.replies),
    ...labelledReplies("wrong", sign + "with the mistake: ", step.other.replies),
  ];
}

const labelledReplies = (kind, who, lines) => (lines.length ? lines : ["(nothing)"]).map((line) =>
  element("code", { class: "reply " + kind }, element("b", {}, who), line));

const same = (a, b) => a.length === b.length && a.every((line, i) => line === b[i]);

// markLines marks the current command and scrolls the list to it. scrollIntoView would also move the page.
function markLines() {
  const list = byID("lines"), current = byID("line" + play.at);
  for (const item of list.children) item.removeAttribute("aria-current");
  if (!current) {
    list.scrollTop = 0;
    return;
  }
  current.setAttribute("aria-current", "step");
  // The list is positioned, so offsetTop counts from its top.
  list.scrollTop = current.offsetTop - Math.max(0, list.clientHeight - current.offsetHeight) / 2;
}

function go(at) {
  play.at = Math.max(0, Math.min(play.session.steps.length, at));
  draw();
}

// --- buttons ---------------------------------------------------------------

// press adds a command after the current step. It drops the later commands, which may no longer be valid.
async function press(line) {
  byID("trace").value = textUpTo(play.at) + line + "\n";
  await replay();
}

// textUpTo returns the trace up to the given step.
function textUpTo(at) {
  const lines = byID("trace").value.split("\n");
  const keep = at === 0 ? headerLength(lines) : play.session.steps[at - 1].line;
  return lines.slice(0, keep).join("\n") + "\n";
}

function headerLength(lines) {
  const first = lines.findIndex((line) => /^t=/.test(line));
  return first < 0 ? lines.filter((line) => line.trim() !== "").length : first;
}

// Times are BigInts, read from the command's text, because a Number is not exact beyond 2^53.
const timeShown = () => (play.at === 0 ? 0n : BigInt(play.session.steps[play.at - 1].command.match(/\d+/)[0]));

function pause() {
  const text = byID("wait").value;
  return BigInt(/^\d+$/.test(text) ? text : Math.max(0, Math.round(Number(text))));
}

// askButtons returns the groups of buttons for a time. If the engine refuses the time, there are none, and
// problem says why.
async function askButtons(time) {
  const answer = await engine.ask({ op: "buttons", track: play.track.id, trace: textUpTo(play.at), time: String(time) });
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
  const focused = document.activeElement.dataset.button;
  const usable = groups.filter((group) => group.buttons.length || play.modes[group.name]);
  byID("buttons").replaceChildren(...usable.map((group) => drawGroup(group, now)));
  if (problem) byID("buttons").append(element("p", { class: "bad", role: "alert" }, `No command can follow: ${problem}.`));
  else if (!usable.length) byID("buttons").append(element("p", {}, "No button applies here. Step forward, or edit the trace."));
  const again = focused && [...document.querySelectorAll("#buttons button")].find((button) => button.dataset.button === focused);
  if (again) again.focus();
}

function drawGroup(group, now) {
  const buttons = group.buttons.map((button) => element("button", {
    type: "button", title: `t=${now} ${button.line}`, "data-button": group.name + " " + button.label,
    onclick: () => press(`t=${now} ${button.line}`),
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
      type: "button", class: "mode", "aria-pressed": mode === to, "data-button": group.name + " " + label,
      onclick: () => { play.modes[group.name] = to; drawButtons(); },
    }, label));
}

// tick advances the running cluster by one step. Each live broker sends its automatic command, and each slow
// one does so on every third tick. Then comes the command that prints the state (group.looks).
async function tick() {
  const { session } = play;
  if (session.problems.length || play.busy) return;
  play.busy = true;
  play.ticks = (play.ticks || 0) + 1;
  go(session.steps.length);
  const names = (await askButtons(timeShown())).groups.filter((group) => group.runs && actsInThisTick(group.name)).map((group) => group.name);
  const time = timeShown() + (pause() || 1n);
  for (const name of names) await pressIf((group) => group.name === name && group.runs, time);
  await pressIf((group) => group.looks, time);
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

function toggleRun() {
  const button = byID("run");
  if (play.ticking) clearInterval(play.ticking);
  play.ticking = play.ticking ? null : setInterval(tick, 900);
  button.setAttribute("aria-pressed", Boolean(play.ticking));
  button.textContent = play.ticking ? "pause the cluster" : "let the cluster run";
}

// --- start -----------------------------------------------------------------

function fillScenes() {
  const select = byID("scene");
  select.replaceChildren(element("option", { value: "" }, "choose a scene"),
    ...play.track.scenes.map((scene, i) => element("option", { value: i }, scene.title)));
}

function showScene(scene) {
  byID("trace").value = scene.trace;
  byID("story").replaceChildren(...scene.words.map((line) => element("p", {}, line)));
  return replay(scene.step);
}

// showDifference opens a trace on which the selected mistakes change the output.
async function showDifference() {
  const scene = await engine.ask({ op: "differ", track: play.track.id, mistakes: selectedMistakes() });
  if (scene.problem) {
    byID("parts").textContent = `No trace was found: ${scene.problem}.`;
  } else {
    byID("scene").value = "";
    await showScene(scene);
  }
  byID("slider").focus(); // the button that had the focus is hidden now
  scrollTo(0, 0);
}

function fillMistakes(selected) {
  const topics = new Map();
  for (const mistake of play.track.mistakes) topics.set(mistake.topic, [...(topics.get(mistake.topic) || []), mistake]);
  byID("mistakes").replaceChildren(...[...topics].map(([topic, list]) =>
    element("fieldset", {}, element("legend", {}, topic), ...list.map((mistake) =>
      element("label", {}, element("input", { type: "checkbox", value: mistake.id, checked: selected.includes(mistake.id), onchange: () => changeMistakes() }),
        element("span", {}, element("code", {}, mistake.id), " " + mistake.title))))));
}

function changeMistakes() {
  const selected = selectedMistakes();
  byID("made").textContent = selected.length ? `(${selected.length} selected)` : "";
  return replay(play.at);
}

async function chooseTrack(id, given) {
  play.track = await engine.ask({ op: "track", track: id });
  byID("track").value = id;
  document.querySelectorAll("[data-link]").forEach((link) => { link.href = `${id}-${link.dataset.link}.html`; });
  fillScenes();
  fillMistakes(given.mistakes || []);
  const selected = selectedMistakes();
  byID("made").textContent = selected.length ? `(${selected.length} selected)` : "";
  byID("story").replaceChildren();
  if (given.trace !== null && given.trace !== undefined) {
    byID("trace").value = given.trace;
    await replay(given.at);
    return;
  }
  await showScene(play.track.scenes[0]);
}

function onKey(event) {
  if (event.target.matches("textarea, input[type=number], input[type=text], select") || event.ctrlKey || event.metaKey || event.altKey) return;
  const steps = { ArrowLeft: play.at - 1, ArrowRight: play.at + 1, Home: 0, End: play.session.steps.length };
  if (!(event.key in steps) || event.target.matches("input[type=range]")) return;
  event.preventDefault();
  go(steps[event.key]);
}

function listen() {
  byID("track").addEventListener("change", (event) => chooseTrack(event.target.value, {}));
  byID("scene").addEventListener("change", (event) => event.target.value !== "" && showScene(play.track.scenes[event.target.value]));
  byID("slider").addEventListener("input", (event) => go(Number(event.target.value)));
  byID("first").addEventListener("click", () => go(0));
  byID("back").addEventListener("click", () => go(play.at - 1));
  byID("forward").addEventListener("click", () => go(play.at + 1));
  byID("last").addEventListener("click", () => go(play.session.steps.length));
  byID("run").addEventListener("click", toggleRun);
  byID("wait").addEventListener("input", drawButtons);
  byID("none").addEventListener("click", () => {
    for (const box of document.querySelectorAll("#mistakes input")) box.checked = false;
    changeMistakes();
  });
  for (const button of document.querySelectorAll(".differ button")) button.addEventListener("click", showDifference);
  let typing;
  byID("trace").addEventListener("input", () => {
    clearTimeout(typing);
    typing = setTimeout(() => replay(), 200);
  });
  document.addEventListener("keydown", onKey);
  addEventListener("hashchange", () => open(readAddress()));
}

const open = (given) => chooseTrack(given.track, given);

listen();
open(readAddress()).then(() => document.body.classList.add("ready"));
