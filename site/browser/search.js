// Shows the results of the search. The page loads this script, which contains the index, at the first use of the field.
import MiniSearch from 'minisearch';
import { find, INDEX_OPTIONS, stem, WORD } from './ranking.js';

const EXCERPT_CHARACTERS = 220;
const CHARACTERS_BEFORE_MATCH = 60;

const index = MiniSearch.loadJSON(SEARCH_INDEX, INDEX_OPTIONS);
const root = new URL('..', document.currentScript.src);
const form = document.querySelector('form');
const field = form.querySelector('input');
const results = document.querySelector('#results');

function element(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

/** Returns a part of the line that has most of the terms, with these terms marked. */
function excerpt({ text, terms }) {
  const matches = (line) => [...line.matchAll(WORD)].filter(([word]) => terms.includes(stem(word)));
  const count = (line) => new Set(matches(line).map(([word]) => stem(word))).size;
  const lines = text.split('\n').map((line) => ({ line, count: count(line) }));
  const { line } = lines.reduce((best, next) => (next.count > best.count ? next : best));
  const start = line.lastIndexOf(' ', (matches(line)[0]?.index ?? 0) - CHARACTERS_BEFORE_MATCH) + 1;
  const end = start + EXCERPT_CHARACTERS;
  const part = `${start > 0 ? '… ' : ''}${line.slice(start, end)}${end < line.length ? '…' : ''}`;
  const pieces = part.split(new RegExp(`(${WORD.source})`, 'u'));
  return pieces.map((piece) => (terms.includes(stem(piece)) ? element('mark', {}, piece) : piece));
}

function resultLink(result) {
  const { address, anchor, title, heading } = result;
  return element(
    'a',
    { href: new URL(anchor ? `${address}#${anchor}` : address, root) },
    element('small', {}, address.replace(/^docs\/|\.html$/g, '')),
    element('strong', {}, heading ? `${title} › ${heading}` : title),
    element('span', {}, ...excerpt(result)),
  );
}

function show() {
  const query = field.value.trim();
  const found = find(index, query);
  const status = found.length > 0 ? `Best results: ${found.length}` : `Nothing was found for "${query}".`;
  results.replaceChildren(element('p', { role: 'status' }, status), ...found.map(resultLink));
  results.hidden = !query;
  results.scrollTop = 0;
}

function moveFocus(event) {
  const stops = [field, ...results.querySelectorAll('a')];
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step) {
    event.preventDefault();
    stops[stops.indexOf(document.activeElement) + step]?.focus();
  } else if (event.key === 'Escape') {
    field.focus();
    results.hidden = true;
  }
}

field.addEventListener('input', show);
field.addEventListener('focus', show);
form.addEventListener('keydown', moveFocus);
form.addEventListener('submit', () => results.querySelector('a')?.click());
document.addEventListener('click', (event) => (results.hidden ||= event.target !== field));
show();
