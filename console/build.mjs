// Builds the console into the resources of the jar. With --check, compares instead of writing.
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';
import { CONSOLE_NOTICES, notices } from './notices.mjs';

const OUTPUT = join(import.meta.dirname, '../verticles/server/src/main/resources/io/distric/verticle/console');
const FIRST_LOAD_BYTES_MAX = 80_000;
const TOTAL_BYTES_MAX = 300_000;
const FIRST_PAGE = 'src/overview/page.tsx';

async function bundle() {
  const { outputFiles, metafile } = await build({
    absWorkingDir: import.meta.dirname,
    entryPoints: { console: 'src/main.tsx' },
    chunkNames: '[name]-[hash]',
    outdir: 'out',
    bundle: true,
    splitting: true,
    minify: true,
    format: 'esm',
    target: 'es2023',
    metafile: true,
    write: false,
  });
  // console.css has the styles of all pages, so the style sheets of single pages are left out.
  const files = new Map(
    outputFiles
      .map((file) => [basename(file.path), Buffer.from(file.contents)])
      .filter(([name]) => name.endsWith('.js') || name === 'console.css'),
  );
  for (const name of ['index.html', 'icon.svg']) {
    files.set(name, await readFile(join(import.meta.dirname, 'src', name)));
  }
  const licences = notices('The web console', import.meta.dirname, Object.keys(metafile.inputs));
  return { files, licences, firstLoad: firstLoad(metafile.outputs) };
}

/** Returns the names of the files that a browser needs to show the first page. */
function firstLoad(outputs) {
  const firstPage = Object.keys(outputs).find((path) => outputs[path].entryPoint === FIRST_PAGE);
  const paths = new Set(['out/console.js', firstPage]);
  for (const path of paths) {
    outputs[path].imports.filter((it) => it.kind === 'import-statement').forEach((it) => paths.add(it.path));
  }
  return ['index.html', 'icon.svg', 'console.css', ...[...paths].map((path) => basename(path))];
}

function checkSize(what, contents, bytesMax) {
  const bytes = contents.reduce((sum, content) => sum + gzipSync(content).length, 0);
  console.log(`${what}: ${bytes} bytes with gzip, of at most ${bytesMax}`);
  if (bytes > bytesMax) {
    console.error(`${what} is too large: load more code on demand, or remove some`);
    process.exitCode = 1;
  }
}

async function compare({ files, licences }) {
  const stale = (await readdir(OUTPUT)).filter((name) => !files.has(name));
  for (const [name, content] of files) {
    const stored = await readFile(join(OUTPUT, name)).catch(() => null);
    if (!stored?.equals(content)) stale.push(name);
  }
  if ((await readFile(CONSOLE_NOTICES, 'utf8')) !== licences) stale.push(basename(CONSOLE_NOTICES));
  if (stale.length > 0) {
    console.error(`the built console differs from its sources (${stale.join(', ')}): run 'npm run build' in console/`);
    process.exitCode = 1;
  }
}

async function write({ files, licences }) {
  await rm(OUTPUT, { recursive: true, force: true });
  await mkdir(OUTPUT, { recursive: true });
  for (const [name, content] of files) await writeFile(join(OUTPUT, name), content);
  await writeFile(CONSOLE_NOTICES, licences);
}

const built = await bundle();
checkSize(
  'the first load',
  built.firstLoad.map((name) => built.files.get(name)),
  FIRST_LOAD_BYTES_MAX,
);
checkSize('the whole console', [...built.files.values()], TOTAL_BYTES_MAX);
await (process.argv.includes('--check') ? compare(built) : write(built));
