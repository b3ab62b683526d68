// Tests that the editor takes the files of models and DMN decisions, and that saving an item loses none of its parts.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { assertAccessible, button, link, openConsole, see, startBrowser, startNode, until, visit } from './harness.mjs';

const CATALOG = `
  schema Payment match card is present { card: string, amount: decimal, at: timestamp }
  window daily { on Payment  key card  over 1d  time at  late 5m  sum spent: amount }
  table issuers key bin by prefix live
  table fees key low, high by range rows [{ low: 0, high: 99, fee: 1 }]
  rule limit { on Payment  when daily.spent > 1000  reply { decision: "deny" }  uncount daily }
  decision greeting {
    when { amount: decimal }
    then { text: string }
    hit first
    row < (account.limit) => (upper(name))
    row any => "none"
  }`;

let node;
let browser;

before(async () => {
  browser = await startBrowser();
  node = await startNode();
  await node.apply(CATALOG);
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const open = (t, path) => openConsole(t, browser, `${node.url}#/${path}`, node.key);
const item = (path) => node.call('GET', `catalog/items/${path}`);

/** Returns the first block of a page of the manual that has a file name. */
async function example(page, name) {
  const text = await readFile(join(import.meta.dirname, '../../docs', page), 'utf8');
  return text.split(` ${name}\n`)[1].split('```')[0];
}

async function choose(page, name, text) {
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Choose a file').click();
  await (await chooser).setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
}

/** Saves, and waits until the page shows the stored item. */
async function save(page, version) {
  await button(page, 'Save').click();
  await see(page, `version ${version},`);
}

/** Adds a constant before the open item, and checks that saving leaves the item as it is. */
async function assertSurvivesSaving(page, path) {
  const before = await item(path);
  const constant = path.replace('/', '_').toUpperCase();
  await visit(page, `rules/${path}`);
  await page.locator('.cm-content', { hasText: path.replace('/', ' ') }).press('Control+Home');
  await page.keyboard.insertText(`const ${constant} = 1\n`);
  await see(page, `Save will create constant ${constant}.`);
  await button(page, 'Save').click();
  await button(page, 'Discard changes').waitFor({ state: 'detached' });
  const { version, content } = await item(path);
  assert.deepEqual([version, content], [before.version, before.content]);
}

test('keeps by, time, late and uncount when it saves, and shows how a table is searched', async (t) => {
  const page = await open(t, 'tables');
  await see(page.getByRole('row', { name: /^issuers/ }), 'prefix');
  await link(page, 'issuers').click();
  await see(page, 'Searched by prefix');

  for (const path of ['window/daily', 'table/issuers', 'table/fees', 'rule/limit']) {
    await assertSurvivesSaving(page, path);
  }
});

test('creates a model from a file, replaces the file, and keeps it when it saves', async (t) => {
  const trees = await example('rules/models.md', 'fraud.txt');
  const page = await open(t, 'rules/new/model');
  await page.locator('.cm-content').fill('model fraud from "x.json" { amount: amount, recent: 1 }');
  await choose(page, 'first.txt', trees);
  await save(page, 1);
  await assertAccessible(page);

  await choose(page, 'second.txt', trees.replace('leaf_value=-3', 'leaf_value=0'));
  await save(page, 2);
  await assertSurvivesSaving(page, 'model/fraud');

  await node.apply('rule scored { when probe is present  reply { p: fraud.probability } }');
  assert.equal((await node.call('POST', 'messages', { probe: 1, amount: 5 })).reply.p, 0.5);
  assert.equal((await item('model/fraud')).content.from, 'second.txt');
});

test('replaces selected text although the editor does not know the selection yet', async (t) => {
  const page = await open(t, 'rules/new/model');
  const editor = page.locator('.cm-content');
  await editor.click();
  await page.evaluate(() => {
    globalThis.addEventListener('selectionchange', (event) => event.stopImmediatePropagation(), true);
  });

  await editor.fill('const LATE = 1');

  await see(page, 'Save will create constant LATE.');
  assert.equal(await editor.innerText(), 'const LATE = 1');
});

test('creates a decision from a DMN file, replaces the file, and keeps it when it saves', async (t) => {
  const dmn = await example('rules/dmn.md', 'loan.dmn');
  const changed = dmn.replace('"review"', () => '"${a} \\\\ é"').replaceAll('\n', '\r\n');
  const page = await open(t, 'rules?kind=decision');
  await link(page, 'New from a DMN file').click();
  await choose(page, 'loan.dmn', dmn);
  await save(page, 1);

  await choose(page, 'loan.dmn', 'x'.repeat(2 << 20));
  await see(page, 'run distric apply');
  await choose(page, 'loan.dmn', changed);
  await save(page, 2);
  await assertSurvivesSaving(page, 'decision/route');

  assert.equal((await item('decision/route')).content.content, changed);
});

test('keeps the expressions of a grid when their cells are edited', async (t) => {
  const page = await open(t, 'rules/decision/greeting');
  await until('the grid is shown', () => page.getByLabel('amount in row 1').isVisible());
  assert.equal(await page.getByLabel('amount in row 1').inputValue(), '< ${account.limit}');
  assert.equal(await page.getByLabel('text in row 1').inputValue(), '${upper(name)}');

  await page.getByLabel('amount in row 1').fill('> ${low} and <= ${account.limit}');
  await page.getByLabel('text in row 1').fill('${lower(name)}');
  await save(page, 2);

  assert.deepEqual((await item('decision/greeting')).content.rows[0], {
    amount: { '>': 'low', '<=': 'account.limit' },
    text: { expr: 'lower(name)' },
  });
});
