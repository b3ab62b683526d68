// Builds the site from the Markdown of the repository. Eleventy puts the pages into their layout, and writes them.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import Eleventy from '@11ty/eleventy';
import { build } from 'esbuild';
import { href } from './src/addresses.mjs';
import { filesForModels } from './src/llms.mjs';
import { navigation } from './src/navigation.mjs';
import { readPages } from './src/pages.mjs';
import { createRenderer } from './src/render.mjs';
import { searchIndex } from './src/search-index.mjs';

const ROOT = join(import.meta.dirname, '..');
const OUTPUT = join(ROOT, 'target/site');

/** Leaves out the files that git ignores, so that no link can put local data or keys on the site. */
function repository() {
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const paths = execFileSync('git', list, { cwd: ROOT, encoding: 'utf8', maxBuffer: Infinity }).split('\0');
  return {
    paths: paths.filter((path) => path && existsSync(join(ROOT, path))).sort(),
    read: (path) => readFileSync(join(ROOT, path), 'utf8'),
  };
}

async function writePages(pages) {
  const render = await createRenderer(pages);
  const config = (eleventy) => {
    eleventy.addGlobalData('site', () => ({
      navigation: navigation(pages),
      pages: pages.map((page) => ({ ...page, tokens: undefined, html: render(page) })),
    }));
    eleventy.addFilter('from', (target, page) => href(page.address, target));
  };
  await new Eleventy('layout', OUTPUT, { config, configPath: false, quietMode: true }).write();
}

/** Browsers neither load modules nor fetch data from file://. So the scripts are plain, and one contains the index. */
async function writeAssets(pages) {
  await build({
    entryPoints: ['browser/page.js', 'browser/search.js', 'browser/site.css'],
    outdir: join(OUTPUT, 'assets'),
    define: { SEARCH_INDEX: JSON.stringify(searchIndex(pages)) },
    bundle: true,
    minify: true,
    format: 'iife',
  });
  await cp('node_modules/mermaid/dist/mermaid.min.js', join(OUTPUT, 'assets/mermaid.js'));
  await cp(join(ROOT, 'console/src/icon.svg'), join(OUTPUT, 'assets/icon.svg'));
}

async function writeTexts(texts) {
  for (const [address, text] of texts) {
    await mkdir(dirname(join(OUTPUT, address)), { recursive: true });
    await writeFile(join(OUTPUT, address), text);
  }
}

process.chdir(import.meta.dirname);
const sources = repository();
const { pages, files, problems } = readPages(sources);
if (problems.length > 0) {
  console.error([...problems, 'The site was not built. Correct these places, and run scripts/site again.'].join('\n'));
  process.exit(1);
}
await rm(OUTPUT, { recursive: true, force: true });
await writePages(pages);
await writeAssets(pages);
await writeTexts(filesForModels(pages, sources.read));
for (const path of files) await cp(join(ROOT, path), join(OUTPUT, path), { dereference: true });
console.log(`The site has ${pages.length} pages. Open ${join(OUTPUT, 'index.html')}`);
