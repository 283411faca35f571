// The traces that the user has typed or changed. An example replaces the trace on the page, so the tab keeps them, and
// the page has a button for each.
"use strict";

// ownTraces returns the user's traces of the track, newest first. Each has its text, and an address that opens it.
const ownTraces = () => stored(play.track.id, "own") ?? [];

// saveOwnTrace stores the trace on the page in place of its previous version, unless it is an unchanged example.
function saveOwnTrace(address) {
  const text = byID("trace").value;
  if (text === play.saved && !ownTraces().some((own) => own.text === text)) return;
  const others = ownTraces().filter((own) => own.text !== play.saved && own.text !== text);
  store(text.trim() ? [{ text, address }, ...others] : others, play.track.id, "own");
  play.saved = text;
}

// drawOwnTraces shows a button for each of the user's traces, apart from the one that has just been loaded.
function drawOwnTraces() {
  const buttons = ownTraces().filter((own) => own.text !== play.saved).map((own) =>
    element("button", { type: "button", title: own.text, onclick: () => openOwnTrace(own) },
      "back to your trace that ends with ", element("code", {}, own.text.trim().split("\n").at(-1))));
  byID("own").replaceChildren(...buttons);
}

async function openOwnTrace(own) {
  writeAddress();
  history.pushState(null, "", own.address);
  await openAddress();
  byID("slider").focus({ preventScroll: true }); // the button that had the focus is gone now
}
