// Decides which sections fit a query. The build and the browser must split words in the same way.
import { stemmer } from 'stemmer';

const RESULTS_MAX = 20;
const RESULTS_PER_PAGE_MAX = 2;
const FILLERS = new Set(
  `a an and are at be by can do does for from get how i if in is it its me much my of on or should that the this to we what
  when where which who why with you`.split(/\s+/),
);

export const WORD = /[\p{L}\p{N}]+/gu;
/** A word, or a name such as `DC-7005` or `http.insecure`. */
const NAME = /[\p{L}\p{N}]+(?:[-._][\p{L}\p{N}]+)*/gu;

export const stem = (word) => stemmer(word.toLowerCase());

/** Returns each name whole and in its parts, so that the whole name ranks highest. */
function tokenize(text) {
  return (text.match(NAME) ?? []).flatMap((name) => {
    const parts = name.match(WORD);
    return parts.length > 1 ? [...parts, parts.join('')] : parts;
  });
}

export const INDEX_OPTIONS = {
  fields: ['file', 'title', 'heading', 'text'],
  storeFields: ['address', 'anchor', 'title', 'heading', 'text'],
  tokenize,
  processTerm: stem,
};

/** Guides come before the reference, and both before the pages for contributors. */
function weight(id, term, { address }) {
  if (!address.startsWith('docs/') || /^docs\/(internals\/|index\.html)/.test(address)) return 0.4;
  return address.startsWith('docs/reference/') ? 0.8 : 1;
}

/** Returns the best sections for words or a whole question. Tolerates typing errors if nothing else is found. */
export function find(index, query) {
  const words = tokenize(query);
  const meaningful = words.filter((word) => !FILLERS.has(word.toLowerCase()));
  const text = (meaningful.length > 0 ? meaningful : words).join(' ');
  const options = {
    boost: { heading: 2, title: 1.5, file: 0.5 },
    boostDocument: weight,
    prefix: (term, position, terms) => position === terms.length - 1 && term.length > 2,
  };
  const exact = index.search(text, options);
  const found = exact.length > 0 ? exact : index.search(text, { ...options, fuzzy: 0.2, processTerm: possibleStems });
  const counts = new Map();
  return preferRareWords(found, index.documentCount)
    .filter(({ address }) => counts.set(address, (counts.get(address) ?? 0) + 1).get(address) <= RESULTS_PER_PAGE_MAX)
    .slice(0, RESULTS_MAX);
}

/** A misspelt or incomplete ending is not recognized as one, so the beginning of the word is tried too. */
const possibleStems = (word) => [stem(word), word.toLowerCase().slice(0, Math.max(4, word.length - 3))];

/**
 * Sorts by the score, and by the rarity of the words of the query that a section has. With the score alone, a common
 * word such as "workflow" in a heading would outweigh the word that the reader asks about.
 */
function preferRareWords(results, sectionCount) {
  const counts = new Map();
  for (const term of results.flatMap((result) => result.queryTerms)) counts.set(term, (counts.get(term) ?? 0) + 1);
  const rarity = (terms) => terms.reduce((sum, term) => sum + Math.log(1 + sectionCount / counts.get(term)), 0);
  const rank = ({ score, queryTerms }) => (score / queryTerms.length) * rarity(queryTerms) ** 2;
  return results.toSorted((a, b) => rank(b) - rank(a));
}
