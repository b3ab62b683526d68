// Decides which sections fit a query. The build and the browser must split words in the same way.
import { stemmer } from 'stemmer';

const RESULTS_MAX = 20;
const RESULTS_PER_PAGE_MAX = 2;
const FURTHER_SECTION_WEIGHT = 0.7;
const SAME_QUESTION_WEIGHT = 1.1;
const PHRASE_WEIGHT = 1.5;
const TERM_WEIGHT = 2;
/** The pages whose tables explain terms, also those of other products. */
const GLOSSARY = /^docs\/(start\/from-|reference\/terms\.)/;
const TEXT_FIELDS = ['file', 'title', 'heading', 'text'];
const FIELD_WEIGHTS = { names: 10, title: 2, heading: 1.5, file: 0.5 };
const QUESTION_WORDS = new Set(['how', 'what', 'when', 'where', 'which', 'who', 'why']);
const FILLERS = new Set(
  `a an and are at be by can did do does during for from get happen happens has have i if in is it its me much my of on or our
  should that the this to was we were with you`.split(/\s+/),
);
/** The forms of verbs that the stemmer does not know. */
const IRREGULAR = new Map(
  `began:begin begun:begin broke:break broken:break built:build chose:choose chosen:choose found:find held:hold hidden:hide
  kept:keep lost:lose paid:pay ran:run sent:send stolen:steal undone:undo written:write wrote:write`
    .split(/\s+/)
    .map((pair) => pair.split(':')),
);

export const WORD = /[\p{L}\p{N}]+/gu;
/** A word, or a name such as `DC-7005` or `http.insecure`. */
const NAME = /[\p{L}\p{N}]+(?:[-._][\p{L}\p{N}]+)*/gu;

export const stem = (word) => stemmer(IRREGULAR.get(word.toLowerCase()) ?? word.toLowerCase());

/** Returns each name in its parts and whole, so that the whole name ranks highest. The field `names` has no parts. */
function tokenize(text, field) {
  return (text.match(NAME) ?? []).flatMap((name) => {
    const parts = name.match(WORD);
    const whole = parts.length > 1 ? [parts.join('')] : [];
    return field === 'names' ? whole : [...parts, ...whole];
  });
}

export const INDEX_OPTIONS = {
  fields: [...TEXT_FIELDS, 'names'],
  storeFields: ['address', 'anchor', 'title', 'heading', 'text'],
  tokenize,
  processTerm: stem,
};

/** Guides come before the reference, and both before the pages for contributors. */
function weight({ address }) {
  if (!address.startsWith('docs/') || /^docs\/(internals\/|index\.html)/.test(address)) return 0.4;
  return /^docs\/(reference|lists)\//.test(address) ? 0.8 : 1;
}

/** Returns the best sections for words or a whole question. Tolerates typing errors if nothing else is found. */
export function find(index, query) {
  const words = tokenize(query.toLowerCase());
  const meaningful = words.filter((word) => !FILLERS.has(word) && !QUESTION_WORDS.has(word));
  const wanted = [...new Set(meaningful.length > 0 ? meaningful : words)];
  const names = tokenize(query.toLowerCase(), 'names');
  const exact = search(index, wanted, names);
  const found = exact.length > 0 ? exact : search(index, wanted, names, { fuzzy: 0.2, processTerm: possibleStems });
  const questionWords = words.filter((word) => QUESTION_WORDS.has(word));
  const weighted = preferTerm(preferPhrase(found, query), meaningful);
  return spreadOverPages(preferSameQuestion(weighted, questionWords)).slice(0, RESULTS_MAX);
}

/** A misspelt or incomplete ending is not recognized as one, so the beginning of the word is tried too. */
const possibleStems = (word) => [stem(word), word.slice(0, Math.max(4, word.length - 3))];

/**
 * Returns the sections that have any of the words. Each word adds to the score by its rarity. Its repetitions count less
 * and less, so that one word in the title, the heading and the text does not outweigh the other words of the query.
 */
function search(index, words, names, options = {}) {
  const sections = new Map();
  for (const word of words) {
    const prefix = word === words.at(-1) && word.length > 2;
    const fields = names.includes(word) ? INDEX_OPTIONS.fields : TEXT_FIELDS;
    const results = index.search(word, { fields, boost: FIELD_WEIGHTS, prefix, ...options });
    const rarity = Math.log(1 + index.documentCount / results.length);
    for (const result of results) {
      const { score, terms } = sections.get(result.id) ?? { score: 0, terms: [] };
      const added = Math.sqrt(rarity * result.score) * weight(result);
      sections.set(result.id, { ...result, score: score + added, terms: [...terms, ...result.terms] });
    }
  }
  return [...sections.values()];
}

/** A word such as "who" says little in a text. In a title or heading, it shows that the section answers such a question. */
function preferSameQuestion(results, questionWords) {
  const asks = ({ title, heading }) =>
    tokenize(`${title} ${heading}`.toLowerCase()).some((word) => questionWords.includes(word));
  return results.map((result) => (asks(result) ? { ...result, score: result.score * SAME_QUESTION_WEIGHT } : result));
}

/** Terms such as "user task" consist of frequent words. A section that has them in a row is about the term. */
function preferPhrase(results, query) {
  const words = query.match(WORD) ?? [];
  if (words.length < 2) return results;
  const phrase = new RegExp(`\\b${words.join('[\\s-]')}`, 'iu');
  const hasPhrase = ({ title, heading, text }) => [title, heading, text].some((it) => phrase.test(it));
  return results.map((result) => (hasPhrase(result) ? { ...result, score: result.score * PHRASE_WEIGHT } : result));
}

/** A long glossary scores low, although one of its rows begins with all words of the query and links to the answer. */
function preferTerm(results, words) {
  if (words.length < 2) return results;
  const isTerm = (cell) => words.every((word) => tokenize(cell).map(stem).includes(stem(word)));
  const explains = ({ address, text }) => GLOSSARY.test(address) && (text.match(/^.*?(?= · )/gm) ?? []).some(isTerm);
  return results.map((result) => (explains(result) ? { ...result, score: result.score * TERM_WEIGHT } : result));
}

/** Sorts by the score. The second section of a page counts less, so that the first results offer several pages. */
function spreadOverPages(results) {
  const byScore = (a, b) => b.score - a.score;
  const counts = new Map();
  return results
    .toSorted(byScore)
    .flatMap((result) => {
      const earlier = counts.get(result.address) ?? 0;
      counts.set(result.address, earlier + 1);
      const score = result.score * FURTHER_SECTION_WEIGHT ** earlier;
      return earlier < RESULTS_PER_PAGE_MAX ? [{ ...result, score }] : [];
    })
    .sort(byScore);
}
