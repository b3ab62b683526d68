// Derives the navigation from the folders of docs/, and from the order of the links in their README.md files.
import { posix } from 'node:path';
import { CONTENTS } from './addresses.mjs';

/** Returns a group for each folder, and a last one for the documents outside of docs/ that the contents link to. */
export function navigation(pages) {
  const documents = pages.filter((page) => page.kind === 'document' && page.path !== CONTENTS);
  const manual = documents.filter((page) => page.path.startsWith('docs/'));
  const contents = pages.find((page) => page.path === CONTENTS);
  const listed = linkedPaths(contents);
  const order = [...listed, ...manual.filter(isReadme).flatMap(linkedPaths), ...manual.map((page) => page.path)];
  const sorted = documents.toSorted((a, b) => order.indexOf(a.path) - order.indexOf(b.path));
  const inside = sorted.filter((page) => manual.includes(page));
  const outside = sorted.filter((page) => !manual.includes(page) && listed.includes(page.path));

  // The contents can name single pages far from the rest of their folder. So the page in the middle places a folder.
  const place = (folder) => {
    const own = inside.filter((page) => page.path.startsWith(`${folder}/`) && listed.includes(page.path));
    return own.length > 0 ? order.indexOf(own[Math.floor(own.length / 2)].path) : order.length;
  };
  const itemsOf = (folder) => {
    const below = inside.filter((page) => page.path.startsWith(`${folder}/`));
    const own = below.filter((page) => posix.dirname(page.path) === folder);
    const folders = below.filter((page) => !own.includes(page)).map((page) => nextFolder(folder, page.path));
    return [
      ...own.toSorted((a, b) => isReadme(b) - isReadme(a)).map(link),
      ...[...new Set(folders)].sort((a, b) => place(a) - place(b)).map((it) => group(folderTitle(it), itemsOf(it))),
    ];
  };
  return [link(contents), ...itemsOf('docs'), ...(outside.length > 0 ? [group('More', outside.map(link))] : [])];
}

/** Links in tables and lists come first, because an introduction mentions pages in any order. */
const linkedPaths = (page) => page.targets.toSorted((a, b) => b.listed - a.listed).map((target) => target.path);

const isReadme = (page) => posix.basename(page.path) === 'README.md';

const nextFolder = (folder, path) => path.slice(0, path.indexOf('/', folder.length + 1));

const folderTitle = (folder) =>
  posix
    .basename(folder)
    .replaceAll('-', ' ')
    .replace(/^./, (letter) => letter.toUpperCase());

const link = ({ title, address }) => ({ title, address });

const group = (title, items) => ({ title, items, addresses: items.flatMap((item) => item.addresses ?? item.address) });
