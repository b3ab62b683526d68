// Writes the index of the manual for language models, in the format of llms.txt.
import { href } from './addresses.mjs';
import { plainText } from './markdown.mjs';
import { navigation } from './navigation.mjs';

const FIRST_PAGE = 'docs/reference/by-example.md';

/** A model that lacks room can leave out the section with this title. */
const OPTIONAL = 'Optional';
const OPTIONAL_GROUPS = ['Internals', 'More'];

/**
 * Returns the texts of `llms.txt` and of each Markdown document by their addresses. A document keeps its path in the
 * repository, so its relative links lead to the other ones.
 */
export function filesForModels(pages, read) {
  const documents = pages.filter((page) => page.kind === 'document');
  return new Map([['llms.txt', index(documents)], ...documents.map(({ path }) => [path, read(path)])]);
}

function index(documents) {
  const byAddress = new Map(documents.map((page) => [page.address, page]));
  const entry = ({ title, path }) => `- [${title.replace(/[[\]]/g, '\\$&')}](${href('llms.txt', path)})`;
  const entries = (item) => item.items?.flatMap(entries) ?? [entry(byAddress.get(item.address))];
  const home = documents.find((page) => page.path === 'README.md');
  const first = documents.find((page) => page.path === FIRST_PAGE);
  const sections = new Map([['Read first', [`${entry(first)}: read this page before you write a .distric file`]]]);
  const optional = [];
  for (const item of navigation(documents)) {
    if (!item.items) sections.get('Read first').push(...entries(item));
    else if (OPTIONAL_GROUPS.includes(item.title)) optional.push(...entries(item));
    else sections.set(item.title, entries(item));
  }
  if (optional.length > 0) sections.set(OPTIONAL, optional);
  const summary = home.tokens[home.tokens.findIndex((token) => token.type === 'paragraph_open') + 1];
  // The first paragraph of the README can end with the introduction of a list.
  const sentences = plainText(summary).replace(/(?<=\.) [^.]*:$/, '');
  const lists = [...sections].map(([title, lines]) => `## ${title}\n\n${lines.join('\n')}`);
  return `${[`# ${home.title}`, `> ${sentences}`, ...lists].join('\n\n')}\n`;
}
