// Tests how far back searches, replays and explanations see.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { assertAccessible, button, link, openConsole, picture, see, startBrowser, startNode, until } from './harness.mjs';

const CATALOG = `
  window per_pair { key [card, shop]  over day  zone "UTC" }
  rule stolen { priority 3  when card == "4556999"  add risk 100 }
  rule hide { priority 2  remove card }
  rule deny { priority 1  when risk > 50 or per_pair.count > 100  reply { decision: "deny" }  stop }
  rule allow { reply { decision: "allow" } }`;

let node;
let browser;

before(async () => {
  browser = await startBrowser();
  node = await startNode();
  await node.apply(CATALOG);
  const payment = (_, n) => ({ message_id: `p${n}`, card: `455699${n % 10}`, shop: 's' });
  await node.call('POST', 'messages', Array.from({ length: 30 }, payment));
  await until('all are stored', async () => (await node.call('GET', 'decisions')).items.length === 30);
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const open = (t, path) => openConsole(t, browser, `${node.url}#/${path}`, node.key);

test('finds the denials of a removed card, and shows only their original result', async (t) => {
  const page = await open(t, 'decisions');
  await see(page, 'No message has been deleted');
  await page.getByLabel('Key of window').selectOption('per_pair');
  await see(page, 'Enter the key');
  await page.getByLabel('card', { exact: true }).fill('4556999');
  await page.getByLabel('shop', { exact: true }).fill('s ');
  await page.keyboard.press('Enter');
  await see(page, 'The key begins or ends with a space');
  await picture(page, 'past-spaces');
  await button(page, 'Remove the spaces').click();

  await see(page, 'This search sees all messages since');
  const rows = page.getByRole('table', { name: 'Messages' });
  await until('three rows', async () => (await rows.getAttribute('aria-rowcount')) === '4');
  assert.equal(await page.getByLabel('shop', { exact: true }).inputValue(), 's');
  assert.ok(!page.url().includes('4556999'));
  await assertAccessible(page);
  await picture(page, 'past-key');
  await link(page, 'p19').click();
  await see(page, 'the values that decided this are not stored');
  assert.equal(await link(page, 'allow').count(), 0);
  await assertAccessible(page);
  await picture(page, 'past-original');
  await page.goBack();
  await link(page, 'p29').waitFor();
  await page.setViewportSize({ width: 390, height: 800 });
  await picture(page, 'past-phone');
});

test('says which messages a replay has seen, and folds its notes', async (t) => {
  const page = await open(t, 'rules/allow');
  await page.locator('.cm-content').fill('rule allow { reply { decision: "review" } }');
  await page.getByRole('tab', { name: 'Replay' }).click();
  await button(page, 'Replay').click();

  await see(page, 'This would have changed 30 of 30 results');
  await see(page, 'The messages are from');
  assert.equal(await page.getByText('a rule removed or overwrote /card').isVisible(), false);
  await assertAccessible(page);
  await picture(page, 'past-replay');
  await page.getByText(/\d notes on the limits/).click();
  await see(page, 'a rule removed or overwrote /card');
});
