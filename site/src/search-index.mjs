// Builds the index of the search, with one entry for each section of a document.
import { posix } from 'node:path';
import MiniSearch from 'minisearch';
import { INDEX_OPTIONS } from '../browser/ranking.js';
import { plainText } from './markdown.mjs';

/** Returns the index as JSON. */
export function searchIndex(pages) {
  const index = new MiniSearch(INDEX_OPTIONS);
  const documents = pages.filter((page) => page.kind === 'document');
  index.addAll(documents.flatMap(sections).map((section, id) => ({ ...section, id })));
  return JSON.stringify(index);
}

/**
 * The text of a section has a line for each paragraph, row of a table and block of code. Its names are the first cells of
 * these rows: a table explains a setting or an error code, which other sections only mention.
 */
function sections({ tokens, title, address }) {
  const page = { address, title, file: posix.basename(address, '.html'), names: '' };
  const found = [{ ...page, heading: '', anchor: '', text: '' }];
  tokens.forEach((token, index) => {
    const before = tokens[index - 1];
    if (before?.type === 'heading_open') {
      if (before.tag === 'h1') return;
      found.push({ ...page, heading: plainText(token), anchor: before.attrGet('id'), text: '' });
    } else if (token.type === 'inline') {
      if (tokens[index - 2]?.type === 'tr_open') found.at(-1).names += `${plainText(token)}\n`;
      const rowContinues = /^t[dh]_open$/.test(tokens[index + 2]?.type);
      found.at(-1).text += plainText(token) + (rowContinues ? ' · ' : '\n');
    } else if (token.type === 'fence' && token.info !== 'mermaid') {
      found.at(-1).text += `${token.content.replace(/\s+/g, ' ')}\n`;
    }
  });
  return found;
}
