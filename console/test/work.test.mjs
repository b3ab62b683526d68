// Tests the pages for instances, approvals and dead letters, and the plain tables.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import {
  assertAccessible,
  buildPlugin,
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

let node;
let browser;

before(async () => {
  node = await startNode({ flags: await buildPlugin('Chatty') });
  browser = await startBrowser();
  await node.apply(await readFile(new URL('work.distric', import.meta.url), 'utf8'));
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const open = (t, path, key = node.key, options = {}) => openConsole(t, browser, `${node.url}#/${path}`, key, options);
const instance = (id) => node.call('GET', `instances/${id}`);
const reaches = (id, status) => until(`${id} is ${status}`, async () => (await instance(id)).status === status);
const run = async (workflow, input = {}, query = '') =>
  (await node.call('POST', `workflows/${workflow}/run?${query}`, input)).instances[0];
const send = async (message) => (await node.call('POST', 'messages', message)).instances[0];
const step = (page, id) => page.locator(`.graph-node[title^="${id} "]`);
const shows = (page, status) => page.locator('.page-head .badge', { hasText: status }).waitFor();
const dialog = (page) => page.getByRole('dialog');
const numbers = (count) => Array.from({ length: count }, (_, index) => index);

test('leads from a failed payment to its cause and its repair in five clicks', async (t) => {
  const id = await send({ kind: 'order', id: 'order-1042', amount: 129.9, items: numbers(12) });
  await reaches(id, 'failed');
  const page = await open(t, 'overview');

  await link(page.getByRole('navigation'), 'Dead letters').click();
  await see(page, 'the bank has declined the card');
  await assertAccessible(page);
  await picture(page, 'causes');
  await link(page, 'card_declined').click();
  await link(page, id).click();
  await see(page.getByRole('complementary', { name: 'Step charge' }), 'Earlier attempts');
  await see(page.getByRole('group', { name: 'Input' }), '129.9');
  await assertAccessible(page);
  await picture(page, 'failed-step');
  await button(page, 'Retry').click();
  await button(dialog(page), 'Retry').click();

  await shows(page, 'completed');
  await see(step(page, 'stock'), '12 of 12');
  assert.equal(await page.locator('.graph-canvas > svg path').count(), 7, 'the edge from check to close is implied');
  for (const view of ['Timeline', 'Table', 'Input and output']) {
    await page.getByRole('tab', { name: view }).click();
    await assertAccessible(page);
    await picture(page, view.split(' ')[0].toLowerCase());
  }
});

test('draws every status of a step and every kind of nesting', async (t) => {
  const page = await open(t, `instances/${await run('mixed')}`);

  const statuses = { done: 'completed', left_out: 'skipped', broken: 'failed', busy: 'running', unserved: 'waiting' };
  for (const [id, status] of Object.entries({ ...statuses, last: 'pending', other: 'skipped', outer: 'completed' })) {
    await page.locator(`.graph-node[title="${id} ${status}"]`).waitFor();
  }
  await see(step(page, 'way'), 'switch');
  await see(step(page, 'rounds'), 'round 2');
  await see(page, /Step 'unserved' waits for .*acme\.missing/);
  await assertAccessible(page);
  await picture(page, 'statuses');
  for (const [outer, nested] of [
    ['outer', 'outer[0]'],
    ['inner', 'outer[0].inner[1]'],
    ['child', 'ship'],
  ]) {
    await step(page, outer).click();
    await link(page, nested).click();
    await page.getByRole('heading', { level: 1, name: nested }).waitFor();
  }
  await step(page, 'pack').waitFor();
  await link(page, 'Open the parent').click();
  await step(page, 'child').waitFor();
});

test('draws instances that wait for their start, undo their tasks or were cancelled', async (t) => {
  const cancelled = await run('held');
  await node.call('POST', `instances/${cancelled}/cancel`);
  const page = await open(t, 'instances');

  for (const [id, status, title] of [
    [await send({ kind: 'later' }), 'pending', 'pack waiting'],
    [await run('undoing'), 'compensating', 'unbook waiting'],
    [cancelled, 'cancelled', 'go cancelled'],
    [await run('undone'), 'compensated', 'alert completed'],
  ]) {
    await visit(page, `instances/${id}`);
    await shows(page, status);
    await page.locator(`.graph-node[title="${title}"]`).waitFor();
    if (status === 'pending') assert.equal(await page.locator('.graph-node.taken').count(), 0);
  }
  await picture(page, 'compensated');
  await visit(page, 'instances');
  await see(page.getByRole('table'), 'compensating');
  await assertAccessible(page);
  await picture(page, 'instances');
});

test('shows the log lines of each attempt', async (t) => {
  const page = await open(t, `instances/${await run('chatty')}`);

  await see(page.locator('.panel-section > .log'), 'info the bank has accepted the payment');
  await see(page.locator('.attempt .log'), 'warn the bank answers <b>busy</b>');
  await picture(page, 'log');
  await button(page.locator('.attempt'), 'Open the log (1 line)').click();
  await see(page.locator('.log-rows'), 'the bank answers <b>busy</b>');
  await page.getByLabel('Attempt').selectOption('Last attempt (2)');
  await see(page.locator('.log-rows'), 'the bank has accepted the payment');
});

test('leads from a worker to its running task, and shows new log lines', async (t) => {
  const id = await run('endless');
  t.after(() => node.call('POST', `instances/${id}/cancel`));
  const page = await open(t, '');

  await page.getByRole('table', { name: 'Running tasks' }).getByRole('link', { name: 'talk' }).click();

  const lastLine = page.locator('.panel-section > .log li').last();
  const lastRound = async () => Number(/round (\d+)/.exec(await lastLine.innerText())[1]);
  const shown = await lastRound();
  await until('a new line is shown', async () => (await lastRound()) > shown);
});

test('counts the elements of a loop, and is usable by keyboard', async (t) => {
  const page = await open(t, `instances/${await run('long_loop', { numbers: numbers(800) })}`);
  await see(step(page, 'each'), '37 of 800');
  await link(page, 'each[37]').press('Enter');
  await see(page, "Step 'each[37].gate' waits for the signal 'open'");

  await visit(page, `instances/${await run('undone')}?step=book`);
  await step(page, 'book').press('ArrowDown');
  await page.getByRole('complementary', { name: 'Step pay' }).waitFor();
  await page.getByRole('tab', { name: 'Graph' }).press('ArrowRight');
  await page.getByRole('table', { name: 'Timeline' }).waitFor();
  assert.match(page.url(), /step=pay&view=timeline$/);
});

test('signals, moves, cancels, restarts and retries from a task', async (t) => {
  const [signalled, moved, failed] = [await run('held'), await run('held'), await run('flaky')];
  await node.apply('workflow held { wait go: signal("go")  task added: core.noop after go }');
  const page = await open(t, `instances/${signalled}`);

  await button(page, 'Signal').click();
  await page.getByLabel('Payload').fill('{"n": ');
  await button(page, 'Send').click();
  await see(dialog(page), 'The payload is not valid JSON');
  await assertAccessible(page);
  await picture(page, 'signal');
  await page.getByLabel('Payload').fill('{"n": 1}');
  await button(page, 'Send').click();
  await shows(page, 'completed');
  assert.deepEqual((await instance(signalled)).output, { got: { n: 1 } });

  await visit(page, `instances/${moved}`);
  await button(page, 'Move').click();
  await button(dialog(page), 'Move').click();
  await step(page, 'added').waitFor();
  await button(page, 'Cancel').click();
  await dialog(page).getByLabel('Reason').fill('ordered twice');
  await button(page, 'Cancel the instance').click();
  await see(page.locator('.callout'), 'ordered twice');
  await button(page, 'Restart').click();
  await button(dialog(page), 'Restart').click();
  await shows(page, 'running');
  assert.ok(!page.url().includes(moved));

  await visit(page, `instances/${failed}?step=first`);
  await button(page, 'Retry from here').click();
  await button(dialog(page), 'Retry').click();
  await shows(page, 'completed');
  assert.equal((await instance(failed)).tasks[0].attempt, 2);
});

test('offers each role exactly its actions and pages', async (t) => {
  const [running, failed] = [await run('held'), await run('flaky')];
  const repairs = ['Move', 'Discard', 'Restart', 'Retry', 'Retry from here', 'Discard all', 'Retry all'];
  const operator = ['Signal', 'Pause', 'Move', 'Cancel', ...repairs];
  const expected = {
    viewer: [],
    author: [],
    approver: [],
    'viewer,client': ['Start a workflow', 'Signal'],
    operator: ['Act on all that match', ...operator, 'Set a limit', 'New webhook'],
    admin: ['Act on all that match', 'Start a workflow', ...operator, 'Set a limit', 'New webhook', 'Keys', 'Audit log'],
  };
  for (const [roles, actions] of Object.entries(expected)) {
    const page = await open(t, 'schedules', await node.newKey(roles.replace(',', '-'), ...roles.split(',')));
    const offered = [];
    for (const [path, loaded] of [
      ['instances', 'Updated live'],
      [`instances/${running}`, "Step 'go' waits"],
      [`instances/${failed}`, '^core.fail$'],
      ['dead-letters?error_code=busy', failed],
      ['limits', 'No limits'],
      ['webhooks', 'No webhooks'],
    ]) {
      await visit(page, path);
      await see(page, new RegExp(loaded));
      const buttons = page.locator(':is(.page-head, .card-head) .button', { hasNotText: 'Failures over time' });
      offered.push(...(await buttons.allInnerTexts()));
    }
    offered.push(...(await page.getByRole('link', { name: /^(Keys|Audit log)$/ }).allInnerTexts()));
    assert.deepEqual(offered, actions, roles);
    await page.close();
  }
  await see(await open(t, 'instances', await node.newKey('shop', 'client')), 'Your roles do not allow this page');
});

test('keeps all digits of a typed number, and shows every JSON value', async (t) => {
  const page = await open(t, 'instances?workflow=echo');
  const digits = `0.${'1234567891'.repeat(10)}`;

  await button(page, 'Start a workflow').click();
  await dialog(page).getByLabel('Input').fill(`{"value": 9223372036854775807, "long": ${digits}, "power": 1.5e300}`);
  await picture(page, 'start');
  await button(page, 'Start').click();
  await see(page.getByRole('group', { name: 'Result' }), '9223372036854775807');
  assert.match(
    await node.text('GET', `instances/${page.url().split('/').at(-1)}`),
    /"input":\{"value": ?9223372036854775807,/,
  );
  await page.getByRole('tab', { name: 'Input and output' }).click();
  await see(page, digits);
  await see(page, '1.5e300');

  const large = { deep: JSON.parse(`${'['.repeat(60)}7${']'.repeat(60)}`), text: 'x'.repeat(1024 * 1024 - 200) };
  await visit(page, `instances/${await run('ship', large)}?view=data`);
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download all').click()]);
  assert.deepEqual(JSON.parse(await readFile(await download.path(), 'utf8')), large);
});

test('shows HTML as text, and follows links with any character in an id', async (t) => {
  const odd = '<img src=x>a/b%2F:|?#& 🙂';
  await send({ message_id: odd, kind: 'order', id: odd, amount: 1, items: [] });
  const page = await open(t, 'instances');

  await button(page, 'More filters').click();
  await page.getByLabel('Business key').fill(odd);
  await page.getByLabel('Business key').press('Enter');
  await until('the URL has the filter', () => page.url().includes('business_key'));
  await page.reload();
  await see(page, /^1 instance$/);
  await link(page, 'order').click();
  await link(page, odd).click();
  await page.reload();

  await page.getByRole('heading', { name: `Message ${odd}` }).waitFor();
  await link(page, 'placed').waitFor();
  assert.equal(await page.locator('main img').count(), 0);
  await assertAccessible(page);
  await picture(page, 'message');
  await link(page, '1 instance').click();
  await until('the instance is open', () => page.url().includes('#/instances/'));
  await link(page, odd).waitFor();
  await visit(page, `instances?message=${encodeURIComponent(odd)}`);
  await see(page, /^1 instance$/);
  await see(page.getByRole('table'), odd);
  await picture(page, 'filters');
});

test('shows times in local time or UTC, also on the axis and in reasons', async (t) => {
  const id = await run('payout', { amount: 2400, to: 'Lumen Books' }, 'business_key=payout-7');
  const { created_at: created, awaited_signals: waits } = await instance(id);
  const minute = (time, hours) =>
    new Date(Date.parse(time) + hours * 3_600_000).toISOString().slice(0, 16).replace('T', ' ');
  const end = Math.ceil(Date.parse(waits[0].until) / 1000) * 1000;
  const page = await open(t, `instances/${id}?view=timeline`, node.key, { timezoneId: 'Asia/Tokyo' });

  for (const [zone, hours] of [
    ['Local', 9],
    ['UTC', 0],
  ]) {
    await button(page, zone).click();
    await see(page.locator('.facts.across'), minute(created, hours));
    await see(page.locator('.timeline-legend'), minute(created, hours));
    await see(page.locator('.callout'), minute(new Date(end).toISOString(), hours));
  }
});

test('lets a user answer only their approvals, with a form for the declared payload', async (t) => {
  await run('contract');
  const id = await run(
    'payout',
    { amount: 18250.5, to: 'Harbour Supplies', invoice: 'R-2291' },
    'business_key=payout-8',
  );
  const page = await open(t, 'inbox', await node.newKey('maria', 'client', 'viewer', 'finance'));

  await page.getByRole('button', { name: 'payout-8' }).click();
  assert.equal(await page.getByRole('button', { name: 'contract' }).count(), 0);
  await page.getByLabel('limit').fill('12345678901234567.89');
  await page.getByLabel('way').selectOption('card');
  await visit(page, 'instances');
  await button(dialog(page), 'Cancel').click();
  await assertAccessible(page);
  await picture(page, 'inbox', { docs: 'dark' });
  await button(page, 'Approve').click();

  await page.getByRole('button', { name: 'payout-8' }).waitFor({ state: 'detached' });
  assert.ok(
    (await node.text('GET', `instances/${id}`)).includes('{"ok":true,"limit":12345678901234567.89,"way":"card"}'),
  );
});

test('leaves approvals out of the inbox of somebody whom they refuse', async (t) => {
  await node.apply(`workflow note {
    wait first: signal("checked") with { roles: ["audit"], separate: true }
    wait second: signal("checked") after first with { roles: ["audit"], separate: true }
  }`);
  const id = await run('note');
  const page = await open(t, 'inbox', await node.newKey('uma', 'client', 'viewer', 'audit'));

  await button(page, 'Send the answer').click();
  await until('the second step waits', async () => {
    return (await instance(id)).awaited_signals[0].task_definition_id === 'second';
  });
  await page.reload();

  await see(page, 'Nothing waits for you');
  await see(await open(t, 'inbox', await node.newKey('Uma', 'client', 'viewer', 'audit')), 'Nothing waits for you');
});

test('answers only one approval after a double click', async (t) => {
  await node.apply(`workflow release {
    wait go: signal("released") with { roles: ["shipping"], payload: { "note?": "string" } }
  }`);
  const first = await run('release');
  await until('the first one waits', async () => (await instance(first)).awaited_signals?.length);
  const second = await run('release');
  const page = await open(t, 'inbox', await node.newKey('sam', 'client', 'viewer', 'shipping'));
  await page.getByRole('button', { name: /^release/ }).nth(1).waitFor();

  await button(page, 'Send the answer').click();
  await page.locator(`aside a[href$="${second}"]`).waitFor();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await page.getByLabel('note').fill('read');
  await button(page, 'Send the answer').click();

  await reaches(second, 'completed');
  assert.match(await node.text('GET', `instances/${second}`), /"note":"read"/);
});

test('retries dead letters at a limited rate, with a result for each', async (t) => {
  await node.apply('workflow many { task once: core.fail { code: "down", until_attempt: 1 } }');
  const ids = await Promise.all(numbers(12).map(() => run('many', {}, 'wait=result')));
  const page = await open(t, 'dead-letters?workflow=many&step=once&error_code=down');

  await link(page, ids[0]).waitFor();
  await picture(page, 'letters');
  await page.getByLabel('Select all loaded rows').check();
  await button(page, 'Retry 12 selected').click();
  await see(page, /^12 would be retried, 0 refused$/);
  await page.getByLabel('Instances per second').fill('8');
  await node.call('POST', 'dead-letters/discard', { instances: ids.slice(0, 2) });
  const began = Date.now();
  await button(dialog(page), 'Retry').click();

  await see(page, /^10 retried, 2 refused$/);
  assert.ok(Date.now() - began >= 1250, 'six requests of two instances have five pauses');
  await assertAccessible(page);
  await picture(page, 'retry');
  await Promise.all(ids.slice(2).map((id) => reaches(id, 'completed')));
  await button(page, 'Close').click();
  await see(page, 'No dead letter has this cause');
});

test('creates and removes keys, webhooks and limits, and shows that in the audit log', async (t) => {
  const page = await open(t, 'schedules');
  await link(page, 'leap_day').waitFor();
  await picture(page, 'schedules');

  for (const [path, create, fields, row, remove] of [
    ['keys', 'New key', { Client: 'billing', Roles: 'client, viewer' }, 'billing', 'Revoke'],
    ['webhooks', 'New webhook', { URL: `${node.url}unused`, Events: 'node.failed' }, 'node.failed', 'Delete'],
    ['limits', 'Set a limit', { 'Task type': 'acme.slow', Starts: '10/1s' }, 'acme.slow', 'Remove'],
  ]) {
    await visit(page, path);
    await button(page, create).click();
    for (const [label, text] of Object.entries(fields)) await dialog(page).getByLabel(label).fill(text);
    await page.keyboard.press('Enter');
    if (path !== 'limits') {
      await see(dialog(page), /^(dk|whsec)_/);
      await button(page, 'Close').click();
    }
    const created = page.getByRole('row').filter({ hasText: row });
    await created.waitFor();
    await assertAccessible(page);
    await picture(page, path);
    await created.getByRole('button', { name: remove }).click();
    await button(dialog(page), remove).click();
    await created.waitFor({ state: 'detached' });
  }
  for (const [path, text] of [
    ['audit', /acme\.slow/],
    ['sources', 'No brokers'],
  ]) {
    await visit(page, path);
    await see(page.locator('main'), text);
    await assertAccessible(page);
    await picture(page, path);
  }
});
