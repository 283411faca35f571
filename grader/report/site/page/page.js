// What the playground and the quiz share: elements, and the drawing of a state.
"use strict";

// element makes an element with attributes and children; texts are never HTML.
function element(name, attributes = {}, ...children) {
  const node = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (key.startsWith("on")) node.addEventListener(key.slice(2), value);
    else if (key.startsWith("aria-")) node.setAttribute(key, String(value));
    else if (value === true) node.setAttribute(key, "");
    else if (value !== false && value !== null && value !== undefined) node.setAttribute(key, value);
  }
  node.append(...children.filter((child) => child !== null && child !== undefined));
  return node;
}

const byID = (id) => document.getElementById(id);

// trackIn returns the track that the parameters of an address name, or the site's default if it has no such track.
function trackIn(given) {
  const id = given.get("track");
  return [...byID("track").options].some((option) => option.value === id) ? id : document.body.dataset.track;
}

const addressParameters = () => new URLSearchParams(location.hash.slice(1));

// The tab's storage keeps a page's state, so that it survives a reload and a visit to another page. A browser that
// blocks cookies refuses the storage, and the page then works without it.
const storageKey = (...parts) => [location.pathname, ...parts].join(" ");

function stored(...parts) {
  try {
    return JSON.parse(sessionStorage.getItem(storageKey(...parts)));
  } catch {
    return null;
  }
}

function store(value, ...parts) {
  try {
    sessionStorage.setItem(storageKey(...parts), JSON.stringify(value));
  } catch {
    // See storageKey.
  }
}

// linkToTrack makes the links at the top lead to the pages of a track.
function linkToTrack(id) {
  for (const link of document.querySelectorAll("[data-pattern]")) link.href = link.dataset.pattern.replace("TRACK", id);
}

linkToTrack(trackIn(addressParameters()));
addEventListener("hashchange", () => linkToTrack(trackIn(addressParameters())));
byID("track").addEventListener("change", (event) => linkToTrack(event.target.value));

// Following the link would replace the fragment of the address, which holds the state of the page.
document.querySelector(".skip").addEventListener("click", (event) => {
  event.preventDefault();
  byID("main").focus();
});

// countIn returns a parameter of an address if it is a whole number that JavaScript holds exactly, or else null.
function countIn(given, name) {
  const text = given.get(name) || "";
  return /^\d{1,15}$/.test(text) ? Number(text) : null;
}

// A longer log is drawn as a bar, not record by record.
const maxDrawnRecords = 16;

// drawState draws the state after one command: the partition's values, then a lane for each broker.
function drawState(view, label) {
  const lanes = view.lanes.map(drawLane);
  return element("div", { class: "moment", role: "group", "aria-label": label },
    drawFacts(view.facts), ...lanes, drawWaiting(view.waiting));
}

function drawFacts(facts) {
  if (!facts.length) return null;
  return element("dl", { class: "state-facts" }, ...facts.map((fact) =>
    element("div", { class: fact.changed ? "changed" : null },
      element("dt", {}, fact.name), element("dd", {}, fact.value, changeSign(fact)))));
}

// changeSign marks a changed value for readers who cannot see its colour.
function changeSign(fact) {
  if (!fact.changed) return null;
  return element("span", { class: "sign", title: "changed by this command" }, " ◂",
    element("span", { class: "unseen" }, " changed"));
}

function drawLane(lane) {
  const badges = lane.badges.map((badge) => element("span", { class: "badge " + badge.kind }, badge.text));
  return element("section", { class: "broker" + (lane.in ? " in" : "") + (lane.down ? " down" : ""), "aria-label": lane.name },
    element("h4", {}, lane.name, " ", ...badges),
    lane.log ? drawLog(lane.log) : null,
    drawFacts(lane.facts));
}

// drawLog draws records as boxes. Those that the broker holds are filled, those below the HW are underlined,
// and the first of each epoch shows its number. log.most is the length of the longest log of any broker.
function drawLog(log) {
  if (log.most > maxDrawnRecords && !log.records) return drawLongLog(log); // one scale for all lanes
  const boxes = [];
  const records = log.records || Array.from({ length: log.most }, () => null);
  for (let at = 0; at < Math.max(records.length, Math.min(log.most, maxDrawnRecords)); at++) {
    const record = records[at];
    const held = at < log.end, safe = at < log.committed;
    const classes = ["record", held ? "held" : "free", safe && held ? "safe" : "", record ? "epoch" + (record.epoch % 6) : ""];
    boxes.push(element("span", { class: classes.join(" ") },
      element("span", { class: "offset" }, String(at)),
      record ? element("span", { class: "name" }, record.name) : null,
      record && record.first ? element("span", { class: "epoch" }, "e" + record.epoch) : null));
  }
  return element("div", { class: "log", role: "img", "aria-label": logLabel(log) }, ...boxes);
}

function logLabel(log) {
  const names = log.records ? ": " + log.records.map((r) => `${r.name} of epoch ${r.epoch}`).join(", ") : "";
  return `log end offset ${log.end}, high watermark ${log.committed}${names}`;
}

function drawLongLog(log) {
  const part = (n) => (log.most > 0 ? Math.min(100, (100 * n) / log.most) : 0).toFixed(2) + "%";
  const bar = element("div", { class: "bar" });
  const held = element("i", { class: "held" }), safe = element("i", { class: "safe" });
  held.style.width = part(log.end);
  safe.style.width = part(Math.min(log.committed, log.end));
  bar.append(held, safe);
  return element("div", { class: "log long", role: "img", "aria-label": logLabel(log) }, bar);
}

function drawWaiting(waiting) {
  if (!waiting.length) return null;
  return element("div", { class: "waiting" }, element("h4", {}, "waiting"),
    element("ul", {}, ...waiting.map((text) => element("li", {}, text))));
}
