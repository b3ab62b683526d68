// Tests the pages for rules, tables, versions and proposals.
import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import {
  assertAccessible,
  button,
  link,
  logIn,
  openConsole,
  picture,
  see,
  startBrowser,
  startNode,
  until,
  visit,
} from './harness.mjs';

const CATALOG = `
  window per_card { key card  over 1h }
  table blocked key card live
  decision fee {
    when { country: string }
    then { rate: decimal }
    hit first
    row "DE" => 1.50
    row any => 12345678901234567890.5
  }
  rule velocity "Many payments with one card" { priority 10  when per_card.count > 100  add risk 60 }
  rule trial "<b>bold</b>" { shadow true  when amount == 7  emit "seven" }
  rule answer { priority 1  reply { risk: risk } }
  rule "a/b%c: d|😀" { when odd is present  emit "odd" }`;

let folder;
let node;
let browser;

before(async () => {
  folder = await mkdtemp(join(tmpdir(), 'distric-rules-'));
  await writeFile(join(folder, 'fixed.distric'), 'rule fixed { when fixed is present  emit "fixed" }');
  browser = await startBrowser();
  node = await startNode({ flags: ['--catalog', folder] });
  await node.apply(CATALOG);
  for (let first = 1; first <= 5000; first += 500) {
    const payment = (_, n) => ({ card: `card-${(first + n) % 100}`, amount: first + n });
    await node.call('POST', 'messages', Array.from({ length: 500 }, payment));
  }
});

after(() => Promise.all([browser?.close(), node?.stop(), rm(folder, { recursive: true })]));

const open = (t, path, key = node.key) => openConsole(t, browser, `${node.url}#/${path}`, key);
const editor = (page) => page.getByRole('textbox', { name: 'Text in the rule language' });
const dialog = (page) => page.getByRole('dialog');
const source = async (kind, id) => (await node.call('GET', `catalog/items/${kind}/${id}`)).source;

async function write(page, text) {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

test('leads from a new rule to the results that it would have changed, and saves it', async (t) => {
  const page = await open(t, 'rules');
  await see(page, '<b>bold</b>');
  await see(page.getByRole('row', { name: /^answer/ }), /5\s000/);
  await assertAccessible(page);
  await picture(page, 'rules');
  await link(page, 'New rule').click();

  await write(page, 'rule large {\n  when amount >\n}');
  await see(page.locator('.check'), /line \d/);
  await page.locator('.cm-lintRange-error, .cm-lintPoint-error').first().waitFor({ state: 'attached' });
  assert.ok(await button(page, 'Save').isDisabled());
  await write(page, 'rule large { when ');
  await editor(page).pressSequentially('per_');
  await page.getByRole('option', { name: /per_card/ }).waitFor();
  await write(page, 'rule large "A large payment" {\n  priority 10\n  when amount > 4988\n  add risk 30\n}');
  await see(page, 'Save will create rule large.');
  await page.getByRole('tab', { name: 'Replay' }).click();
  await button(page, 'Replay').click();

  await see(page, /This would have changed 12 of 5\s000 results/);
  await assertAccessible(page);
  await picture(page, 'replay', { docs: 'light' });
  await button(page, 'Save').click();
  await page.getByRole('heading', { name: 'large', exact: true }).waitFor();
  assert.match(await source('rule', 'large'), /amount > 4988/);
});

test('explains a message with window values and shares of scores, without counting it', async (t) => {
  const page = await open(t, 'rules/velocity');
  await write(page, 'rule velocity { priority 10  when per_card.count > 50 and id > 1  add risk 60 }');
  await page.getByLabel('Message', { exact: true }).fill('{"card": "card-1", "id": 9007199254740993}');

  await button(page, 'Try').click();

  await see(page, 'per_card.count = 51');
  await see(page, 'id = 9007199254740993');
  await see(page, 'risk +60 = 60');
  await assertAccessible(page);
  await picture(page, 'playground');
  assert.equal((await node.call('GET', 'windows/per_card?key=card-1')).values.count, 50);
});

test('keeps the draft after a conflict, a cancelled question and the end of the login', async (t) => {
  await node.apply('rule shared { when n == 1  emit "first" }');
  const page = await open(t, 'rules/shared', await node.newKey('carla', 'author'));
  await write(page, 'rule shared { when n == 2  emit "mine" }');
  await node.apply('rule shared { when n == 3  emit "theirs" }');

  await button(page, 'Save').click();
  await see(page.getByRole('alert'), 'emit "theirs"');
  await picture(page, 'conflict');
  await link(page.getByRole('navigation'), 'Versions').click();
  await button(dialog(page), 'Cancel').click();
  const { tokens } = await node.call('GET', 'tokens');
  await node.text('DELETE', `tokens/${tokens.find((it) => it.client === 'carla').token_id}`);
  await button(page, 'Save').click();
  await logIn(page, node.key);

  assert.match(await editor(page).innerText(), /mine/);
  assert.match(await source('rule', 'shared'), /theirs/);
  await button(page, 'Save').click();
  await button(page, 'Replace their version').click();
  await see(page, 'Saved as catalog version');
  assert.match(await source('rule', 'shared'), /mine/);
});

test('does not replace a rule that somebody else has created since the check', async (t) => {
  const page = await open(t, 'rules/new/rule');
  await write(page, 'rule night { when n == 1  emit "mine" }\ntest "t" { given { n: 2 }  expect match night }');
  await see(page, 'Save will create rule night.');
  await node.apply('rule night { when n == 2  emit "theirs" }');

  await button(page, 'Save').click();
  await button(dialog(page), 'Save without tests').click();
  await see(page.getByRole('alert'), 'emit "theirs"');

  assert.match(await source('rule', 'night'), /theirs/);
  await see(page.locator('.check'), "test 't' is neither run nor stored");
  await button(page, 'Replace their version').click();
  await button(dialog(page), 'Save without tests').click();
  await page.getByRole('heading', { name: 'night', exact: true }).waitFor();
  assert.match(await source('rule', 'night'), /mine/);
});

test('names the other author, and shows their version when the draft is discarded', async (t) => {
  await node.apply('rule stale { when n == 1  emit "first" }');
  const page = await open(t, 'rules/stale');
  await write(page, 'rule stale { when n == 2  emit "mine" }');
  const headers = { 'X-API-Key': await node.newKey('dora', 'author'), 'Content-Type': 'text/x-distric' };
  const body = 'rule stale { when n == 3  emit "theirs" }';
  assert.ok((await fetch(`${node.url}api/v1/catalog`, { method: 'POST', headers, body })).ok);
  await node.apply('const UNRELATED = 1');

  await button(page, 'Save').click();
  await see(page.getByRole('alert'), 'dora has saved version 2 of rule stale');
  await button(page, 'Discard changes').click();

  await see(editor(page), 'theirs');
  await write(page, 'rule stale { when n == 4  emit "again" }');
  await see(page, 'Save will change rule stale.');
  assert.equal(await page.getByRole('alert').count(), 0);
});

test('offers to create a rule again that somebody else has deleted', async (t) => {
  await node.apply('rule lost { when n == 1  emit "first" }');
  const page = await open(t, 'rules/lost');
  await write(page, 'rule lost { when n == 2  emit "mine" }');
  await see(page, 'Save will change rule lost.');
  await node.text('DELETE', 'rules/lost');

  await button(page, 'Save').click();
  await see(page.getByRole('alert'), 'has deleted rule lost');
  await see(page, 'Save will create rule lost.');
  await button(page, 'Create it again').click();

  await see(page, 'Saved as catalog version');
  assert.match(await source('rule', 'lost'), /mine/);
});

test('asks before Escape, Back or Log out drops what the user has typed', async (t) => {
  const page = await open(t, 'rules');
  await visit(page, 'tables/blocked');
  await button(page, 'Add row').click();
  await page.getByLabel('Key: card').fill('typed');

  await page.keyboard.press('Escape');
  await see(dialog(page), 'Your input is not saved');
  await page.evaluate(() => history.back());
  await button(page.getByRole('dialog', { name: 'Leave this page?' }), 'Cancel').click();
  assert.equal(await page.getByLabel('Key: card').inputValue(), 'typed');
  await button(page.getByRole('dialog', { name: 'Add row' }), 'Discard changes').click();
  await link(page, 'Declaration').click();
  await write(page, 'table blocked key typed live');
  await button(page, 'Log out').click();
  await button(dialog(page), 'Cancel').click();

  assert.match(await editor(page).innerText(), /typed/);
  await button(page, 'Log out').click();
  await button(dialog(page), 'Discard changes').click();
  await button(page, 'Log in').waitFor();
});

test('adds a row of a decision table above the default, and warns of a row that is never used', async (t) => {
  const page = await open(t, 'rules/decision/fee');

  await button(page, 'Add row').click();
  assert.equal(await page.getByLabel('rate in row 3').inputValue(), '12345678901234567890.5');
  await page.getByLabel('rate in row 2').fill('2');
  await see(page.locator('.check'), 'never uses row 3');
  await page.getByLabel('country in row 2').fill('BR');
  await page.getByLabel('country in row 3').focus();
  await button(page, 'Move up').click();

  await see(page.locator('.check'), 'never uses row 3');
  assert.equal(await page.getByLabel('country in row 3').inputValue(), 'BR');

  await button(page, 'Move down').click();
  await until('the default is the last row', () => button(page, 'Move down').isDisabled());
  assert.equal(await page.getByLabel('country in row 2').inputValue(), 'BR');
  await page.getByLabel('country in row 2').press('Alt+ArrowUp');
  await until('the row is the first', () => button(page, 'Move up').isDisabled());
  assert.equal(await page.locator(':focus').inputValue(), 'BR');
  assert.match(await page.getByLabel('country in row 2').inputValue(), /DE/);
});

test('changes a cell of a decision table, shows the difference and rolls it back', async (t) => {
  const original = await source('decision', 'fee');
  const page = await open(t, 'rules/decision/fee');

  await page.getByLabel('country in row 1').fill('DE, AT');
  await assertAccessible(page);
  await picture(page, 'grid');
  await button(page, 'Save').click();
  await see(page, 'Saved as catalog version');

  assert.match(await source('decision', 'fee'), /\["DE", "AT"\] +=> 1\.5.*12345678901234567890\.5/s);
  await visit(page, 'versions');
  await page
    .getByRole('row', { name: /active/ })
    .getByRole('link')
    .click();
  await see(page.locator('ins'), '"AT"');
  await assertAccessible(page);
  await picture(page, 'version');
  await page.getByRole('button', { name: /^Restore as in version/ }).click();
  await see(dialog(page), 'decision fee is updated');
  await button(dialog(page), 'Roll back').click();
  await until('the decision is restored', async () => (await source('decision', 'fee')) === original);
});

test('asks before a change empties a window', async (t) => {
  await node.apply('window visits { key guest  over 1h }');
  await node.call('POST', 'messages', { guest: 'g1' });
  const page = await open(t, 'rules/window/visits');
  await write(page, 'window visits { key guest  over 2h }');
  await see(page.locator('.check'), 'it loses the counts of 1 key');

  await button(page, 'Save').click();
  await see(dialog(page), "Window 'visits' starts empty");
  await button(dialog(page), 'Cancel').click();
  await see(page, 'DC-3009');
  assert.match(await source('window', 'visits'), /1h/);
  await button(page, 'Save').click();
  await button(dialog(page), 'Accept the effects').click();

  await see(page, 'Saved as catalog version');
  assert.match(await source('window', 'visits'), /2h/);
});

test('adds, finds and deletes a row of a live table', async (t) => {
  const page = await open(t, 'tables/blocked', await node.newKey('rows', 'data'));

  await button(page, 'Add row').click();
  await page.getByLabel('Key: card').fill('41/11');
  await button(page, 'Add a column').click();
  await dialog(page).getByLabel('Name').fill('case');
  await dialog(page).getByLabel('Value').fill('9007199254740993');
  await page.getByLabel('Type of the new column').selectOption('Number');
  await button(dialog(page), 'Save').click();
  await dialog(page).waitFor({ state: 'detached' });
  await page.getByRole('searchbox').fill('41/11');

  await see(page, '9007199254740993');
  await assertAccessible(page);
  await picture(page, 'rows');
  await button(page, 'Delete row 41/11').click();
  await button(dialog(page), 'Delete').click();
  await see(page, 'No row has this key');
});

test('keeps the rows of a live table if a key exists already, or does not fit into a URL', async (t) => {
  await node.call('POST', 'tables/blocked/loads/odd', { rows: [{ card: '.' }, { card: 'old', reason: 'lost' }] });
  await node.call('POST', 'tables/blocked/loads/odd/finish?rows=2');
  const rows = await node.call('GET', 'tables/blocked/rows');
  const page = await open(t, 'tables/blocked');

  await button(page, 'Add row').click();
  await page.getByLabel('Key: card').fill('old');
  await button(dialog(page), 'Save').click();
  await see(page, 'already has a row with this key');
  await button(dialog(page), 'Close').click();
  await button(dialog(page), 'Discard changes').click();
  await button(page, 'Delete row .').click();
  await button(dialog(page), 'Delete').click();
  await see(page, 'cannot use "." as a key');

  assert.deepEqual(await node.call('GET', 'tables/blocked/rows'), rows);
});

test('shows the change of somebody else before it replaces or deletes a live row', async (t) => {
  const path = 'tables/blocked/rows/shared';
  await node.call('PUT', path, { reason: 'first' });
  const page = await open(t, 'tables/blocked?key=shared');
  await button(page, 'Edit row shared').click();
  await page.getByLabel('reason', { exact: true }).fill('mine');
  await node.call('PUT', path, { reason: 'stolen', police: 'case 77' });

  await button(dialog(page), 'Save').click();
  await see(dialog(page).locator('ins'), 'case 77');
  assert.equal((await node.call('GET', path)).row.reason, 'stolen');
  await assertAccessible(page);
  await button(dialog(page), 'Replace their version').click();
  await page.getByRole('cell', { name: 'mine' }).waitFor();
  await button(page, 'Delete row shared').click();
  await node.call('PUT', path, { reason: 'found' });
  await button(dialog(page), 'Delete').click();

  await see(dialog(page).locator('ins'), 'found');
  await button(dialog(page), 'Delete their version').click();
  await see(page, 'No row has this key');
});

test('opens the page although a request fails directly after the login', async (t) => {
  const page = await openConsole(t, browser, `${node.url}#/tables`);
  // The route stays after its one failure: a request that begins while the last route is removed can hang.
  let requests = 0;
  await page.route('**/api/v1/namespaces', (route) => (requests++ === 0 ? route.abort() : route.continue()));

  await logIn(page, node.key);

  await link(page, 'blocked').waitFor();
});

test('asks for a new login also after Escape', async (t) => {
  const page = await open(t, 'tables');
  await link(page, 'blocked').waitFor();
  await page.context().clearCookies();
  await visit(page, 'versions');
  await see(page, 'Your login has ended');

  for (let presses = 0; presses < 3; presses++) await page.keyboard.press('Escape');
  await logIn(page, node.key);

  await link(page, 'Version 1').waitFor();
});

test('lets nobody edit the items of a watched folder, and a viewer nothing', async (t) => {
  const admin = await open(t, 'rules/fixed');
  const viewer = await open(t, 'rules?text=odd', await node.newKey('reader', 'viewer'));

  await see(admin, 'Read-only: change it in the watched folder');
  await link(viewer, 'a/b%c: d|😀').click();
  await viewer.reload();
  await see(viewer, 'odd is present');

  assert.equal((await button(admin, 'Save').count()) + (await button(viewer, 'Save').count()), 0);
  assert.equal(await viewer.getByRole('tab', { name: 'Replay' }).count(), 0);
  await visit(viewer, 'rules/trial?tab=matches');
  await see(viewer, '"amount":7');
  await button(viewer, 'Try').click();
  await see(viewer.getByRole('tabpanel'), 'Nothing is stored');
});

// This test is the last one, because the catalog needs approvals afterwards.
test('lets a second person approve a change', async (t) => {
  await node.call('POST', 'catalog/approval?required=true');
  const author = await open(t, 'rules/shared', await node.newKey('anna', 'author'));
  await button(author, 'Delete').click();
  await button(dialog(author), 'Delete').click();
  await button(author, 'Withdraw').waitFor();
  assert.equal(await button(author, 'Approve').count(), 0);

  const approver = await open(t, 'proposals', await node.newKey('bob', 'approver'));
  await approver.getByRole('link', { name: /^Proposal \d/ }).click();
  await see(approver.locator('del'), 'rule shared');
  await assertAccessible(approver);
  await picture(approver, 'proposal');
  await button(approver, 'Approve').click();
  await button(dialog(approver), 'Approve').click();

  await see(approver, 'is approved');
  assert.deepEqual((await node.call('GET', 'rules?id=shared')).rules, []);
});
