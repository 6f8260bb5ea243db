// Searches SECTIONS of search-index.js. A section must have every word; words in headings count most.
"use strict";

const input = document.getElementById("search");
const results = document.getElementById("results");
const main = document.querySelector("main");
const SHOWN = 30;

function score(section, words) {
  const heading = section.heading.toLowerCase();
  const page = section.page.toLowerCase();
  const text = section.text.toLowerCase();
  let sum = heading.includes(words.join(" ")) ? 10 : 0;
  for (const word of words) {
    const points = (heading.includes(word) ? 10 : 0) + (page.includes(word) ? 4 : 0) + Math.min(5, text.split(word).length - 1);
    if (points === 0) return 0;
    sum += points;
  }
  return sum;
}

function element(name, ...children) {
  const made = document.createElement(name);
  made.append(...children);
  return made;
}

// The text around the first match, with the words marked.
function excerpt(text, words) {
  const pattern = new RegExp("(" + words.map(word => word.replace(/[^\w]/g, "\\$&")).join("|") + ")", "i");
  const from = Math.max(0, text.search(pattern) - 60);
  const part = (from > 0 ? "…" : "") + text.slice(from, from + 220) + (from + 220 < text.length ? "…" : "");
  return element("p", ...part.split(pattern).map((piece, i) => (i % 2 ? element("mark", piece) : piece)));
}

function hit(section, words) {
  const link = element("a", section.page === section.heading ? section.page : section.page + " › " + section.heading);
  link.href = section.url;
  link.addEventListener("click", () => search(""));
  return element("li", link, excerpt(section.text, words));
}

function search(query) {
  input.value = query;
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  results.hidden = words.length === 0;
  main.hidden = !results.hidden;
  if (results.hidden) return results.replaceChildren();
  const found = SECTIONS.map(section => ({section, score: score(section, words)}))
    .filter(each => each.score > 0)
    .sort((a, b) => b.score - a.score);
  const status = element("h1", found.length === 0 ? "Nothing found" : found.length === 1 ? "1 result" : found.length + " results");
  status.setAttribute("aria-live", "polite");
  results.replaceChildren(status, element("ol", ...found.slice(0, SHOWN).map(each => hit(each.section, words))));
  if (found.length > SHOWN) results.append(element("p", `These are the first ${SHOWN}. Add a word to narrow them down.`));
  scrollTo(0, 0);
}

input.addEventListener("input", () => search(input.value));
input.addEventListener("keydown", event => {
  if (event.key === "Enter") results.querySelector("a")?.click();
  if (event.key === "Escape") search("");
});
document.addEventListener("keydown", event => {
  if (event.key === "/" && event.target !== input) {
    event.preventDefault();
    input.focus();
  }
});
const asked = new URLSearchParams(location.search).get("q");
if (asked) search(asked);
