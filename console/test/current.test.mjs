// Tests that pages follow the changes of others, and that forms keep what belongs to them, and nothing else.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before, test } from 'node:test';
import { assertAccessible, button, link, logIn, openConsole, picture, see, startBrowser, startNode, until, visit } from './harness.mjs';

const CATALOG = `
  message Payment { amount: decimal, card: string }
  table limits key card live
  table typed key card live { zip: string, most: int }
  rule paid { on Payment  when amount > 0  reply { limit: limits[card].most, hard: limits[card].hard } }
  rule carded { when card is present  reply { seen: card } }
  rule trial { shadow true  when card is present  emit "card" }
  workflow claim { wait check: signal("checked") with { roles: ["claims"], separate: false, payload: { note: "string" } } }
  workflow invoice { input { number: string, amount: decimal }  task note: core.echo }
  workflow idle { wait go: signal("go") }`;

const LAPTOP = { viewport: { width: 1280, height: 720 } };

let node;
let browser;

before(async () => {
  [node, browser] = await Promise.all([startNode(), startBrowser()]);
  await node.apply(CATALOG);
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const open = (t, path, key = node.key) => openConsole(t, browser, `${node.url}#/${path}`, key, LAPTOP);
const dialog = (page) => page.getByRole('dialog');
const field = (page, label) => page.getByLabel(label, { exact: true });
const editor = (page) => page.getByRole('textbox', { name: 'Text in the rule language' });
const run = async (workflow, key) => (await node.call('POST', `workflows/${workflow}/run?business_key=${key}`, {})).instances[0];
const isCut = (cell) => cell.evaluate((it) => it.scrollWidth > it.clientWidth);

async function write(page, text) {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

test('keeps the type of a recent message only for its rule, and the message only for its user', async (t) => {
  const headers = { 'X-API-Key': node.key, 'Message-Type': 'Payment', 'Content-Type': 'application/json' };
  assert.ok((await fetch(`${node.url}api/v1/messages`, { method: 'POST', headers, body: '{"amount":5,"card":"j1b"}' })).ok);
  const page = await open(t, 'rules/paid');
  await button(page, 'Try a recent message').click();
  await see(page, 'Matched');
  await field(page, 'Message').fill('{"amount": 6, "card": "j1b"}');
  assert.equal(await field(page, 'Type (optional)').inputValue(), 'Payment');

  await visit(page, 'rules/carded');
  await page.getByRole('heading', { name: 'carded' }).waitFor();
  await field(page, 'Message').fill('{"card": "private"}');
  assert.equal(await field(page, 'Type (optional)').inputValue(), '');

  await button(page, 'Log out').click();
  await logIn(page, await node.newKey('next', 'author'));
  assert.doesNotMatch(await field(page, 'Message').inputValue(), /private/);
});

test('finds a field as the payload shows it, and leads from a shadow rule to its matches', async (t) => {
  await node.call('POST', 'messages', { card: 'k2c', n: 1 });
  const page = await open(t, `decisions?text=${encodeURIComponent('"card": "k2c", "n": 1')}`);
  await see(page.getByRole('table'), 'k2c');

  await visit(page, 'decisions?rule=trial');
  await link(page, 'Show its latest matches').click();

  await see(page, 'its actions do not run');
});

test('gives the first row of a table the types that are typed or declared', async (t) => {
  const page = await open(t, 'tables/limits');
  for (const [table, cells, stored] of [
    ['limits', { most: '1000', hard: 'true' }, { most: 1000, hard: true }],
    ['typed', { zip: '10115', most: '7' }, { zip: '10115', most: 7 }],
  ]) {
    await visit(page, `tables/${table}`);
    await page.getByRole('heading', { name: table }).waitFor();
    await button(page, 'Add row').click();
    for (const [label, text] of Object.entries({ 'Key: card': 'c1', 'Expires after': '30d', ...cells })) await field(page, label).fill(text);
    await button(dialog(page), 'Save').click();
    await dialog(page).waitFor({ state: 'detached' });

    assert.deepEqual((await node.call('GET', `tables/${table}/rows/c1`)).row, { card: 'c1', ...stored });
  }
  await page.getByRole('cell', { name: '"10115"' }).waitFor();
  await button(page, 'Edit row c1').click();
  assert.match(await field(page, 'Expires after').inputValue(), /^(30d|29d23h5\dm)$/);
});

test('follows rows, schedules and rules that others change', async (t) => {
  await node.call('PUT', 'tables/limits/rows/leaving', {});
  const page = await open(t, 'tables/limits');
  await button(page, 'Edit row leaving').waitFor();
  await node.text('DELETE', 'tables/limits/rows/leaving');
  await button(page, 'Edit row leaving').waitFor({ state: 'detached' });

  await visit(page, 'schedules');
  await see(page, 'No schedules');
  await node.apply('schedule quarterly_statement "0,30 8-18 29 2 *" run idle');
  await link(page, 'quarterly_statement').waitFor();
  for (const cell of await page.getByRole('cell').all()) assert.equal(await isCut(cell), false, await cell.innerText());
  await picture(page, 'narrow-schedules');

  await visit(page, 'rules/trial');
  await see(editor(page), 'emit "card"');
  await node.apply('rule trial { shadow true  when card is present  emit "other" }');
  await see(editor(page), 'emit "other"');
});

test('checks a draft again after the network is back, and keeps a replay at another tab', async (t) => {
  const page = await open(t, 'rules/carded?tab=replay');
  await editor(page).waitFor();
  await page.route('**/api/v1/catalog?*', (route) => route.abort());
  await write(page, 'rule carded { when card == "none"  reply { seen: card } }');
  await see(page, 'The node does not answer');

  await page.unroute('**/api/v1/catalog?*');

  await see(page, 'Save will change rule carded.');
  await button(page, 'Replay').click();
  await see(page, 'This would have changed');
  await page.getByRole('tab', { name: 'Your changes' }).click();
  await page.getByText('This would have changed').waitFor({ state: 'hidden' });
  await page.getByRole('tab', { name: 'Replay' }).click();
  await see(page, 'This would have changed');
});

test('begins a new line at Enter, and accepts a proposal at Tab', async (t) => {
  const page = await open(t, 'rules/new/rule?from=first-steps');
  await see(editor(page), 'workflow review');
  for (const [key, expected] of [
    ['Enter', /on Pay\n/],
    ['Tab', /on Payment/],
  ]) {
    await write(page, 'rule r { on ');
    await editor(page).pressSequentially('Pay');
    await page.getByRole('option', { name: /Payment/ }).waitFor();
    // The editor ignores keys in the first 75 ms of a list.
    const shown = Date.now();
    await until('the list takes keys', () => Date.now() > shown + 100);

    await page.keyboard.press(key);

    assert.match(await editor(page).innerText(), expected);
  }
});

test('asks before a search closes an approval with a note', async (t) => {
  await Promise.all([run('claim', 'claim-a'), run('claim', 'claim-b')]);
  const page = await open(t, 'inbox');
  const search = page.getByRole('searchbox');
  await page.getByRole('button', { name: /claim-b/ }).waitFor();
  await search.fill('claim-a');
  await page.getByRole('heading', { name: /claim-a/ }).waitFor();
  await field(page, 'note').fill('called twice');

  await search.fill('claim-b');
  await button(dialog(page), 'Cancel').click();

  assert.deepEqual([await field(page, 'note').inputValue(), await search.inputValue()], ['called twice', 'claim-a']);
  await search.fill('claim-b');
  await button(dialog(page), 'Discard changes').click();
  await page.getByRole('heading', { name: /claim-b/ }).waitFor();
});

test('previews a whole rollback, again after a change of somebody else, and records it as one', async (t) => {
  const { catalog_version: target } = await node.call('GET', 'catalog/versions?limit=1');
  await node.apply(Array.from({ length: 36 }, (_, n) => `const C${n} = ${n}`).join('\n'));
  const page = await open(t, `versions/${target}`);
  await button(page, 'Roll back to this version').click();
  await see(dialog(page), 'This changes 36 items');
  assert.equal(await dialog(page).getByRole('listitem').count(), 36);
  await assertAccessible(page);
  await node.apply('const LATE = 1');

  await button(dialog(page), 'Roll back').click();
  await see(dialog(page), 'Nothing was rolled back.');
  await see(dialog(page), 'constant LATE is deleted');
  await button(dialog(page), 'Roll back').click();

  await see(page.getByRole('table'), `rollback to version ${target}: 37 items`);
  await visit(page, 'audit');
  await see(page.getByRole('table', { name: 'Audit log' }), `rollback to version ${target}: 37 items`);
});

test('lists a whole key first, clears the search at its cross, and names the reason of a pause', async (t) => {
  const long = 'order-1-of-the-customer-0042';
  await run('idle', 'order-1');
  await run('idle', long);
  await node.call('POST', 'workflows/idle/pause?reason=stocktaking');
  const held = await run('idle', 'held');
  const page = await open(t, 'instances?search=order-1');
  await see(page, '2 instances');
  assert.deepEqual(await page.getByRole('cell', { name: /^order-1/ }).allInnerTexts(), ['order-1', long]);
  assert.equal(await isCut(page.getByRole('cell', { name: long })), false);

  await page.getByRole('searchbox').fill('');
  await page.getByRole('cell', { name: 'held', exact: true }).waitFor();
  await visit(page, `instances/${held}`);

  await see(page, 'Reason: stocktaking');
});

test('copies the form of a start into its JSON, and says that a start with a lost answer has run', async (t) => {
  const page = await open(t, 'workflows/invoice');
  await button(page, 'Start').click();
  await field(page, 'number').fill('R-1');
  await field(page, 'amount').fill('12.50');
  await button(dialog(page), 'JSON').click();
  assert.match(await field(page, 'Input').inputValue(), /"number": "R-1",\s+"amount": 12.50/);
  await page.route('**/run*', (route) => route.fetch().then(() => route.abort()), { times: 1 });

  await button(dialog(page), 'Start').click();
  await see(page, 'The node does not answer');
  await button(dialog(page), 'Start').click();

  await see(page, 'Your first attempt has reached the node');
  assert.equal((await node.call('GET', 'instances?workflow=invoice')).instances.length, 1);
});

test('shows why a webhook waits, and skips the refused event', async (t) => {
  const received = [];
  const receiver = createServer(async (request, response) => {
    const body = (await request.toArray()).join('');
    received.push(body);
    response.writeHead(body.includes('stream.gap') ? 200 : 422).end();
  });
  await once(receiver.listen(0, '127.0.0.1'), 'listening');
  t.after(() => receiver.close());
  await node.call('POST', 'webhooks', { url: `http://127.0.0.1:${receiver.address().port}/`, types: ['instance.completed'] });
  const page = await open(t, 'webhooks');
  await node.call('POST', 'workflows/invoice/run', { number: 'R-2', amount: 1 });

  await page.getByRole('button', { name: /^Skip the next event/ }).click();
  await see(dialog(page), '422');
  await assertAccessible(page);
  await button(dialog(page), 'Skip').click();

  await until('the receiver learns of the gap', () => received.some((it) => it.includes('stream.gap')));
  await see(page.getByRole('table'), 'active');
});

test('loads the audit log page by page, and searches all of it', async (t) => {
  await node.newKey('needle', 'viewer');
  for (let n = 0; n < 110; n++) await node.call('POST', `workflows/claim/${n % 2 ? 'resume' : 'pause'}`);
  const newest = (await node.call('GET', 'audit?newest_first=true&limit=1')).records[0].number;
  const page = await open(t, 'audit');
  const table = page.getByRole('table');
  await see(table, new RegExp(`^${newest}$`));
  assert.equal(await table.getAttribute('aria-rowcount'), '201');

  await page.getByRole('group', { name: 'Audit log' }).evaluate((it) => it.scrollTo(0, it.scrollHeight));
  await until('all records are loaded', async () => (await table.getAttribute('aria-rowcount')) === String(newest + 1));
  await page.getByRole('searchbox').fill('needle');

  await see(table, 'needle');
});

// This test is the last one, because the catalog needs approvals afterwards.
test('does not offer Approve to the author of a proposal', async (t) => {
  const key = await node.newKey('both', 'author', 'approver');
  await node.call('POST', 'catalog/approval?required=true');
  const page = await open(t, 'rules/carded', key);
  await write(page, 'rule carded { when card == "x"  reply { seen: card } }');

  await button(page, 'Propose').click();

  await button(page, 'Withdraw').waitFor();
  assert.equal(await button(page, 'Approve').count(), 0);
});
