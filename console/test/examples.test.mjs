// Draws every workflow of the examples, the demo, the templates and the recipes. Their catalogs need databases and
// brokers, so the charts come from the language server, and the page is the view of the editor.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { flaws, labels } from './drawing.mjs';
import { assertAccessible, openConsole, picture, ROOT, startBrowser, startJar } from './harness.mjs';

const FOLDERS = ['examples', 'verticles/cli/src/main/resources', 'docs/recipes'];
const PAGE = `<!doctype html><html lang="en"><title>Graph</title><link rel="stylesheet" href="graph.css">
<style>html body { --page: inherit; --surface: inherit; --text: inherit; --accent: inherit; color-scheme: inherit; }</style>
<body><script>acquireVsCodeApi = () => ({ postMessage() {} })</script><script src="graph.js"></script>`;
const TALL = { viewport: { width: 1100, height: 1700 } };

const folder = mkdtempSync(join(tmpdir(), 'distric-charts-'));
const graphs = [];
let server;
let browser;

/** Copies the rule files, also those in the recipes, and returns the copies that have workflows. */
function copySources() {
  const paths = execFileSync('git', ['ls-files', ...FOLDERS], { cwd: ROOT, encoding: 'utf8' }).split('\n');
  const sources = paths.filter((path) => /\.(distric|yaml|dmn|csv)$|^docs.*\.md$/.test(path));
  return sources.flatMap((path) => {
    const whole = readFileSync(join(ROOT, path), 'utf8');
    const isPage = path.startsWith('docs/recipes/');
    const text = isPage ? [...whole.matchAll(/^```distric.*\n([^]*?)^```/gm)].map((it) => it[1]).join('\n') : whole;
    const copy = join(folder, isPage ? `${path}/catalog/recipe.distric` : path);
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(copy, text);
    return /^workflows?\b/m.test(text) ? pathToFileURL(copy).href : [];
  });
}

function connect({ stdin, stdout }) {
  const answers = new EventEmitter();
  let unread = '';
  let id = 0;
  stdout.setEncoding('latin1').on('data', (bytes) => {
    unread += bytes;
    for (let head; (head = /^Content-Length: (\d+)[^]*?\r\n\r\n/.exec(unread)); ) {
      const end = head[0].length + Number(head[1]);
      if (unread.length < end) return;
      const message = JSON.parse(Buffer.from(unread.slice(head[0].length, end), 'latin1'));
      unread = unread.slice(end);
      if (!message.method) answers.emit(String(message.id), message);
    }
  });
  function tell(method, params, id) {
    const body = JSON.stringify({ jsonrpc: '2.0', id, method, params });
    stdin.write(`Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
  }
  async function ask(method, params) {
    tell(method, params, ++id);
    const [{ result, error }] = await once(answers, String(id), { signal: AbortSignal.timeout(120_000) });
    assert.ifError(error);
    return result;
  }
  return { tell, ask };
}

before(async () => {
  server = startJar(['lsp', '--stdio']);
  server.stderr.pipe(process.stderr);
  const { tell, ask } = connect(server);
  const sources = copySources();
  await ask('initialize', { capabilities: {}, workspaceFolders: [{ uri: pathToFileURL(folder).href, name: 'examples' }] });
  tell('initialized', {});
  for (const uri of sources) {
    const workflows = await ask('distric/workflows', { uri });
    assert.notEqual(workflows.length, 0, uri);
    for (const { range } of workflows) graphs.push(await ask('distric/graph', { textDocument: { uri }, position: range.start }));
  }
  await build({
    absWorkingDir: join(ROOT, 'console'),
    entryPoints: [join(ROOT, 'grammar/vscode/src/webview/graph.tsx')],
    tsconfig: 'tsconfig.json',
    alias: { preact: 'preact' },
    bundle: true,
    outdir: folder,
  });
  writeFileSync(join(folder, 'index.html'), PAGE);
  browser = await startBrowser();
});

after(async () => {
  server?.kill('SIGKILL');
  await browser?.close();
  rmSync(folder, { recursive: true, force: true });
});

const open = (t) => openConsole(t, browser, pathToFileURL(join(folder, 'index.html')).href, undefined, TALL);
const draw = (page, graph) => page.evaluate((data) => dispatchEvent(new MessageEvent('message', { data })), graph);
const graphsOf = (example) => graphs.filter(({ workflow }) => workflow.uri.includes(`/examples/${example}/`));

test('no label of any example is missing, is cut off or covers an edge', async (t) => {
  const page = await open(t);
  const withoutBlanks = (texts) => texts.map((text) => text.replaceAll(/\s/g, '')).sort();
  assert.ok(graphs.length > 40, `only ${graphs.length} workflows`);

  for (const graph of graphs) {
    const name = `${graph.workflow.name} in ${graph.workflow.uri}`;
    assert.equal(graph.problem, undefined, `${name}: ${graph.problem}`);
    await draw(page, graph);

    assert.deepEqual(withoutBlanks(await labels(page)), withoutBlanks(graph.chart.map((node) => node.label)), name);
    assert.deepEqual({ [name]: await flaws(page) }, { [name]: [] });
  }
});

test('the shop and the loans say what their steps do, and are accessible', async (t) => {
  const page = await open(t);
  let text = '';

  for (const graph of [...graphsOf('shop'), ...graphsOf('loans')]) {
    await draw(page, graph);
    await assertAccessible(page);
    await picture(page, `example-${graph.workflow.name}`);
    text += (await page.locator('.graph-canvas').innerText()).replaceAll(/\s+/g, ' ');
  }

  assert.match(text, /approval waits for an approval by finance time-out after 1d: fails/);
  assert.match(text, /charge http.post "payments" undo refund/);
  assert.match(text, /open runs these steps, unless the signal "withdrawn" comes first; "withdrawn" undoes them/);
  assert.match(text, /time-out after \w+ expired ends the workflow outcome: "expired"/);
  assert.match(text, /life repeats until life.balance <= 0/);
});

test('each kind of flaw is found', async (t) => {
  const page = await open(t);
  await draw(page, graphsOf('loans')[0]);

  await page.addStyleTag({ content: '.graph-sign { font-size: 30px; translate: 0 24px; }' });

  const found = (await flaws(page)).join();
  for (const flaw of [/is cut off/, /covers an edge/, /covers a figure/]) assert.match(found, flaw);
});
