"use strict";
// Sorts and searches the table of submissions. The rows in the page are the data.
// The first rows are in the table. The others are in noscript elements, which a browser with
// JavaScript keeps as text until they are needed, and one without JavaScript shows as they are.
document.addEventListener("DOMContentLoaded", () => {
  const chunk = 200;
  const table = document.getElementById("submissions");
  const search = document.getElementById("search");
  const found = document.getElementById("found");
  const more = document.getElementById("more");
  const body = table.tBodies[0];
  const headings = [...table.tHead.rows[0].cells];
  const collator = new Intl.Collator("en", { numeric: true });
  const total = Number(table.dataset.rows);
  const absent = Number(table.dataset.absentRows); // the rows of students who have points, but no submission
  const missing = document.getElementById("missing"); // the list of missing students; null if there are none

  const unparsed = [...document.querySelectorAll("noscript.rows")];
  const rows = [...body.rows]; // the parsed rows, in the order of the page
  let order = null; // the indices of all rows in sorted order; null before the first sort
  let view = null; // the rows to show, by number; null for all in the order of the page
  let drawn = rows.length; // how many of them are in the table
  let searchTexts = null; // the texts of each row, computed at the first search

  function parseRows(wanted) {
    while (rows.length < wanted && unparsed.length > 0) {
      const part = document.createElement("template");
      part.innerHTML = unparsed.shift().textContent;
      rows.push(...part.content.querySelectorAll("tr"));
    }
  }

  function drawMore(wanted) {
    const size = view === null ? total : view.length;
    const end = Math.min(drawn + wanted, size);
    parseRows(view === null ? end : total);
    const next = view === null ? rows.slice(drawn, end) : view.slice(drawn, end).map((index) => rows[index]);
    body.append(...next);
    drawn = end;
    more.hidden = drawn >= size;
    found.textContent = countText(size) + missingText();
  }

  // countText says what the rows that match the search are. The argument is their number.
  function countText(size) {
    const plural = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;
    const absentShown = size === total ? absent : view.filter((index) => "absent" in rows[index].dataset).length;
    const part = size === total ? "" : `${size - absentShown} of `;
    const others = absentShown ? `, and ${plural(absentShown, "score")} without a submission` : "";
    return part + plural(total - absent, "submission") + others;
  }

  function missingText() {
    const count = missing?.querySelectorAll("p:not([hidden])").length;
    return count && search.value.trim() ? `, and ${count} missing` : "";
  }

  function filterMissing(matches) {
    if (!missing) return;
    for (const line of missing.querySelectorAll("p")) line.hidden = !matches(fold(line.textContent));
    missing.hidden = !missing.querySelector("p:not([hidden])");
  }

  // fold removes case and accents, so that "jose" finds José. Unicode has no decomposition for the listed letters.
  // It also makes all apostrophes and all dashes alike, since keyboards type different ones.
  const plainLetters = { ø: "o", ł: "l", đ: "d", ð: "d", ı: "i", ß: "ss", æ: "ae", œ: "oe", þ: "th" };
  function fold(text) {
    const punctuated = text.replace(/[‘’ʻʼ`´]/g, "'").replace(/\p{Pd}/gu, "-");
    const unaccented = punctuated.normalize("NFKD").toLowerCase().replace(/\p{M}/gu, "");
    return unaccented.replace(/\P{ASCII}/gu, (letter) => plainLetters[letter] ?? letter);
  }

  // headingsByStudent returns the headings under which the page lists each student, by the address of their page.
  function headingsByStudent() {
    const all = new Map();
    for (const link of document.querySelectorAll(".card:not(.grades) a")) {
      const headings = [link.closest(".card").querySelector("h2"), link.closest(".cluster")?.firstElementChild];
      all.set(link.href, [all.get(link.href), ...headings.map((heading) => heading?.textContent)].join(" "));
    }
    return all;
  }

  // textsOf returns what the search looks at. The titles hold the student's id and the remarks on the verdict, and
  // data-words holds what the rest of the page says about the student.
  function textsOf(row, listedUnder) {
    const cells = [...row.cells].map((cell) => fold(cell.textContent + " " + cell.title));
    const inRow = cells.join(" ");
    const elsewhere = [row.dataset.words, listedUnder.get(row.querySelector("a")?.href)].join(" ");
    return { name: cells[0], inRow, onPage: inRow + " " + fold(elsewhere) };
  }

  function redraw() {
    const wanted = fold(search.value).split(/\s+/).filter(Boolean);
    const matches = (text) => wanted.every((word) => text.includes(word));
    filterMissing(matches);
    view = order;
    if (wanted.length > 0) {
      parseRows(total);
      const listedUnder = searchTexts ? null : headingsByStudent();
      searchTexts ??= rows.map((row) => textsOf(row, listedUnder));
      // The search for a name leaves out the page's sentences, or "Eve" would find everyone who has "never" there.
      const scope = searchTexts.some((texts) => matches(texts.name)) ? "inRow" : "onPage";
      view = (order ?? rows.map((_, index) => index)).filter((index) => matches(searchTexts[index][scope]));
    }
    body.replaceChildren();
    drawn = 0;
    drawMore(chunk);
  }

  // remember keeps the search and the order in the browser's history, for a return from a student's page.
  function remember(change) {
    history.replaceState({ ...history.state, ...change }, "");
  }

  function toggleSort(heading) {
    const [first, second] = "number" in heading.dataset ? ["descending", "ascending"] : ["ascending", "descending"];
    const direction = heading.getAttribute("aria-sort") === first ? second : first;
    sortBy(heading, direction);
    remember({ column: headings.indexOf(heading), direction });
  }

  function sortBy(heading, direction) {
    parseRows(total);
    const column = headings.indexOf(heading);
    const isNumber = "number" in heading.dataset;
    const sign = direction === "ascending" ? 1 : -1;
    const keys = rows.map((row) => row.cells[column].textContent);
    const numbers = keys.map((key) => (/^\d/.test(key) ? parseFloat(key) : -1)); // no score sorts below 0
    const compare = isNumber ? (a, b) => numbers[a] - numbers[b] : (a, b) => collator.compare(keys[a], keys[b]);
    order = rows.map((_, index) => index).sort((a, b) => sign * compare(a, b) || a - b);
    for (const other of headings) other.setAttribute("aria-sort", other === heading ? direction : "none");
    redraw();
  }

  for (const heading of headings) {
    const button = document.createElement("button");
    button.type = "button";
    button.textContent = heading.textContent;
    button.addEventListener("click", () => toggleSort(heading));
    (heading.querySelector("span") ?? heading).replaceChildren(button); // the span turns the name of a stage
    heading.setAttribute("aria-sort", "none");
  }
  document.documentElement.classList.add("js");
  search.addEventListener("input", () => {
    redraw();
    remember({ query: search.value });
  });
  window.addEventListener("beforeprint", () => drawMore(total));
  new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && drawMore(chunk), { rootMargin: "800px" }).observe(more);
  const { query = "", column, direction } = history.state ?? {};
  search.value = query;
  if (headings[column]) sortBy(headings[column], direction);
  else if (query) redraw();
  else drawMore(0);

  // Parse rows while the browser is idle, so that the first sort is quick.
  function parseAhead() {
    parseRows(rows.length + chunk);
    if (unparsed.length > 0) requestIdleCallback(parseAhead);
  }
  requestIdleCallback(parseAhead);
});
