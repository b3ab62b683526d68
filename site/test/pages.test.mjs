// Tests links, navigation and HTML with small repositories.
import assert from 'node:assert/strict';
import { posix } from 'node:path';
import { test } from 'node:test';
import { navigation } from '../src/navigation.mjs';
import { readPages } from '../src/pages.mjs';
import { createRenderer } from '../src/render.mjs';

/** Reads a repository with these files, whose paths are relative to its folder docs/. */
function read(files) {
  const texts = new Map(Object.entries(files).map(([path, text]) => [posix.join('docs', path), text]));
  return readPages({ paths: [...texts.keys()].sort(), read: (path) => texts.get(path) });
}

async function html(files) {
  const { pages, problems } = read(files);
  assert.deepEqual(problems, []);
  const render = await createRenderer(pages);
  return Object.fromEntries(pages.map((page) => [page.address, render(page)]));
}

test('reports each broken link with its place', () => {
  const { problems } = read({
    'a.md': '# A\n\n[x](gone.md)\n\n[x](b.md#gone) [x](#gone)\n\n[x](../../out.md)\n\n![x](https://example.com/x.png)',
    'b.md': '# B\n\n[x](../NOTES.md) [x](https://example.com)',
    '../NOTES.md': '# Notes\n\n| a |\n|---|\n| [x](notes.md) |',
  });
  assert.deepEqual(
    problems.map((problem) => problem.replaceAll('docs/', '')),
    [
      "a.md:3: 'gone.md' leads to no file of the repository",
      "a.md:5: 'b.md#gone' leads to no heading of b.md",
      "a.md:5: '#gone' leads to no heading of a.md",
      "a.md:7: '../../out.md' leads to no file of the repository",
      "a.md:9: 'https://example.com/x.png' is a picture from the network; add the file to the repository",
      "NOTES.md:5: 'notes.md' leads to no file of the repository",
    ],
  );
});

test('reports a link whose % begins no valid escape', () => {
  const { problems } = read({ 'a.md': '# A\n\n[x](100%.md) [x](#5%) [x](50%ab.md) [x](#%e9)' });
  assert.deepEqual(
    problems.map((problem) => problem.replaceAll('docs/', '')),
    [
      "a.md:3: '100%25.md' leads to no file of the repository",
      "a.md:3: '#5%25' leads to no heading of a.md",
      "a.md:3: '50%ab.md' leads to no file of the repository",
      "a.md:3: '#%e9' leads to no heading of a.md",
    ],
  );
});

test('gives headings the anchors of a git host', () => {
  const text = '# A\n## `http.get`, and more\n## Limits\n## Limits\n[x](#httpget-and-more) [x](#limits-1)';
  assert.deepEqual(read({ 'a.md': text }).problems, []);
});

test('adds the documents, sources and folders that links lead to', async () => {
  const pages = await html({
    'a.md': '# A\n[x](../shop/) [x](../shop/rules)',
    '../shop/README.md': '# Shop',
    '../shop/rules/a b.distric': 'rule a { stop }',
    '../shop/other.txt': 'No link leads here.',
  });
  const addresses = ['docs/a.html', 'shop/index.html', 'shop/rules/index.html', 'shop/rules/a b.distric.html'];
  assert.deepEqual(Object.keys(pages), addresses);
  assert.match(pages['docs/a.html'], /href="\.\.\/shop\/index\.html"/);
  assert.match(pages['shop/rules/index.html'], /href="a%20b\.distric\.html"/);
});

test('highlights the rule language, and keeps other text as it is', async () => {
  const pages = await html({
    'a.md': '# A\n<script>x</script>\n\n<!-- hidden -->\n```distric a.distric\nrule a {}\n```',
  });
  assert.match(pages['docs/a.html'], /<figcaption>a\.distric<\/figcaption>.*token-keyword\)">rule</);
  assert.match(pages['docs/a.html'], /&lt;script&gt;/);
  assert.doesNotMatch(pages['docs/a.html'], /hidden/);
});

test('orders folders and pages as the contents do, and omits none', () => {
  const { pages } = read({
    'README.md': '# Manual\nSee [x](use/a.md).\n- [x](zero/z.md)\n- [x](use/b.md) [x](use/a.md) [x](../NEWS.md)',
    'use/a.md': '# A',
    'use/b.md': '# B',
    'use/0.md': '# Unlisted',
    'use/deep/README.md': '# Deep\n[x](y.md) [x](x.md)',
    'use/deep/x.md': '# X',
    'use/deep/y.md': '# Y',
    'zero/z.md': '# Z',
    '../NEWS.md': '# News',
  });
  const outline = (items) => items.map((it) => (it.items ? `${it.title}(${outline(it.items)})` : it.title)).join(' ');
  assert.equal(outline(navigation(pages)), 'Manual Zero(Z) Use(B A Unlisted Deep(Deep Y X)) More(News)');
});
