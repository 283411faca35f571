// The quiz: ten questions, each a trace whose last reply the reader types. The next question
// depends on which mistakes the answers so far have not ruled out.
"use strict";

// answers are those that the reader has continued from. draft is the text for the current question, and isAnswered is
// set while its verdict is shown.
const quiz = { track: null, seed: 1, answers: [], draft: "", isAnswered: false, question: null, clickedButton: null };

function save() {
  const { track, seed, answers, draft, isAnswered } = quiz;
  store(seed, track);
  store({ answers, draft, isAnswered }, track, seed);
}

// Each seed selects one of the generated suites, wrapping around after the last.
const tracesOf = (track, seed) => quizTraces[track][(seed - 1) % quizTraces[track].length];

async function askQuiz(op, answers) {
  const { track, seed } = quiz;
  const response = await engine.ask({ op, track, seed, answers, traces: tracesOf(track, seed) });
  byID("problem").textContent = response.problem ?? "";
  return response;
}

const withDraft = () => [...quiz.answers, { question: quiz.question.id, text: quiz.draft }];

// show draws the current question, with its verdict if it has one, or else the result of the quiz.
async function show() {
  save();
  const { problem, question, summary, of } = await askQuiz("quiz", quiz.answers);
  if (problem) return;
  quiz.question = question;
  byID("told").replaceChildren();
  byID("ask").hidden = !question;
  byID("end").hidden = Boolean(question);
  if (!question) return showEnd(summary);
  byID("progress").textContent = `Question ${quiz.answers.length + 1} of ${of}`;
  byID("input").replaceChildren(...question.trace.map((line, i) =>
    element("li", { class: i === question.trace.length - 1 ? "last" : null }, line)));
  byID("input").scrollTop = byID("input").scrollHeight;
  byID("last-command").textContent = question.trace.at(-1);
  byID("example").textContent = question.example;
  byID("answer").value = quiz.draft;
  updateForm();
  if (quiz.isAnswered) return showVerdict();
  moveTo(byID("answer"), byID("form"));
}

// moveTo focuses an element. Unless everything from the heading to the element last is in view, it scrolls the heading
// to the top. A reader who is choosing a track with the arrow keys stays in that list.
function moveTo(focused, last) {
  if (document.activeElement === byID("track")) return;
  const card = focused.closest(".card");
  focused.focus({ preventScroll: true });
  if (card.getBoundingClientRect().top < 0 || last.getBoundingClientRect().bottom > innerHeight) card.scrollIntoView();
}

function updateForm() {
  byID("answer").readOnly = quiz.isAnswered;
  byID("submit").ariaDisabled = quiz.isAnswered; // a click on a button that is really disabled takes the focus away
  byID("remark").textContent = "";
}

function submit(event) {
  event.preventDefault();
  if (quiz.isAnswered) return;
  if (byID("answer").value.trim() === "") {
    byID("remark").textContent = "Type your answer first.";
    byID("answer").focus();
    return;
  }
  quiz.draft = byID("answer").value;
  quiz.isAnswered = true;
  save();
  updateForm();
  showVerdict();
}

// showVerdict gives the focus to the verdict and not to its button, so that a second Enter does not skip it.
async function showVerdict() {
  const judged = await askQuiz("judge", withDraft());
  if (judged.problem) return;
  byID("told").replaceChildren(element("div", { class: "told " + (judged.right ? "yes" : "no") },
    verdict(judged),
    ...matchingMistakes("Your answers so far", judged.mistakes),
    element("details", { open: !judged.right }, element("summary", {}, "Why"),
      element("ul", { class: "plain", id: "because" }, ...judged.because.map((line) => element("li", {}, line))))));
  moveTo(byID("verdict"), byID("verdict"));
  byID("verdict").scrollIntoView({ block: "nearest" });
  byID("verdict").querySelector(".actual")?.scrollIntoView({ block: "nearest" }); // a long verdict may not fit
}

function verdict(judged) {
  const heading = judged.reordered ? "✗ Right lines, in the wrong order." : "✗ Not quite.";
  const text = judged.right ? [element("p", {}, element("strong", {}, "✓ Right."))] : [
    element("p", {}, element("strong", {}, heading), " The right answer to ",
      element("code", {}, quiz.question.trace.at(-1)), ":"),
    element("pre", {}, ...judged.lines.flatMap(comparedLine)),
  ];
  text.push(...judged.spaced.slice(0, 1).map((field) => element("p", {}, "The quiz ignores the space in ",
    element("code", {}, field), ", but a program must print no space inside a field.")));
  return element("div", { id: "verdict", role: "status", tabindex: -1 }, ...text,
    element("button", { type: "button", class: "primary", id: "next", onclick: next }, "Continue"));
}

// comparedLine returns a line of the right answer, and below it the reader's line if that is different.
function comparedLine({ expected, given, right }) {
  const lines = expected.length ? [element("span", { class: "expected" }, ...markedWords(expected))] : [];
  if (right) return lines;
  const label = element("b", {}, expected.length ? "✗ yours: " : "✗ your extra line: ");
  const words = given.length ? markedWords(given) : ["(this line is missing)"];
  return [...lines, element("span", { class: "actual" }, label, ...words)];
}

const markedWords = (words) =>
  words.flatMap(({ text, differs }) => [" ", differs ? element("mark", {}, text) : text]).slice(1);

// matchingMistakes returns a sentence with the given subject and a list, or no elements if there are no mistakes.
function matchingMistakes(subject, mistakes) {
  if (!mistakes.length) return [];
  const which = mistakes.length === 1 ? "this mistake" : "each of these mistakes";
  const items = mistakes.map(({ id, title }) => element("li", { "data-id": id },
    element("a", { href: `${quiz.track}-mistakes.html#${id}` }, id), ` (${title})`));
  return [element("p", {}, `${subject} match ${which}:`), element("ul", {}, ...items)];
}

function next() {
  Object.assign(quiz, { answers: withDraft(), draft: "", isAnswered: false });
  byID("told").replaceChildren();
  show();
}

function showEnd(summary) {
  const unexplained = summary.right === summary.of ? "Your answers show no known mistake." :
    "No single known mistake explains all of your answers.";
  byID("end").replaceChildren(
    element("h2", {}, `${summary.right} of ${summary.of} right`),
    ...(summary.named.length ? matchingMistakes("Your answers", summary.named) : [element("p", {}, unexplained)]),
    ...reorderedAnswers(summary.reordered),
    ...rules("Rules to review", summary.review),
    ...rules("Other rules in the questions that you got wrong", summary.unclear),
    ...rules("Rules that you know", summary.known),
    ...rules("Not asked this time", summary.unasked),
    element("p", { class: "bar-of-controls" },
      element("button", { type: "button", class: "primary", onclick: tryMore }, "Try ten more questions"),
      element("button", { type: "button", onclick: () => begin(quiz.seed) }, "Start this quiz again")));
  moveTo(byID("end"), byID("end"));
}

function reorderedAnswers(count) {
  if (!count) return [];
  const subject = count === 1 ? "One answer" : `${count} answers`;
  return [element("p", {}, `${subject} had the right lines, in the wrong order.`)];
}

// rules returns a list of elements, because replaceChildren would print a null as text.
function rules(title, list) {
  if (!list) return [];
  return [element("div", {}, element("h3", {}, title), element("ul", {}, ...list.map((text) => element("li", {}, text))))];
}

// begin shows the quiz of a seed, from its first question unless a saved state is given.
function begin(seed, saved) {
  Object.assign(quiz, { seed, answers: [], draft: "", isAnswered: false }, saved);
  history.replaceState(null, "", `#track=${quiz.track}&seed=${seed}`);
  byID("seed").textContent = seed;
  return show();
}

// tryMore goes on with the next quiz that is not finished. The browser's Back button returns to the result.
function tryMore() {
  let seed = quiz.seed + 1;
  while (stored(quiz.track, seed)?.answers.length >= quiz.answers.length) seed++;
  history.pushState(null, "", location.href);
  return resume(quiz.track, seed);
}

// resume shows a quiz as the reader left it. Without a seed, it takes the track's latest quiz.
function resume(track, givenSeed) {
  const seed = givenSeed || stored(track) || 1;
  quiz.track = track;
  byID("track").value = track;
  return begin(seed, stored(track, seed));
}

const openAddress = () => resume(trackIn(addressParameters()), countIn(addressParameters(), "seed"));

// Each button moves or changes the page, so the second click of a double click would hit whatever is there now.
function ignoreSecondClick(event) {
  if (event.detail < 2) {
    quiz.clickedButton = event.target.closest("button");
  } else if (quiz.clickedButton) {
    event.preventDefault();
    event.stopPropagation();
  }
}

history.scrollRestoration = "manual"; // the quiz scrolls to its question or verdict itself
for (const type of ["mousedown", "click"]) addEventListener(type, ignoreSecondClick, { capture: true });
addEventListener("hashchange", openAddress);
byID("track").addEventListener("change", (event) => resume(event.target.value));
byID("form").addEventListener("submit", submit);
byID("answer").addEventListener("input", (event) => {
  quiz.draft = event.target.value;
  byID("remark").textContent = "";
  save();
});
openAddress().then(() => document.body.classList.add("ready"));
