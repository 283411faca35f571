// Draws the playground's session: the state at the current step, the output, and why the programs differ.
"use strict";

function drawProblems(problems) {
  const box = byID("problems");
  const lineButton = (line) => element("button", { type: "button", onclick: () => select(line) }, "line " + line);
  box.replaceChildren(...problems.map(({ line, text }) =>
    element("li", {}, ...(line ? [lineButton(line), ": "] : []), text)));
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
  const otherStart = session.otherStart && { view: session.otherStart, replies: [] };
  const now = at === 0 ? { view: session.start, other: otherStart, because: [], replies: [] } : session.steps[at - 1];
  byID("right").replaceChildren(...(now.view ? [drawState(now.view, "the state of a right program")] : []));
  byID("wrong").replaceChildren(...(now.other ? [drawState(now.other.view, "the state of the program with mistakes")] : []));
  byID("leaders").classList.toggle("two", Boolean(now.other));
  byID("because").replaceChildren(...now.because.map((line) => element("li", {}, line)));
  byID("because-title").textContent = now.other ? "Why, in a right program" : "Why";
  byID("because-title").hidden = now.because.length === 0;
  byID("causes").hidden = session.parts < 0 || at <= session.parts;
  drawReply(now);
  drawButtons();
  drawNotes(now.notes || [], Boolean(now.other));
  markLines();
}

// drawReply shows the replies to the current command beside the buttons. Those at the first difference are in #causes.
// In a narrow window both are far above the buttons, so #latest repeats them, with the command.
function drawReply(step) {
  const lines = () => {
    const replies = replyLines(step, false);
    return replies.length ? replies : [element("span", { class: "reply" }, "no reply")];
  };
  byID("reply").hidden = play.at === 0 || play.at === play.session.parts + 1;
  byID("reply").replaceChildren(...lines());
  byID("latest").replaceChildren(...(play.at ? [element("code", {}, step.command), ...lines()] : ["no command yet"]));
}

// drawNotes shows the comments before the command. Those of a scene describe a right program, so beside the column of
// a wrong one they say so.
function drawNotes(notes, isCompared) {
  const label = isCompared && currentScene() ? element("b", {}, "In a right program: ") : null;
  byID("notes").replaceChildren(...notes.map((line, i) => element("p", {}, i === 0 ? label : null, line)));
}

// drawLines lists the commands, each with the replies of both programs. The first of them, as many as kept, are there.
function drawLines(kept) {
  const { steps, parts: firstDifference } = play.session; // an index in steps, or -1
  const list = byID("lines");
  while (list.children.length > kept) list.lastChild.remove();
  for (let i = kept; i < steps.length; i++) {
    list.append(element("li", { id: "line" + (i + 1), class: i === firstDifference ? "parts" : null },
      element("button", { type: "button", class: "command", onclick: () => go(i + 1) }, steps[i].command),
      ...replyLines(steps[i], i === firstDifference)));
  }
}

// drawDifference says where the outputs first differ, and what each mistake does there.
function drawDifference() {
  const { steps, parts, otherStart, refusal, causes, problems, remarks } = play.session;
  const isCompared = otherStart && (parts >= 0 || !problems.length); // an error hides what follows it
  const summary = byID("parts"), names = play.mistakes.join(", ");
  summary.hidden = !isCompared && !refusal;
  byID("wrong-title").textContent = "with " + names;
  for (const offer of document.querySelectorAll(".differ")) offer.hidden = !isCompared || parts >= 0;
  if (parts < 0) {
    summary.textContent = refusal ? `No mistake is on: ${refusal}.` :
      [`With ${names}, this trace gets the right output.`, ...remarks].join(" ");
    return;
  }
  const label = `command ${parts + 1}: ${steps[parts].command}`;
  const jump = element("button", { type: "button", onclick: () => go(parts + 1) }, label);
  summary.replaceChildren("The outputs first differ at ", jump);
  byID("causes").replaceChildren(...replyLines(steps[parts], true), ...causes.flatMap(causeLines),
    ...remarks.map((text) => element("p", {}, text)));
}

function causeLines(cause) {
  const name = element("a", { href: `${play.track.id}-mistakes.html#${cause.id}` }, cause.id);
  if (!cause.acts) return [element("p", {}, name, " is on too, but does not change the output up to there.")];
  return [element("p", {}, name, ": " + cause.does), element("p", {}, element("b", {}, "What is right: "), cause.rule)];
}

// drawReport shows what a report says about the student's program, for as long as the trace is the report's.
function drawReport() {
  const report = currentReport();
  byID("report").hidden = !report;
  if (!report) return;
  const [printed, expected, actual] = ["printed", "expected", "actual"].map((key) => report.getAll(key));
  const omitsLines = report.get("extra") === "omitted";
  const parts = [];
  if (expected.length || actual.length) {
    parts.push(...labelledReplies("right", "right: ", expected), ...labelledReplies("wrong", "✗ yours: ", actual));
  }
  if (report.get("verdict")) parts.push(element("p", { class: "bad" }, "Verdict: " + report.get("verdict")));
  if (!printed.length) {
    parts.push(element("p", {}, omitsLines ? "It printed no reply." : "It printed nothing."));
  } else if (!same(printed, actual)) {
    // A report keeps at most one line more than a right program prints.
    const mayBeCut = printed.length > play.session.steps.flatMap((step) => step.replies).length;
    parts.push(element("p", {}, mayBeCut ? "Its output begins:" : "Its output:"),
      element("pre", { tabindex: 0 }, printed.join("\n")));
  }
  if (omitsLines) {
    parts.push(element("p", {}, "Your program also prints extra lines, such as debug prints. They are left out here."));
  }
  byID("report-text").replaceChildren(...parts, element("p", { class: "note" }, likenessText(printed)));
}

function likenessText(printed) {
  if (!play.session.otherStart) return "No mistake is on, so the steps below are those of a right program.";
  const isSame = same(printed, play.session.steps.flatMap((step) => step.other.replies));
  return `A program with ${play.mistakes.join(", ")} prints ${isSame ? "the same" : "something else"} here.`;
}

// drawScene names and describes the scene, for as long as the trace is that of one.
function drawScene() {
  const scene = currentScene();
  byID("scene").value = scene ? scene.name : "";
  byID("story").replaceChildren(...(scene ? scene.words : []).map((line) => element("p", {}, line)));
}

// markMistakes shows in the list and in the shortcuts which mistakes are on.
function markMistakes() {
  const ids = play.session.refusal ? [] : play.mistakes.map(idOf);
  for (const box of document.querySelectorAll("#mistakes input")) box.checked = ids.includes(box.value);
  byID("replaced")?.remove();
  byID("made").textContent = ids.length ? `(${ids.length} selected)` : "";
  document.querySelectorAll("#shortcuts button").forEach((button, i) =>
    button.setAttribute("aria-pressed", isShown(play.track.shortcuts[i])));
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
  list.querySelector("[aria-current]")?.removeAttribute("aria-current");
  if (!current) {
    list.scrollTop = 0;
    return;
  }
  current.setAttribute("aria-current", "step");
  // The list is positioned, so offsetTop counts from its top.
  list.scrollTop = current.offsetTop - Math.max(0, list.clientHeight - current.offsetHeight) / 2;
}
