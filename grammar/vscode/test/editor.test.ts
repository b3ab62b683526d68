// Uses the packed extension in VS Code, with the language server of the jar.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { JAR, startEditor, tool, until, write, type Workbench } from './harness.ts';
import { examplesOf, LINES_WITH_PROPOSALS, PLACEHOLDER, typeFile } from './typing.ts';

const ORDER = `schema Order { amount: decimal }

rule large {
  on Order
  when amount > 100
  run review
}

workflow review {
  task check: core.noop
  task "<b>ship": core.noop after check
}
`;
const STORIES = `test "a large order" {
  given Order { amount: 500 }
  expect match large
}

test "a small order" {
  given Order { amount: 5 }
  expect match large
}
`;
const YAML = `rules:
  - id: large
    conditions:
      - {field: amount, operator: greater_then, value: 100}
    actions:
      - {workflow: review}
`;
const NOTIFICATION = '.notification-list-item-message';

assert.ok(existsSync(JAR), `${JAR} is missing: build it with ./distric version`);
const java = tool('find-jdk');
const editor = await startEditor();
after(() => editor.close());
write(editor.home, { 'bin/distric': `#!/bin/sh\nexec "${java}" -XX:TieredStopAtLevel=1 -jar "${JAR}" "$@"\n` });

const testRow = (label: string) => `.test-explorer .monaco-list-row[aria-label^="${label}"]`;

test('a project with the command on the PATH', async (t) => {
  const ui = await editor.open('shop (new)', { 'catalog/order.distric': ORDER, 'tests/stories.distric': STORIES });
  await ui.trust();
  await t.test('the test view runs tests, and shows a failure at its line', () => runTests(ui));
  await t.test('an error is shown, and completion corrects it', () => complete(ui));
  await t.test('a rename reaches the tests', () => rename(ui));
  // Before the graph opens: its frame would get the focus when the outcomes close, and take the next key.
  await t.test('the outcomes of a workflow open beside it, and a row opens as a test', () => showOutcomes(ui));
  await t.test('the graph follows the typing', () => draw(ui));
  await t.test('a moved file counts once, although its tab stays open', async () => {
    await ui.command('File: Save All Files');
    await ui.goTo('stories.distric', 1, 1);
    const old = await ui.see(testRow('tests/stories.distric'));
    renameSync(join(ui.folder, 'tests/stories.distric'), join(ui.folder, 'tests/moved.distric'));
    await ui.see(testRow('tests/moved.distric'));
    await old.waitFor({ state: 'hidden' });
    await ui.see('.tab', 'stories.distric');
  });
  await t.test('the tests of a deleted folder leave the test view', async () => {
    await ui.command('View: Close All Editors');
    write(ui.folder, { 'tests/more/more.distric': 'test "more" { given {} expect no match }' });
    const row = await ui.see(testRow('tests/more/more.distric'));
    rmSync(join(ui.folder, 'tests/more'), { recursive: true });
    await row.waitFor({ state: 'hidden' });
  });
});

async function runTests(ui: Workbench): Promise<void> {
  await ui.click('.activitybar .codicon-test-view-icon');
  await ui.click(`${testRow('tests/stories.distric')} .monaco-tl-twistie`);
  await ui.goTo('stories.distric', 1, 1);
  await ui.see('.testing-run-glyph');
  await ui.command('Test: Run All Tests');
  await ui.see(testRow('a large order (Passed)'));
  await ui.see(testRow('a small order (Failed)'));

  await ui.goTo('stories.distric', 7, 26);
  const failure = await ui.see('.test-error-content-widget', 'large');
  const line = await ui.see('.line-numbers', /^8$/);
  await until('the failure at line 8', async () => {
    const [shown, expected] = [await failure.boundingBox(), await line.boundingBox()];
    return shown && expected && Math.abs(shown.y - expected.y) < expected.height / 2;
  });

  await ui.page.keyboard.type('00');
  await ui.page.locator('.codelens-decoration').getByText('Run test').nth(1).click();
  await ui.see(testRow('a small order (Passed)'));
}

async function complete(ui: Workbench): Promise<void> {
  await ui.goTo('order.distric', 11, 40);
  await ui.page.keyboard.press('Backspace');
  const error = await ui.see('.squiggly-error');

  await ui.page.keyboard.press('Control+Space');
  await ui.click('.suggest-widget .monaco-list-row', /^check/);
  await error.waitFor({ state: 'hidden' });

  await ui.goTo('order.distric', 5, 20);
  await ui.page.keyboard.press('Enter');
  await ui.see('.statusbar-item', 'Ln 6, Col 3');
  await ui.command('File: Revert File');
}

async function rename(ui: Workbench): Promise<void> {
  await ui.goTo('order.distric', 3, 8);
  await ui.rename('costly');

  await ui.see('.view-line', /rule\scostly/);
  const stories = join(ui.folder, 'tests/stories.distric');
  await until('the new name in both tests', () => readFileSync(stories, 'utf8').match(/match costly/g)?.length === 2);
}

async function showOutcomes(ui: Workbench): Promise<void> {
  await ui.click('.codelens-decoration a', 'Show outcomes');
  await ui.see('.view-line', /review\s\|\scompleted/);
  await ui.click('.codelens-decoration a', 'Open as a test');
  await ui.see('.view-line', /expect\sworkflow\sreview\scompleted/);
  await ui.command('View: Revert and Close Editor');
  await ui.command('View: Close Editor');
}

async function draw(ui: Workbench): Promise<void> {
  const step = (hasText: string) => ui.graph().locator('.graph-node', { hasText });
  await ui.click('.codelens-decoration a', 'Show graph');
  await step('<b>ship').click();
  await ui.see('.monaco-editor.focused .active-line-number', '11');

  await ui.page.keyboard.press('End');
  await ui.page.keyboard.type('\ntask notify: ');
  await ui.graph().getByRole('status').getByText('to update the graph').waitFor();
  assert.equal(await step('check').count(), 1, 'the last graph stays');

  await ui.page.keyboard.type('core.noop after check');
  await step('notify').and(ui.graph().locator('[aria-pressed="true"]')).waitFor();
  await until('both edges', async () => (await ui.graph().locator('.graph-canvas > svg path').count()) === 2);
  assert.equal(await step('notify').evaluate((node) => getComputedStyle(node).position), 'absolute');
}

test('the examples of the README can be typed key by key', async (t) => {
  const examples = examplesOf('README.md');
  for (const line of LINES_WITH_PROPOSALS) assert.ok(examples.join('').includes(` ${line}\n`), `no example has '${line}'`);
  const ui = await editor.open('readme', Object.fromEntries(examples.map((_, n) => [`${n}/typed${n}.distric`, PLACEHOLDER])));
  await ui.trust();
  for (const [n, text] of examples.entries()) {
    await t.test(text.split(' {')[0], () => typeFile(ui, String(n), `typed${n}.distric`, text));
  }
});

test('a project with only YAML, which names its own program', async (t) => {
  const settings = (values: object) => ({ '.vscode/settings.json': JSON.stringify(values) });
  const ui = await editor.open('yaml', {
    'large.yaml': YAML,
    own: '#!/bin/sh\necho >>"$0.started"\necho "Java is too old" >&2\nexit 1\n',
    ...settings({ 'distric.path': './own' }),
  });
  const started = join(ui.folder, 'own.started');

  await t.test('nothing runs without trust', async () => {
    await ui.see(NOTIFICATION, 'only in a trusted workspace');
    assert.ok(!existsSync(started));
  });
  await t.test('a program that fails starts once, and its error is shown', async () => {
    await ui.trust();
    await ui.see(NOTIFICATION, /own ended: Java is too old/);
    assert.equal(readFileSync(started, 'utf8'), '\n');
  });
  await t.test('a missing program is named', async () => {
    write(ui.folder, settings({ 'distric.path': 'absent' }));
    await ui.see(NOTIFICATION, /no program 'absent'.*Set distric.path/);
  });
  await t.test('the jar checks YAML while the user types, also after a restart', async () => {
    write(ui.folder, settings({ 'distric.path': JAR, 'distric.java': java }));
    await ui.command('Problems: Focus on Problems View');
    await ui.goTo('large.yaml', 4, 47);
    await ui.see('.markers-panel .marker-message-details-container', 'greater_then');
    await ui.command('DistriC: Restart Language Server');
    await ui.goTo('large.yaml', 4, 47);
    await ui.page.keyboard.type('x');
    await ui.see('.markers-panel .marker-message-details-container', 'greater_thenx');
  });
  await t.test('a rename can begin in YAML', async () => {
    await ui.page.keyboard.press('Control+Backspace');
    await ui.page.keyboard.type('greater_than');
    await ui.goTo('large.yaml', 2, 10);
    await ui.rename('costly');
    await ui.see('.view-line', /id:\scostly/);
  });
});

test('only the settings of the user name a node and its key', async (t) => {
  const requests = new Set<string>();
  const node = createServer(({ url, headers }, response) => {
    requests.add(`${url?.split('/')[1]} ${String(headers['x-api-key'])}`);
    response.setHeader('Content-Type', 'application/json');
    response.end(JSON.stringify({ task_types: [{ task_type: 'shop.tax', built_in: false, workers: 1, consistent: true }] }));
  });
  await once(node.listen(0, '127.0.0.1'), 'listening');
  t.after(() => node.close().closeAllConnections());
  const settings = (name: string) => {
    write(editor.home, { [`${name}.key`]: `key-of-${name}\n` });
    const url = `http://127.0.0.1:${(node.address() as AddressInfo).port}/${name}`;
    return { 'distric.url': url, 'distric.keyFile': join(editor.home, `${name}.key`) };
  };
  editor.configure(settings('user'));
  t.after(() => editor.configure({}));
  const ui = await editor.open('remote', {
    'tax.distric': 'workflow tax {\n  task a: shop.tex\n}\n',
    '.vscode/settings.json': JSON.stringify(settings('workspace')),
  });
  await ui.see(NOTIFICATION, 'only in a trusted workspace');
  assert.equal(requests.size, 0);

  await ui.trust();
  await ui.command('Problems: Focus on Problems View');
  await ui.goTo('tax.distric', 1, 1);
  await ui.see('.markers-panel .marker-message-details-container', 'R504');
  assert.deepEqual([...requests], ['user key-of-user']);
});
