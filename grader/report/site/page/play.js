// The playground: a trace, the mistakes that are on, and the state after one of the trace's commands.
"use strict";

const play = {
  track: null,
  mistakes: [], // their names: an id, which a slash and the number of a variant may follow
  text: "", // the trace of session
  session: null,
  at: 0,
  report: null, // the parameters of a report's link
  offered: null, // the trace that showDifference has opened last
  saved: null, // the trace as it was last loaded or saved
  modes: {}, // "live", "slow" or "stopped", by the name of a broker's group of buttons
  ticking: null,
  refusedButton: null, // the one of #buttons that was pressed last, if it was disabled then
};

const idOf = (name) => name.split("/")[0];
const sceneNamed = (name) => play.track.scenes.find((scene) => scene.name === name);
const currentScene = () => play.track.scenes.find((scene) => scene.trace === play.text);
const currentReport = () => (play.report?.get("trace") === play.text ? play.report : null);

// The address carries all that the page shows, so that it can be shared. One that names only a track opens what the
// tab last showed of that track.
async function openAddress() {
  let given = addressParameters();
  await loadTrack(trackIn(given));
  if (!given.has("trace") && !given.has("mistakes")) given = new URLSearchParams(stored(play.track.id) ?? "");
  play.offered = given.has("offered") ? given.get("trace") : null;
  play.mistakes = (given.get("mistakes") || "").split(",").filter(Boolean);
  play.report = given.has("verdict") ? given : null;
  const scene = play.track.scenes[0];
  if (!given.has("trace")) return load(scene.trace, scene.step);
  return load(given.get("trace"), countIn(given, "step"), modesIn(given));
}

// An address names the brokers that have these modes, as in "stopped=broker+7". All others are live.
const savedModes = ["slow", "stopped"];

const modesIn = (given) =>
  Object.fromEntries(savedModes.flatMap((mode) => given.getAll(mode).map((name) => [name, mode])));

// saveState stores what the page shows, and returns it as the fragment of an address.
function saveState() {
  const parts = new URLSearchParams(currentReport() || {});
  parts.set("track", play.track.id);
  parts.set("mistakes", play.mistakes.join(","));
  parts.set("step", play.at);
  if (byID("trace").value === play.offered) parts.set("offered", "");
  for (const mode of savedModes) parts.delete(mode);
  for (const [name, mode] of Object.entries(play.modes)) {
    if (savedModes.includes(mode)) parts.append(mode, name);
  }
  parts.set("trace", byID("trace").value);
  store(String(parts), play.track.id);
  saveOwnTrace("#" + parts);
  return "#" + parts;
}

const writeAddress = () => history.replaceState(null, "", saveState());

// remember lets the browser's Back button restore the present trace.
function remember() {
  writeAddress();
  history.pushState(null, "", location.href);
}

// load replaces the trace, and stops the cluster that ran on the old one.
function load(text, at, modes = {}) {
  setRunning(false);
  byID("state").style.removeProperty("--kept-height"); // see keepButtonsInPlace
  play.modes = modes;
  byID("trace").value = text;
  play.saved = byID("trace").value;
  drawOwnTraces();
  return replay(at);
}

// replay simulates the whole trace, and shows a step, by default the last. Stepping through it afterwards only draws.
async function replay(at) {
  const text = byID("trace").value;
  showSession(text, await simulate(text, 0), at, 0);
}

// simulate returns the session of a trace whose first steps, as many as kept, are those on the page.
async function simulate(trace, kept) {
  const earlier = kept ? play.session.steps.slice(0, kept) : [];
  const session = await engine.ask({ op: "play", track: play.track.id, trace, mistakes: play.mistakes, from: kept });
  return { ...session, steps: [...earlier, ...session.steps] };
}

function showSession(text, session, at, kept) {
  clearTimeout(play.typing);
  Object.assign(play, { text, session });
  byID("slider").max = session.steps.length;
  drawProblems(session.problems);
  drawScene();
  drawReport();
  drawDifference();
  drawLines(kept);
  markMistakes();
  go(at ?? Infinity);
}

// go shows a step. An earlier one than the last pauses the cluster, whose next tick would leave that step.
function go(at) {
  play.at = Math.max(0, Math.min(play.session.steps.length, at));
  if (play.at < play.session.steps.length) setRunning(false);
  draw();
}

function showScene(scene) {
  remember();
  return load(scene.trace, scene.step);
}

// showDifference opens a trace on which the selected mistakes change the output.
async function showDifference() {
  const found = await engine.ask({ op: "differ", track: play.track.id, mistakes: play.mistakes });
  if (found.problem) {
    byID("parts").textContent = `No trace was found: ${found.problem}.`;
    return;
  }
  remember();
  play.offered = found.trace;
  await load(found.trace, found.step);
}

async function acceptOffer() {
  await showDifference();
  byID("slider").focus({ preventScroll: true }); // the button that had the focus is hidden now
  byID("slider").closest(".card").scrollIntoView();
}

function isShown(shortcut) {
  const hasScene = !shortcut.scene || shortcut.scene === currentScene()?.name;
  return hasScene && play.mistakes.map(idOf).join() === shortcut.mistake;
}

// follow shows a shortcut at the first difference. For a mistake alone, it keeps a trace that is the user's own,
// and a second click turns the mistake off.
async function follow(shortcut) {
  const scene = sceneNamed(shortcut.scene);
  if (!scene && isShown(shortcut)) return setMistakes([]);
  if (scene) await showScene(scene);
  await setMistakes(shortcut.mistake ? [shortcut.mistake] : []);
  const isExample = currentScene() || play.text === play.offered;
  if (!scene && isExample) await showDifference();
  if (play.session.parts >= 0) go(play.session.parts + 1);
}

function setMistakes(names) {
  play.mistakes = names;
  return replay(play.at);
}

// toggle turns a mistake on or off. Turning it on turns off those that replace the same rule.
async function toggle(mistake, box) {
  const dropped = box.checked ? mistake.excludes : [mistake.id];
  const before = play.session.refusal ? [] : play.mistakes;
  const kept = before.filter((name) => !dropped.includes(idOf(name)));
  const replaced = before.map(idOf).filter((id) => id !== mistake.id && dropped.includes(id));
  await setMistakes(box.checked ? [...kept, mistake.id] : kept);
  if (!replaced.length) return;
  box.parentElement.after(element("p", { id: "replaced", class: "note", role: "status" },
    `This turns off ${replaced.join(" and ")}, because a program can write that rule in only one way.`));
}

// grouped returns the pairs of a value of a key and the items that have it.
function grouped(items, key) {
  const names = [...new Set(items.map((item) => item[key]))];
  return names.map((name) => [name, items.filter((item) => item[key] === name)]);
}

function mistakeBox(mistake) {
  const onchange = (event) => toggle(mistake, event.target);
  return element("label", {}, element("input", { type: "checkbox", value: mistake.id, onchange }),
    element("span", {}, element("code", {}, mistake.id), " " + mistake.title));
}

function shortcutRow([name, shortcuts]) {
  return element("div", { class: "group", role: "group", "aria-label": name },
    element("span", { class: "group-name" }, name),
    ...shortcuts.map((one) => element("button", { type: "button", onclick: () => follow(one) }, one.label)));
}

async function loadTrack(id) {
  play.track = await engine.ask({ op: "track", track: id });
  byID("track").value = id;
  byID("scene").replaceChildren(element("option", { value: "" }, "choose a scene"),
    ...play.track.scenes.map((scene) => element("option", { value: scene.name }, scene.title)));
  byID("shortcuts").replaceChildren(...grouped(play.track.shortcuts, "group").map(shortcutRow));
  byID("mistakes").replaceChildren(...grouped(play.track.mistakes, "topic").map(([topic, list]) =>
    element("fieldset", {}, element("legend", {}, topic), ...list.map(mistakeBox))));
}

function chooseTrack(id) {
  writeAddress();
  history.pushState(null, "", "#track=" + id);
  return openAddress();
}

function onKey(event) {
  const move = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  const usesArrows = event.target.matches("textarea, select, pre, input:not([type=checkbox])");
  if (!move || usesArrows || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  go(play.at + move);
}

function onTyping() {
  setRunning(false);
  clearTimeout(play.typing);
  play.typing = setTimeout(replay, 200);
}

function listen() {
  byID("track").addEventListener("change", (event) => chooseTrack(event.target.value));
  byID("scene").addEventListener("change", (event) => event.target.value && showScene(sceneNamed(event.target.value)));
  byID("slider").addEventListener("input", (event) => go(Number(event.target.value)));
  byID("first").addEventListener("click", () => go(0));
  byID("back").addEventListener("click", () => go(play.at - 1));
  byID("forward").addEventListener("click", () => go(play.at + 1));
  byID("last").addEventListener("click", () => go(play.session.steps.length));
  byID("run").addEventListener("click", () => setRunning(!play.ticking));
  for (const id of ["wait", "number"]) byID(id).addEventListener("input", drawButtons);
  byID("none").addEventListener("click", () => setMistakes([]));
  for (const button of document.querySelectorAll(".differ button")) button.addEventListener("click", acceptOffer);
  byID("trace").addEventListener("focus", () => setRunning(false)); // the cluster would move the caret
  byID("trace").addEventListener("input", onTyping);
  document.addEventListener("keydown", onKey);
  // "hashchange" comes later, when writeAddress may have overwritten the address already.
  addEventListener("popstate", openAddress);
  addEventListener("pagehide", saveState); // the user may have only just typed
}

openAddress().then(() => {
  listen();
  byID("trace").readOnly = false; // loading would have replaced what was typed
  document.body.classList.add("ready");
});
