// Tests the order of search results with small manuals.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import MiniSearch from 'minisearch';
import { find, INDEX_OPTIONS } from '../browser/ranking.js';
import { readPages } from '../src/pages.mjs';
import { searchIndex } from '../src/search-index.mjs';

/** Searches pages with these names and texts, and returns each result as `name` or `name#anchor`. */
function search(query, texts) {
  const files = new Map(Object.entries(texts).map(([name, text]) => [`docs/${name}.md`, text]));
  const { pages } = readPages({ paths: [...files.keys()].sort(), read: (path) => files.get(path) });
  const index = MiniSearch.loadJSON(searchIndex(pages), INDEX_OPTIONS);
  const place = ({ address, anchor }) => address.replace(/^docs\/|\.html$/g, '') + (anchor && `#${anchor}`);
  return find(index, query).map(place);
}

test('prefers a title to a heading', () => {
  const texts = { b: '# Ships\n## Fuel\nText.', c: '# Fuel\n## Ships\nText.', d: '# Cars\n## Fuel\nText.' };
  assert.equal(search('ships', texts)[0], 'b');
});

test('prefers a section with all words to one that repeats a single word', () => {
  const texts = {
    fuel: '# Fuel\n## Fuel\nFuel, fuel and more fuel.',
    b: '# Trips\nA ship needs fuel in each port.',
    c: '# Seas\nA ship leaves its port.',
  };
  assert.equal(search('fuel ship port', texts)[0], 'b');
});

test('prefers a section that has the words in a row', () => {
  const texts = { b: '# B\nA ship needs fuel.', c: '# C\nEach port sells ship fuel.' };
  assert.deepEqual(search('ship fuel', texts), ['c', 'b']);
  assert.deepEqual(search('fuel ship', texts), ['b', 'c']);
});

test('lets a question word order the results, but not add any', () => {
  const texts = { b: '# When a ship leaves', c: '# Why a ship leaves', d: '# When and why it rains' };
  assert.deepEqual(search('When does a ship leave?', texts), ['b', 'c']);
  assert.deepEqual(search('Why does a ship leave?', texts), ['c', 'b']);
});

test('searches for fillers and question words only if there are no other words', () => {
  const texts = { b: '# What happens during a storm', c: '# Fires', d: '# The keyword when' };
  assert.deepEqual(search('what happens during a fire', texts), ['c']);
  assert.deepEqual(search('when', texts), ['d']);
  assert.deepEqual(search('', texts), []);
});

test('finds the irregular forms of a verb', () => {
  const texts = { b: '# Keep a log', c: '# Logs\nThey are kept.', d: '# Other' };
  assert.deepEqual(search('kept', texts), ['b', 'c']);
  assert.deepEqual(search('keeping', texts), ['b', 'c']);
});

test('prefers the row that explains a name to a guide that mentions it', () => {
  const texts = {
    b: '# Trips\nSet `ship.speedMax`.',
    'reference/c': '# Settings\n| name | is |\n|---|---|\n| `ship.speedMax` | a limit |\n| `ship.name` | a text |',
  };
  assert.deepEqual(search('ship.speedMax', texts), ['reference/c', 'b']);
  assert.equal(search('ship', { ...texts, d: '# Ships' })[0], 'd');
});

test('shows another page before a second section, and no third section', () => {
  const texts = { b: '# B\n## X\nFuel.\n## Y\nFuel.\n## Z\nFuel.', c: '# C\nSome fuel.' };
  assert.deepEqual(search('fuel', texts), ['b#x', 'c', 'b#y']);
});

test('completes the last word, and tolerates a typing error', () => {
  const texts = { b: '# Navigation', c: '# Other' };
  assert.deepEqual(search('navi', texts), ['b']);
  assert.deepEqual(search('Navigaton', texts), ['b']);
});
