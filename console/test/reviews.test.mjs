// Tests the forms of approvers and analysts: answers, live rows and proposals.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { assertAccessible, button, link, openConsole, picture, see, startBrowser, startNode, visit } from './harness.mjs';

const CATALOG = `
table blocked key card live
const LIMIT = 1000
workflow credit {
  key input.id // intended: R490
  wait review: approval("reviewed") with {
    roles: ["risk"],
    separate: false,
    show: { question: "Raise the limit?", customer: input.id },
    payload: {
      ok: "boolean", limit: "decimal", expiry: "timestamp", accounts: "list<int>",
      branch: "{ city: string }", "guarantor?": "{ age: int }", reason: "string"
    }
  }
  output { answer: review.result }
}`;
const PHONE = { viewport: { width: 390, height: 1100 }, hasTouch: true, isMobile: true, timezoneId: 'Europe/Berlin' };

let node;
let browser;

before(async () => {
  node = await startNode();
  browser = await startBrowser();
  await node.apply(CATALOG);
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const open = (t, path, key = node.key, options = {}) => openConsole(t, browser, `${node.url}#/${path}`, key, options);
const run = async (id) => (await node.call('POST', 'workflows/credit/run', { id })).instances[0];
const field = (page, name) => page.getByLabel(name, { exact: true });
const hasFocus = (input) => input.and(input.page().locator(':focus')).waitFor();
const assertContains = (text, part) => assert.ok(text.includes(part), text);

async function inspect(page, name) {
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), page.viewportSize().width);
  await assertAccessible(page);
  await picture(page, name);
}

test('sends exact numbers, a local time, a list and an object from a phone', async (t) => {
  const id = await run('c-1');
  const page = await open(t, 'inbox', node.key, PHONE);
  await page.getByRole('button', { name: 'c-1' }).click();
  for (const [index, account] of ['1', '9223372036854775807', '007'].entries()) {
    await button(page, 'Add to accounts').click();
    await field(page, `accounts ${index + 1}`).fill(account);
  }
  await button(page, 'Remove accounts 1').click();
  await button(page, 'Plus or minus').last().click();
  const typed = { limit: '1,200', expiry: '2027-07-01T09:30', city: 'Ulm', reason: 'fine' };
  for (const [name, text] of Object.entries(typed)) await field(page, name).fill(text);

  await button(page, 'Approve').click();
  await hasFocus(field(page, 'limit'));
  await field(page, 'limit').fill('99999999999999999,12');
  await inspect(page, 'typed-answer');
  await button(page, 'Approve').click();

  await see(page, 'Nothing waits for you');
  assertContains(
    await node.text('GET', `instances/${id}?wait=result`),
    '{"ok":true,"limit":99999999999999999.12,"expiry":"2027-07-01T07:30:00Z",' +
      '"accounts":[9223372036854775807,-7],"branch":{"city":"Ulm"},"reason":"fine"}',
  );
});

test('gives an approval a link, and rejects it with only a reason', async (t) => {
  await run('c-2');
  const id = await run('c-3');
  const page = await open(t, 'inbox', node.key, PHONE);
  await page.getByRole('button', { name: 'c-3' }).click();
  await page.waitForURL(new RegExp(`inbox/${id}/wait-`));
  const address = page.url();
  await page.goBack();
  await page.getByRole('button', { name: 'c-2' }).waitFor();
  const incomplete = { name: 'reviewed', payload: { ok: true, reason: 'no limit' } };
  await assert.rejects(node.call('POST', `instances/${id}/signals`, incomplete), /DC-3021/);

  await page.goto(address);
  await page.reload();
  await button(page, 'Reject').click();
  await hasFocus(field(page, 'reason'));
  await field(page, 'reason').fill('too new');
  await button(page, 'Reject').click();

  await page.waitForURL(/inbox$/);
  assert.deepEqual((await node.call('GET', `instances/${id}?wait=result`)).output.answer, { ok: false, reason: 'too new' });
  await page.goto(address);
  await see(page, 'This approval does not wait for you');
  assert.equal(await button(page, 'Approve').count(), 0);
});

test('keeps the untouched cells of a row, and warns of spaces around a key', async (t) => {
  const cells = '"card":7,"limit":99999999999999999.12,"zip":"007","hard":false,"note":"a\\nb","empty":"","none":null';
  await node.call('PUT', 'tables/blocked/rows/7', `{${cells},"sure":true,"why":"lost"}`);
  await node.call('PUT', 'tables/blocked/rows/8%20', {});
  const page = await open(t, 'tables/blocked', node.key, PHONE);
  const save = () => button(page, 'Save').click();
  await page.getByText('has spaces').waitFor({ state: 'attached' });
  await button(page, 'Edit row 7').click();
  await field(page, 'sure').selectOption('No');
  await field(page, 'why').fill('');
  await save();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  assertContains(await node.text('GET', 'tables/blocked/rows/7'), `{${cells},"sure":false}`);

  await button(page, 'Add row').click();
  await field(page, 'Key: card').fill('4556999 ');
  await field(page, 'limit').fill('9223372036854775807');
  await save();
  await hasFocus(field(page, 'Key: card'));
  await page.getByLabel('Keep the spaces').check();
  assert.ok(await field(page, 'Key: card').evaluate((it) => it.validity.valid));
  await inspect(page, 'row-form');
  await button(page, 'Remove the spaces').click();
  await save();

  await page.getByRole('dialog').waitFor({ state: 'detached' });
  assertContains(await node.text('GET', 'tables/blocked/rows/4556999'), '{"card":"4556999","limit":9223372036854775807}');
});

test('has a field for each column of a key', async (t) => {
  await node.apply('table bands key low, high by range live');
  const page = await open(t, 'tables/bands');

  await button(page, 'Add row').click();
  await field(page, 'Key: low').fill('100');
  await field(page, 'Key: high').fill('9007199254740993');
  await button(page, 'Save').click();

  await see(page, 'The row is saved');
  assertContains(await node.text('GET', 'tables/bands/rows'), '{"low":100,"high":9007199254740993}');
});

test('offers the columns that rules read, and counts a new row at once', async (t) => {
  await node.apply(`
    table shops key id live
    rule closed { let row = shops[shop]  when row.state == "closed"  reply { reason: shops[shop].reason, id: row.id } }`);
  const page = await open(t, 'tables/shops');
  await see(page, '0 rows');
  // A hidden tab does not poll.
  await page.evaluate(() => void Object.defineProperty(document, 'hidden', { value: true }));

  await button(page, 'Add row').click();
  await field(page, 'Key: id').fill('s1');
  await field(page, 'reason').fill('moved');
  await field(page, 'state').fill('closed');
  assert.equal(await field(page, 'id').count(), 0);
  await button(page, 'Save').click();

  await see(page, '1 row');
  assertContains(await node.text('GET', 'tables/shops/rows/s1'), '{"id":"s1","reason":"moved","state":"closed"}');
});

// This test is the last one, because the catalog needs approvals afterwards.
test('tells the approver of a proposal, and lets its author revise it after a rejection', async (t) => {
  await node.call('POST', 'catalog/approval?required=true');
  const anna = await open(t, 'rules/constant/LIMIT', await node.newKey('anna', 'author'));
  const editor = anna.getByRole('textbox', { name: 'Text in the rule language' });
  await editor.fill('const LIMIT = 1500');
  await field(anna, 'Reason for the change').fill('<b>sale</b> & more');
  await button(anna, 'Propose').click();
  await button(anna, 'Withdraw').waitFor();

  const bob = await open(t, 'inbox', await node.newKey('bob', 'approver'), PHONE);
  await button(bob, 'Menu 1').waitFor();
  await see(bob, '<b>sale</b> & more');
  await inspect(bob, 'approver-inbox');
  await link(bob, 'Proposal 1').click();
  await button(bob, 'Reject').click();
  await field(bob, 'Comment').fill('use 1300');
  await button(bob.getByRole('dialog'), 'Reject').click();
  await button(bob, 'Menu').waitFor();
  await see(bob.locator('ins'), '1500');
  await inspect(bob, 'rejected');
  await button(anna, 'Revise').click();
  await see(editor, '1500');
  await see(anna, 'use 1300');
  await editor.fill('const LIMIT = 1300');
  await inspect(anna, 'revise');
  await button(anna, 'Propose').click();

  await see(anna.locator('ins'), '1300');
  await visit(bob, 'inbox');
  await link(bob, 'Proposal 2').waitFor();
});
