// Tests the choice of a namespace.
import assert from 'node:assert/strict';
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
  visit,
} from './harness.mjs';

let node;
let fraud;
let browser;

before(async () => {
  node = await startNode();
  fraud = node.in('fraud');
  browser = await startBrowser();
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const selector = (page) => page.getByRole('banner').getByLabel('Namespace');
const hashOf = (page) => new URL(page.url()).hash;

test('offers the namespaces of an administrator, and keeps nothing of the earlier one', async (t) => {
  await node.apply('workflow invoice { task one: core.noop }');
  await node.call('POST', 'workflows/invoice/run', {});
  const page = await openConsole(t, browser, node.url, node.key);
  await see(page, 'Coordinators');
  assert.equal(await page.getByText('Namespace').count(), 0);

  await node.call('POST', 'namespaces', { name: 'fraud', memory_percent: 7, rate_per_second: 250 });
  await fraud.apply('workflow screen { task one: core.noop }');
  await page.getByRole('row', { name: /^fraud ready \S+ 7 % 250\/s$/ }).waitFor();
  await link(page, 'Instances').click();
  await link(page, 'invoice').waitFor();
  await selector(page).selectOption('fraud');
  await page.waitForURL('**/#/@fraud/instances');
  await page.mouse.move(0, 0);
  await see(page, /^No instance/);
  await fraud.call('POST', 'workflows/screen/run', {});

  await link(page, 'screen').waitFor();
  assert.equal(await page.getByText('invoice').count(), 0);
  assert.equal(await selector(page).inputValue(), 'fraud');
  assert.equal(await link(page, 'Rules').getAttribute('href'), '#/@fraud/rules');
  await page.goBack();
  await link(page, 'invoice').waitFor();
  assert.equal(await selector(page).inputValue(), 'default');
});

test('opens a link to a namespace, with its keys and endpoints', async (t) => {
  await fraud.newKey('scorer', 'client');
  await fraud.apply('endpoint bank { verify github(secret("bank_hook")) }');
  const page = await openConsole(t, browser, `${node.url}#/@fraud/keys`, node.key);

  await page.getByRole('row', { name: /^fraud scorer/ }).waitFor();
  await picture(page, 'namespace-keys');
  await link(page, 'Sources').click();
  await see(page, '/hooks/fraud/bank');
  await link(page, 'Overview').click();
  await page.getByRole('table', { name: 'Namespaces' }).scrollIntoViewIfNeeded();
  await assertAccessible(page);
  await picture(page, 'namespaces');
});

test('asks before a switch drops unsaved changes', async (t) => {
  const page = await openConsole(t, browser, `${node.url}#/@fraud/rules/new/rule`, node.key);
  await page.locator('.cm-content').press('ControlOrMeta+a');
  await page.keyboard.insertText('rule draft { when a == 1  reply { b: 2 } }');

  await selector(page).selectOption('default');
  await button(page.getByRole('dialog'), 'Cancel').click();
  assert.deepEqual([hashOf(page), await selector(page).inputValue()], ['#/@fraud/rules/new/rule', 'fraud']);
  await selector(page).selectOption('default');
  await button(page, 'Discard changes').click();

  await page.waitForFunction(() => document.title === 'Rules · DistriC');
});

test('leads a key to its own namespace, and explains a link to another one', async (t) => {
  const page = await openConsole(t, browser, `${node.url}#/instances`, await fraud.newKey('ann', 'viewer'));

  await link(page, 'screen').waitFor();
  assert.equal(hashOf(page), '#/@fraud/instances');
  await see(page.getByRole('banner'), 'fraud');
  assert.equal(await selector(page).count(), 0);

  await visit(page, '@pay/instances');
  await see(page, 'The namespace pay does not exist, or your login has no role in it.');
  await assertAccessible(page);
  await link(page, 'Open fraud').click();
  await button(page, 'Log out').click();
  await logIn(page, node.key);
  assert.equal(await selector(page).inputValue(), 'fraud');
});
