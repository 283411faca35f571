// The quiz: ten questions, each a trace whose last reply the reader types. The next question
// depends on which mistakes the answers so far have not ruled out.
"use strict";

const quiz = { track: null, seed: 1, answers: [], question: null };

// Each seed selects one of the generated suites, wrapping around after the last.
const tracesOf = (track, seed) => quizTraces[track][(seed - 1) % quizTraces[track].length];

const askQuiz = (op) => engine.ask({
  op, track: quiz.track, seed: quiz.seed, answers: quiz.answers, traces: tracesOf(quiz.track, quiz.seed),
});

async function next() {
  const state = await askQuiz("quiz");
  if (state.problem) return showProblem(state.problem);
  quiz.question = state.question;
  byID("progress").textContent = state.question ? `Question ${quiz.answers.length + 1} of ${state.of}` : "";
  byID("told").replaceChildren();
  byID("ask").hidden = !state.question;
  byID("end").hidden = Boolean(state.question);
  if (!state.question) return showEnd(state.summary);
  byID("input").replaceChildren(...state.question.trace.map((line, i) =>
    element("li", { class: i === state.question.trace.length - 1 ? "last" : null }, line)));
  byID("last-command").textContent = state.question.trace[state.question.trace.length - 1];
  byID("example").textContent = state.question.example;
  byID("answer").value = "";
  byID("answer").disabled = false;
  byID("submit").hidden = false;
  byID("answer").focus();
}

const showProblem = (problem) => byID("told").replaceChildren(element("p", { class: "bad" }, problem));

async function submit(event) {
  event.preventDefault();
  if (!byID("submit") || byID("answer").disabled) return;
  const given = byID("answer").value;
  if (given.trim() === "") return;
  quiz.answers.push({ question: quiz.question.id, text: given });
  const judged = await askQuiz("judge");
  byID("answer").disabled = true;
  byID("submit").hidden = true;
  byID("told").replaceChildren(...verdict(judged));
  byID("next").focus();
}

function verdict(judged) {
  const parts = [element("p", {}, element("strong", {}, judged.right ? "✓ Right." : "✗ Not quite."),
    judged.right ? "" : " The right answer:")];
  if (!judged.right) parts.push(element("pre", {}, judged.expected.join("\n")));
  for (const mistake of judged.mistakes) {
    parts.push(element("p", {}, "Your answer matches this mistake: ",
      element("a", { href: `${quiz.track}-mistakes.html#${mistake.id}` }, mistake.id), ` (${mistake.title}).`));
  }
  parts.push(element("details", { open: !judged.right }, element("summary", {}, "Why"),
    element("ul", { class: "plain", id: "because" }, ...judged.because.map((line) => element("li", {}, line)))));
  parts.push(element("button", { type: "button", class: "primary", id: "next", onclick: next }, "Continue"));
  return [element("div", { class: "told " + (judged.right ? "yes" : "no"), role: "status" }, ...parts)];
}

function showEnd(summary) {
  byID("end").replaceChildren(
    element("h2", {}, `${summary.right} of ${summary.of} right`),
    summary.named.length ? element("p", {}, "Your answers match ",
      summary.named.length === 1 ? "this mistake:" : "one of these mistakes, which the questions could not tell apart:") :
      element("p", {}, summary.right === summary.of ? "Your answers show no known mistake." : "No single known mistake explains all of your answers."),
    element("ul", { id: "named" }, ...summary.named.map((mistake) => element("li", { "data-id": mistake.id },
      element("a", { href: `${quiz.track}-mistakes.html#${mistake.id}` }, mistake.id), ` (${mistake.title})`))),
    ...rules("Rules that you know", summary.sit), ...rules("Rules to review", summary.open),
    ...rules("Not asked this time", summary.unasked),
    element("button", { type: "button", class: "primary", onclick: () => begin(quiz.seed + 1) }, "Try ten more questions"));
  byID("end").focus();
}

// rules returns a list of elements, because replaceChildren would print a null as text.
function rules(title, list) {
  if (!list.length) return [];
  return [element("div", {}, element("h3", {}, title), element("ul", {}, ...list.map((text) => element("li", {}, text))))];
}

function begin(seed) {
  quiz.seed = seed;
  quiz.answers = [];
  history.replaceState(null, "", `#track=${quiz.track}&seed=${seed}`);
  byID("seed").textContent = seed;
  return next();
}

const given = new URLSearchParams(location.hash.slice(1));
quiz.track = trackIn(given);
byID("track").value = quiz.track;
byID("track").addEventListener("change", (event) => {
  quiz.track = event.target.value;
  begin(1);
});
byID("form").addEventListener("submit", submit);
begin(countIn(given, "seed") || 1).then(() => document.body.classList.add("ready"));
