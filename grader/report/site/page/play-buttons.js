// The playground's buttons for the next command, and the cluster that presses them by itself.
"use strict";

// press adds a command after the current step. The later commands may no longer be valid. Those of a scene are dropped,
// and those of the user are kept as comments. It ignores a command that is not valid there.
async function press(line) {
  if (byID("trace").value !== play.text) await replay(); // the user has only just typed
  if (play.session.problems.length) return;
  const { before, after } = splitAt(play.at);
  const kept = currentScene() ? "" : after.replace(/^(?=[ \t]*[^#\s])/gm, "# ");
  const trace = before + line + "\n" + kept;
  const session = await simulate(trace, play.at);
  if (session.problems.length) return;
  byID("trace").value = trace;
  showSession(trace, session, play.at + 1, play.at);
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
  const usable = groups.filter((group) => group.buttons.length);
  setChildren(byID("buttons"), usable.map((group) => drawGroup(group, now)));
  if (problem) byID("buttons").append(element("p", { class: "bad", role: "alert" }, `No command can follow: ${problem}.`));
  else if (!usable.length) byID("buttons").append(element("p", {}, "No button applies here. Step forward, or edit the trace."));
  drawRefusal();
}

// drawRefusal says why a button adds no command: the one that the user has just pressed in vain, or else the first
// that does not take the number, once the user has changed that.
function drawRefusal() {
  const all = [...document.querySelectorAll("#buttons [aria-disabled=true]")];
  const isChanged = byID("number").value !== byID("number").defaultValue;
  const needsNumber = (button) => !button.classList.contains("off");
  const refused = all.find((button) => button === play.refusedButton) ?? (isChanged ? all.find(needsNumber) : null);
  const verdict = refused && (needsNumber(refused) ? "needs another number" : "is not possible now");
  byID("refused").textContent = refused ? `"${refused.textContent}" ${verdict}: ${refused.title}.` : "";
}

// setChildren is like replaceChildren, but does not touch the children that stay, which must keep their order.
// A browser forgets that a button is held down if the button leaves the page, even for a moment.
function setChildren(parent, children) {
  for (const old of [...parent.children]) {
    if (!children.includes(old)) old.remove();
  }
  children.forEach((child, i) => {
    if (parent.children[i] !== child) parent.insertBefore(child, parent.children[i] ?? null);
  });
}

// drawGroup returns the row of a group of buttons. It updates the row that the page has already, if there is one.
function drawGroup(group, now) {
  const row = [...byID("buttons").children].find((one) => one.dataset.group === group.name) ??
    element("div", { class: "group", role: "group", "aria-label": group.name, "data-group": group.name },
      element("span", { class: "group-name" }, group.name));
  const commands = group.buttons.map(({ label, line, problem, isOff }) => {
    const button = buttonIn(row, label, () => pressLabelled(group.name, label));
    button.title = problem ?? `t=${now} ${line}`;
    button.ariaDisabled = Boolean(problem); // a button that is really disabled would lose the focus
    button.classList.toggle("off", Boolean(isOff));
    return button;
  });
  setChildren(row, [row.firstChild, ...commands, ...modeButtons(row, group)]);
  return row;
}

// buttonIn returns the button of a row that has a label, or else a new one, which calls action when it is pressed.
function buttonIn(row, label, action) {
  const onclick = (event) => act(event.currentTarget, action);
  return [...row.children].find((one) => one.dataset.label === label) ??
    element("button", { type: "button", "data-label": label, onclick }, label);
}

function act(button, action) {
  play.refusedButton = button.ariaDisabled === "true" ? button : null;
  drawRefusal();
  return keepButtonsInPlace(action);
}

// keepButtonsInPlace runs an action that adds commands. In a narrow window, the state above the buttons changes its
// height with each command, so the page scrolls by as much, unless the buttons are still below the window. Once the
// user has scrolled past them, the list of mistakes stays in place instead. While the cluster runs, the state's card
// does not shrink, or it would jump up and down.
async function keepButtonsInPlace(action) {
  const isPast = byID("buttons").getBoundingClientRect().bottom < 0;
  const anchor = byID(isPast && byID("wrongs").getBoundingClientRect().top < innerHeight ? "wrongs" : "run");
  const card = byID("state"), top = () => anchor.getBoundingClientRect().top;
  const before = top();
  const keepHeight = (height) => card.style.setProperty("--kept-height", height + "px");
  keepHeight(play.ticking ? card.getBoundingClientRect().height : 0);
  await action();
  if (before > innerHeight) return;
  scrollBy(0, top() - before);
  const rise = before - top(); // at the top of the page, scrolling cannot make up for a lower state
  if (rise >= 1) keepHeight(card.getBoundingClientRect().height + rise);
}

// pressLabelled adds the command that a button stands for now. The cluster may have changed the time and the offsets
// since the button was drawn.
function pressLabelled(name, label) {
  const lineIn = (group) => group.name === name && group.buttons.find((button) => button.label === label)?.line;
  return pressIf(lineIn, timeShown() + pause());
}

// modeButtons slow down or stop a broker's automatic command (group.runs), such as a follower's fetch.
function modeButtons(row, group) {
  if (!group.isBroker) return [];
  return [["live", "run"], ["slow", "slow down"], ["stopped", "stop"]].map(([mode, label]) => {
    const button = buttonIn(row, label, () => setMode(group.name, mode));
    button.className = "mode";
    button.setAttribute("aria-pressed", mode === (play.modes[group.name] || "live"));
    return button;
  });
}

function setMode(name, mode) {
  play.modes[name] = mode;
  drawButtons();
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

// tickUnlessHeld makes the cluster wait while a button or link is held down. A tick could move or replace it, and the
// click would then be lost.
function tickUnlessHeld() {
  if (!document.querySelector("button:active, a:active")) return keepButtonsInPlace(tick);
}

function setRunning(isRunning) {
  clearInterval(play.ticking);
  play.ticking = isRunning ? setInterval(tickUnlessHeld, 900) : null;
  byID("run").setAttribute("aria-pressed", isRunning);
  byID("run").textContent = isRunning ? "pause the cluster" : "let the cluster run";
}
