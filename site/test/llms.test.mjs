// Tests llms.txt with a small repository, and in the site that scripts/site has built.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { filesForModels } from '../src/llms.mjs';
import { parse } from '../src/markdown.mjs';
import { readPages } from '../src/pages.mjs';

const ROOT = new URL('../../', import.meta.url);
const SITE = new URL('target/site/', ROOT);

const linksOf = (url) =>
  parse(readFileSync(url, 'utf8')).links.map(({ token, attribute }) => new URL(token.attrGet(attribute), url));

test('lists the pages in the order of the navigation, with the internals last', () => {
  const texts = {
    'README.md': '# Shop\n\nIt sells\n*things*. It has two parts:\n\n- one',
    'docs/README.md': '# Manual\n- [x](use/b.md)\n- [x](internals/i.md)\n- [x](reference/by-example.md)',
    'docs/internals/i.md': '# I',
    'docs/reference/by-example.md': '# Examples',
    'docs/use/b.md': '# B',
    'docs/use/deep/a b.md': '# A [1]',
  };
  const read = (path) => texts[path];
  const files = filesForModels(readPages({ paths: Object.keys(texts), read }).pages, read);
  assert.deepEqual(files.get('llms.txt').split(/\n+/), [
    '# Shop',
    '> It sells things.',
    '## Read first',
    '- [Examples](docs/reference/by-example.md): read this page before you write a .distric file',
    '- [Manual](docs/README.md)',
    '## Use',
    '- [B](docs/use/b.md)',
    '- [A \\[1\\]](docs/use/deep/a%20b.md)',
    '## Reference',
    '- [Examples](docs/reference/by-example.md)',
    '## Optional',
    '- [I](docs/internals/i.md)',
    '',
  ]);
});

test('links to the Markdown of each page of the manual', () => {
  const paths = linksOf(new URL('llms.txt', SITE)).map((url) => url.href.slice(SITE.href.length));
  const manual = readdirSync(new URL('docs/', ROOT), { recursive: true }).filter((path) => path.endsWith('.md'));
  const omitted = manual.filter((path) => !paths.includes(`docs/${path}`));
  assert.deepEqual(omitted, []);
  for (const path of paths) {
    assert.equal(readFileSync(new URL(path, SITE), 'utf8'), readFileSync(new URL(path, ROOT), 'utf8'), path);
  }
});

test('serves each file that the Markdown links to', () => {
  const targets = linksOf(new URL('llms.txt', SITE)).flatMap(linksOf);
  const missing = targets.filter((url) => url.protocol === 'file:' && !existsSync(url));
  assert.deepEqual(missing.map(String), []);
});
