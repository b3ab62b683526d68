// Finds the pages of the site, and checks and rewrites their links.
import { posix } from 'node:path';
import { unescape } from 'node:querystring';
import { documentAddress, href } from './addresses.mjs';
import { parse } from './markdown.mjs';

const EXTERNAL = /^([a-z][a-z0-9+.-]*:|\/\/)/i;
const PICTURE = /\.(svg|png|jpe?g|gif|webp)$/;

/**
 * Reads README.md, the Markdown in docs/, and all files and folders that their links lead to. Returns the pages, the
 * paths of the files to copy, and a line for each broken link.
 *
 * @param repository has the sorted `paths` of all files, and `read(path)`
 */
export function readPages(repository) {
  const reader = new PageReader(repository);
  const isFirst = (path) => path === 'README.md' || /^docs\/.*\.md$/.test(path);
  repository.paths.filter(isFirst).forEach((path) => reader.find(path));
  // The loop also reaches the pages that are added while it runs.
  for (const page of reader.pages.values()) reader.followLinks(page);
  return { pages: [...reader.pages.values()], files: [...reader.files], problems: reader.problems };
}

class PageReader {
  pages = new Map();
  files = new Set();
  problems = [];
  #links = new Map();
  #repository;

  constructor(repository) {
    this.#repository = repository;
  }

  /** Adds a file or folder to the site. Returns an object with its address, or undefined if it does not exist. */
  find(path) {
    if (this.pages.has(path)) return this.pages.get(path);
    const { paths, read } = this.#repository;
    if (!paths.includes(path)) return this.#folder(path);
    if (path.endsWith('.md'))
      return this.#document({ kind: 'document', path, address: documentAddress(path) }, read(path));
    this.files.add(path);
    const text = read(path);
    if (PICTURE.test(path) || text.includes('\0')) return { address: path };
    return this.#add({ kind: 'source', path, address: `${path}.html`, title: path, text });
  }

  followLinks(page) {
    for (const { token, attribute, line, listed } of this.#links.get(page) ?? []) {
      const link = token.attrGet(attribute);
      const report = (problem) => this.problems.push(`${page.path}:${line}: '${link}' ${problem}`);
      if (EXTERNAL.test(link)) {
        if (attribute === 'src') report('is a picture from the network; add the file to the repository');
        continue;
      }
      // Unlike decodeURIComponent, this does not throw if a % begins no valid escape.
      const [path, anchor] = link.split('#').map((part) => unescape(part));
      const folder = page.kind === 'folder' ? page.path : posix.dirname(page.path);
      const target = path ? this.find(posix.join(folder, path).replace(/\/$/, '')) : page;
      if (!target) {
        report('leads to no file of the repository');
      } else if (anchor && !target.headings?.some((heading) => heading.id === anchor)) {
        report(`leads to no heading of ${target.path ?? target.address}`);
      } else {
        token.attrSet(attribute, href(page.address, target.address) + (anchor ? `#${anchor}` : ''));
        page.targets.push({ path: target.path, listed });
      }
    }
  }

  /** A folder is shown by its README.md, or else by a list of its files. */
  #folder(path) {
    const { paths } = this.#repository;
    const readme = posix.join(path, 'README.md');
    if (paths.includes(readme)) return this.find(readme);
    const names = paths.filter((it) => it.startsWith(`${path}/`)).map((it) => it.slice(path.length + 1));
    if (names.length === 0) return undefined;
    const list = names.map((name) => `- [\`${name}\`](${encodeURI(name)})`).join('\n');
    return this.#document({ kind: 'folder', path, address: `${path}/index.html` }, `# \`${path}/\`\n${list}`);
  }

  #document(place, text) {
    const { tokens, headings, links } = parse(text);
    const hasPictures = tokens.some((token) => token.type === 'fence' && token.info === 'mermaid');
    const page = this.#add({
      ...place,
      title: headings[0]?.title ?? place.path,
      tokens,
      headings,
      hasPictures,
      targets: [],
    });
    this.#links.set(page, links);
    return page;
  }

  #add(page) {
    this.pages.set(page.path, page);
    return page;
  }
}
