// Tests the pages that explain stored messages.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import {
  assertAccessible,
  button,
  link,
  openConsole,
  picture,
  see,
  startBrowser,
  startNode,
  until,
  visit,
} from './harness.mjs';

const CATALOG = `
  window per_card { key card  over 1h  sum spent: amount }
  window per_pair { key [card, shop]  over 1h }
  rule hide { priority 3  when pin is present  remove pin }
  rule deny "Over the limit" { priority 2  when per_card.spent > 1000  reply { decision: "deny" }  stop }
  rule often { priority 1  when per_pair.count > 1000  emit "often" }
  workflow noted { task note: core.echo { text: "x" } }
  rule watch { priority 5  shadow true  when order is present  emit "seen" }
  rule start { priority 4  when order is present  run noted  stop }
  rule allow { reply { decision: "allow" } }`;

let node;
let browser;

before(async () => {
  browser = await startBrowser();
  node = await startNode();
  await node.apply(CATALOG);
  const denied = { message_id: '<b>a/1', card: 'card-4200', shop: 's', amount: 1500, pin: 'pin-secret' };
  await node.call('POST', 'messages', denied);
  const payment = (_, n) => ({ message_id: `p${n}`, card: `card-${n}`, shop: 's', amount: 5 });
  await node.call('POST', 'messages', Array.from({ length: 250 }, payment));
  await until('all are stored', async () => (await node.call('GET', 'decisions?limit=1000')).items.length === 251);
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const open = (t, path, key = node.key) => openConsole(t, browser, `${node.url}#/${path}`, key);
const table = (page) => page.getByRole('table', { name: 'Messages' });
const listed = (page, count) =>
  until(`${count} rows`, async () => (await table(page).getAttribute('aria-rowcount')) === String(count + 1));

async function filter(page, label, text) {
  await page.getByLabel(label, { exact: true }).fill(text);
  await page.getByLabel(label, { exact: true }).blur();
}

test('finds a denied payment, and shows its reply and payload before the reasons', async (t) => {
  const page = await open(t, 'decisions', await node.newKey('vera', 'viewer'));
  await listed(page, 100);
  await see(table(page).locator('.badge.good'), 'allow');
  await assertAccessible(page);
  await picture(page, 'decisions');
  await page.getByRole('group', { name: 'Messages' }).evaluate((it) => it.scrollTo(0, it.scrollHeight));
  await listed(page, 200);
  await filter(page, 'Id begins with', 'p24');
  await listed(page, 11);
  await filter(page, 'Before', '2020-01-01T00:00');
  await see(page, 'No message matches');
  await button(page, 'Clear').click();
  await filter(page, 'Reply contains', 'deny');
  await listed(page, 1);
  await see(table(page).locator('.badge.bad'), 'deny');
  await see(table(page), 'card card-4200 shop s amount 1500');
  await link(page, '<b>a/1').click();

  await see(page.getByRole('group', { name: 'Reply' }), 'deny');
  await see(page.getByRole('group', { name: 'Payload' }), 'card-4200');
  await see(page, 'is not stored: /pin');
  await see(page, 'when per_card.spent = 1500 > 1000');
  await see(page, 'Over the limit');
  assert.equal(await page.getByText('pin-secret').count(), 0);
  assert.deepEqual((await page.locator('main h2').allTextContents()).slice(0, 3), ['Reply', 'Payload', 'Why']);
  await assertAccessible(page);
  await picture(page, 'decision');
  await button(page, 'All rules').click();
  await link(page, 'often').waitFor();
  await link(page, 'deny').click();
  await page.getByRole('tab', { name: 'Matches' }).click();
  await link(page, 'Messages that this rule has matched').click();
  await listed(page, 1);
});

test('looks up a window by its key', async (t) => {
  const page = await open(t, 'rules/window/per_card');
  await page.getByLabel('card', { exact: true }).fill('card-4200');
  await button(page, 'Look up').click();
  await see(page.getByRole('tabpanel'), '1500');
  await assertAccessible(page);
  await picture(page, 'window');

  await visit(page, 'rules/window/per_pair');
  await page.getByLabel('shop', { exact: true }).fill('s');
  await page.getByLabel('card', { exact: true }).fill('card-7');
  await button(page, 'Look up').click();
  await see(page.getByRole('tabpanel').locator('dd'), /^1$/);
});

test('lists the priorities of rules', async (t) => {
  const page = await open(t, 'rules');
  await see(page.getByRole('row', { name: /^hide/ }), /^3$/);
});

// After this test, the catalog needs approvals.
test('replays a proposal that deletes a rule, and links to the changed message', async (t) => {
  await node.call('POST', 'catalog/approval?required=true');
  const { proposal } = await node.call('DELETE', 'rules/deny');
  const page = await open(t, 'rules/deny', await node.newKey('bob', 'approver'));
  assert.deepEqual((await node.call('GET', 'proposals?item=rule/allow')).proposals, []);
  await link(page, `Proposal ${proposal.proposal_id}`).click();

  await button(page, 'Replay').click();

  await see(page, 'This would have changed 1 of 251 results');
  await assertAccessible(page);
  await picture(page, 'proposal-replay');
  await link(page, '<b>a/1').click();
  await see(page.getByRole('group', { name: 'Reply' }), 'deny');
});

test('ends a search through empty pages when its filter changes', async (t) => {
  const page = await open(t, 'decisions');
  await listed(page, 100);
  const searches = [];
  await page.route(/\/api\/v1\/decisions\?.*text=rare/, (route) => void searches.push(route));
  await filter(page, 'Message contains', 'rare');
  await until('the search begins', () => searches.length === 1);
  await filter(page, 'Message contains', 'card-4200');
  await listed(page, 1);

  const answered = page.waitForEvent('requestfinished', (request) => request.url().includes('text=rare'));
  await searches[0].fulfill({ json: { items: [], notes: [], next: '1.' } });
  await answered;
  await button(page, 'Clear').click();
  await listed(page, 100);

  assert.equal(searches.length, 1);
});

test('opens the right one of three messages with the same id', async (t) => {
  const headers = { 'X-API-Key': await node.newKey('shop', 'client'), 'Content-Type': 'application/json' };
  const send = (message) =>
    fetch(`${node.url}api/v1/messages`, { method: 'POST', headers, body: JSON.stringify(message) });
  const stored = (count) =>
    until('it is stored', async () => (await node.call('GET', 'decisions?id=twice')).items.length === count);
  await send({ message_id: 'twice', order: 'first-order' });
  await stored(1);
  await send({ message_id: 'twice', card: 'second-card', shop: 's', amount: 1 });
  await stored(2);
  await node.call('POST', 'messages', { message_id: 'twice', card: 'own-card', shop: 's', amount: 1 });
  await stored(3);
  const page = await open(t, 'decisions?id=twice');
  async function follow(origin, text) {
    await origin.click();
    await see(page.getByRole('group', { name: 'Payload' }), text);
    assert.equal(await page.getByText('can be another message').count(), 0);
  }

  for (const [row, text] of ['own-card', 'second-card', 'first-order'].entries()) {
    await visit(page, 'decisions?id=twice');
    await listed(page, 3);
    await follow(link(page, 'twice').nth(row), text);
  }
  await see(page, 'No reply is stored');
  const card = (name) => page.locator('.card', { has: page.getByRole('heading', { name }) });
  await see(card('Shadow rules'), 'would match');
  assert.deepEqual(await card('Shadow rules').getByRole('link').allInnerTexts(), ['watch']);
  assert.equal(await link(card('Why'), 'watch').count(), 0);
  await assertAccessible(page);
  await link(page, '1 instance').click();
  await follow(link(page, 'twice'), 'first-order');
  await visit(page, 'rules/watch?tab=matches');
  await follow(link(page, 'twice'), 'first-order');
});

test('lists the short fields of a long message first, with all their digits', async (t) => {
  const fields = '"at":"2026-01-31T08:00:00Z","payer":{"name":"A, \\"B}"},"n":9007199254740993,"type":"gift"';
  await node.call('POST', 'messages', `{"message_id":"long",${fields},"rest":[{"note":"${'x,'.repeat(200)}"}]}`);
  await until('it is stored', async () => (await node.call('GET', 'decisions?id=long')).items.length === 1);

  const page = await open(t, 'decisions?id=long');

  await see(table(page), 'type gift payer.name A, "B} n 9007199254740993 at 2026-01-31T08:00:00Z …');
});
