// Tests the pages for workflows, pauses and schedules, and the inbox on a phone.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { flaws, labels } from './drawing.mjs';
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
workflow dunning {
  defaults { auto_undo: false }
  input { invoice: string, amount: decimal, days: list<int>, urgent: boolean = false, note?: string }
  key input.invoice // intended: R490
  task open: core.noop
  task notify: core.noop after open
  // intended: R532
  wait end: signal("paid") after open with { timeout: 40d, optional: true } while {
    foreach reminders: day in input.days { task mail: core.echo { day: day } }
    task suspend: core.echo { invoice: input.invoice } after reminders undo { task restore: core.noop }
    wait grace: 3d after suspend
  }
  task close: core.noop after end, notify
}
workflow report { task write: core.echo { text: "done" } }
schedule leap_day "0 2 29 2 *" run report
connection bank { url "https://bank.example" }
workflow refund {
  wait check: signal("approved") with { roles: ["finance"], timeout: 1d, payload: { ok: "boolean", "note?": "string" } }
  output { answer: check.result }
}
workflow leave {
  wait check: signal("approved", "rejected") with { roles: ["finance"] }
  output { answer: check.signal }
}
workflow dispatch {
  wait review: signal("approved", "rejected") with { roles: ["finance"], separate: false }
  fail refused: "refused" after review if review.signal == "rejected"
  task charge: core.noop after refused
  switch which: input.host after charge {
    case "web1" { task first: core.noop }
    case "web2", "web3" { task second: core.noop }
    else { task other: core.noop }
  }
}`;
const PHONE = { viewport: { width: 390, height: 844 } };

let node;
let browser;

before(async () => {
  node = await startNode();
  browser = await startBrowser();
  await node.apply(CATALOG);
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const open = (t, path, key = node.key, options = {}) => openConsole(t, browser, `${node.url}#/${path}`, key, options);
const instance = (id) => node.call('GET', `instances/${id}`);
const reaches = (id, status) => until(`${id} is ${status}`, async () => (await instance(id)).status === status);
const run = async (workflow, input = {}, key = '') =>
  (await node.call('POST', `workflows/${workflow}/run?${key && `business_key=${key}`}`, input)).instances[0];
const dialog = (page) => page.getByRole('dialog');
const stepIn = (page, outer, title) =>
  page.getByRole('group', { name: `Steps in ${outer}` }).locator(`.graph-node[title^="${title}"]`);

async function confirm(page, action) {
  await button(dialog(page), action).click();
  await dialog(page).waitFor({ state: 'detached' });
}

test('draws the conditions of the graph form as branches', async (t) => {
  const id = await run('dispatch', { host: 'web1' });
  await node.call('POST', `instances/${id}/signals`, { name: 'rejected' });
  await reaches(id, 'failed');

  const page = await open(t, `instances/${id}?step=charge`);

  await see(page.getByRole('complementary'), 'only if refused does not end the workflow');
  await picture(page, 'conditions');
  assert.deepEqual(await labels(page, '[data-kind="branch"]'), ['no', 'yes', 'case "web1"', 'case "web2", "web3"', 'else']);
  assert.deepEqual(await labels(page, '.taken'), ['review', 'if review.signal == "rejected"', 'yes', 'refused']);
  assert.deepEqual(await flaws(page), []);
});

test('draws a workflow before any run, starts it with a form, and draws the block of its instance', async (t) => {
  const page = await open(t, 'workflows');

  await link(page, 'dunning').click();
  await stepIn(page, 'reminders', 'mail').click();
  await see(page, 'Step mail');
  await see(page.getByRole('complementary', { name: 'Details' }), 'for each element of reminders');
  await assertAccessible(page);
  await picture(page, 'workflow');
  await button(page, 'Start').click();
  await page.getByLabel('invoice').fill('R-17');
  await page.getByLabel('amount').fill('12345678901234567.89');
  for (const [index, day] of ['1', '3'].entries()) {
    await button(page, 'Add to days').click();
    await page.getByRole('textbox', { name: `days ${index + 1}` }).fill(day);
  }
  await see(dialog(page), 'Default: false');
  assert.deepEqual(await page.getByLabel('urgent').locator('option').allInnerTexts(), ['Choose…', 'Yes', 'No']);
  await assertAccessible(page);
  await picture(page, 'typed-start');
  await confirm(page, 'Start');

  await stepIn(page, 'end', 'suspend completed').click();
  await see(page.getByRole('group', { name: 'Result' }), 'R-17');
  await assertAccessible(page);
  await picture(page, 'block');
  assert.match(await node.text('GET', 'instances?business_key=R-17'), /"amount": ?12345678901234567\.89/);
  await visit(page, 'workflows');
  await link(page, 'Running of dunning: 1').waitFor();
  await picture(page, 'workflows');
  await link(page, 'Running of dunning: 1').click();
  await see(page.getByRole('table'), 'R-17');
});

test('pauses a workflow and a task type, shows that on the overview, and resumes them', async (t) => {
  const page = await open(t, 'workflows/report');

  await button(page, 'Pause').click();
  await page.getByLabel('Reason').fill('wrong totals');
  await confirm(page, 'Pause');
  await see(page.locator('.callout'), 'wrong totals');
  const id = await run('report');
  await visit(page, 'pauses');
  for (const [kind, name] of [
    ['Task type', 'core.echo'],
    ['Connection', 'bank'],
  ]) {
    await button(page, 'Pause work').click();
    await page.getByLabel('Kind').selectOption(kind);
    await page.getByLabel('Name').fill(name);
    await confirm(page, 'Pause');
  }
  await visit(page, 'overview');
  await see(page, /Paused: task type core\.echo, connection bank, workflow report\./);
  await picture(page, 'paused');
  await link(page, 'Show the pauses').click();
  await see(page, 'wrong totals');
  await assertAccessible(page);
  await picture(page, 'pauses');
  assert.equal((await instance(id)).paused.stopped, true);

  for (const name of ['workflow report', 'task type core.echo', 'connection bank']) {
    await button(page, `Resume ${name}`).click();
    await confirm(page, 'Resume');
  }
  await see(page, 'Nothing is paused');
  await reaches(id, 'completed');
});

test('pauses, resumes and runs a schedule', async (t) => {
  const page = await open(t, 'schedules');

  await button(page, 'Pause schedule leap_day').click();
  await confirm(page, 'Pause');
  await see(page.getByRole('table'), /^paused$/);
  await assertAccessible(page);
  await picture(page, 'paused-schedule');
  await button(page, 'Resume schedule leap_day').click();
  await confirm(page, 'Resume');
  await button(page, 'Run now: leap_day').click();
  await confirm(page, 'Run now');

  await page.locator('.page-head .badge', { hasText: 'completed' }).waitFor();
  assert.equal((await instance(page.url().split('/').at(-1))).workflow_id, 'report');
});

test('offers a viewer no change, and sends no request that the node refuses', async (t) => {
  await node.call('POST', 'connections/bank/pause');
  t.after(() => node.call('POST', 'connections/bank/resume'));
  const page = await open(t, 'limits', await node.newKey('vera', 'viewer'));
  const refused = [];
  page.on('response', (response) => response.status() >= 400 && refused.push(response.url()));

  for (const [path, loaded] of [
    ['workflows', 'dunning'],
    ['workflows/dunning', 'Step open'],
    ['pauses', 'bank'],
    ['schedules', 'leap_day'],
    ['inbox', 'You may not answer approvals'],
  ]) {
    await visit(page, path);
    await see(page.getByRole('main'), loaded);
    assert.equal(await page.getByRole('button', { name: /^(Pause|Resume|Run now|Start)/ }).count(), 0, path);
  }
  assert.deepEqual(refused, []);
});

test('finds, approves and rejects on a phone', async (t) => {
  const first = await run('refund', { amount: 18250.5, customer: 'Harbour Supplies' }, 'refund-2026-000041');
  const second = await run('refund', { amount: 90, customer: 'Lumen Books' }, 'refund-2026-000042');
  const third = await run('leave', { days: 3 }, 'leave-7');
  await until('all wait', async () => (await node.call('GET', 'instances?approvals=true')).instances.length === 3);
  const page = await open(t, 'workflows', await node.newKey('maria', 'client', 'viewer', 'finance'), PHONE);
  const card = (name) => page.getByRole('group', { name: 'Approvals' }).getByRole('button', { name });

  await button(page, 'Menu 3').click();
  await picture(page, 'phone-menu');
  await link(page, 'Inbox 3').click();
  await card('Harbour Supplies').waitFor();
  assert.equal(await page.getByRole('navigation').count(), 0);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport.width);
  await assertAccessible(page);
  await picture(page, 'phone-inbox');
  await page.getByLabel('Search the approvals').fill('lumen');
  await card('Harbour Supplies').waitFor({ state: 'detached' });
  await card('refund-2026-000042').click();
  await page.getByLabel('note').fill('no receipt');
  await page.getByLabel('note').press('Enter');
  await assertAccessible(page);
  await picture(page, 'phone-answer');
  await button(page, 'Reject').click();
  await see(page, 'Your answer "Reject" was sent to refund · refund-2026-000042.');
  await page.getByLabel('Search the approvals').fill('');
  await card('leave-7').click();
  await button(page, 'Reject').click();
  await button(page, 'Menu 1').waitFor();
  await card('refund-2026-000041').click();
  await button(page, 'Approve').click();

  await see(page, 'Nothing waits for you');
  await Promise.all([first, second, third].map((id) => reaches(id, 'completed')));
  assert.deepEqual((await instance(first)).output.answer, { ok: true });
  assert.deepEqual((await instance(second)).output.answer, { ok: false, note: 'no receipt' });
  assert.equal((await instance(third)).output.answer, 'rejected');
});
