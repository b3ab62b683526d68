// Tests that a form never outlives the selection or search that opened it, and that pages show the innermost cause.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { assertAccessible, button, link, openConsole, see, startBrowser, startNode, until, visit } from './harness.mjs';

const CATALOG = `
table blocked key card live
rule any { when kind == "x"  reply { ok: true } }
schedule yearly "0 0 1 1 *" run idle {}
workflow idle { wait end: signal("end") }
workflow application {
  key input.loan // intended: R490
  wait open: signal("withdrawn") while {
    task score: core.echo { points: input.amount / 10 }
    wait review: signal("reviewed") after score with { roles: ["risk"] }
  }
  state { points: score.result.points }
}
workflow payout {
  wait open: signal("withdrawn") while { task disburse: core.fail { code: "down", retryable: false } }
}`;

let node;
let browser;
const ids = {};

const open = (t, path, key = node.key) => openConsole(t, browser, `${node.url}#/${path}`, key);
const run = async (workflow, input = {}, query = '') =>
  (await node.call('POST', `workflows/${workflow}/run?${query}`, input)).instances[0];

before(async () => {
  node = await startNode();
  browser = await startBrowser();
  await node.apply(CATALOG);
  await node.apply('const LATER = 1');
  ids.failed = await run('payout', {}, 'wait=result');
  ids.idle = await run('idle');
  await node.call('PUT', 'tables/blocked/rows/c1', { card: 'c1' });
});

after(() => Promise.all([browser?.close(), node?.stop()]));

test('shows the input and state of the whole instance, and follows the search of the inbox', async (t) => {
  const waiting = async () => (await node.call('GET', 'instances?approvals=true')).instances;
  await run('application', { loan: 'L7', amount: 7000 });
  await until('L7 waits', async () => (await waiting()).length === 1);
  await run('application', { loan: 'L12', amount: 12340 });
  await until('L12 waits', async () => (await waiting()).length === 2);
  const page = await open(t, 'inbox', await node.newKey('rita', 'client', 'viewer', 'risk'));
  const form = page.getByRole('complementary', { name: 'Answer' });
  const search = page.getByLabel('Search the approvals');
  await see(form, '7000');

  await search.fill('nothing like this');
  await form.waitFor({ state: 'detached' });
  await search.fill('amount":12340');
  await see(form.getByRole('group', { name: 'State' }), '1234');
  await assertAccessible(page);
  await button(form, 'Send the answer').click();

  await until('one approval is left', async () => (await waiting()).length === 1);
  assert.equal((await waiting())[0].parent_input.loan, 'L7');
});

test('shows the state on the page of an instance', async (t) => {
  const id = await run('application', { loan: 'L13', amount: 770 });
  const page = await open(t, `instances/${id}?view=data`);

  await page.getByRole('heading', { name: 'State' }).waitFor();
  await see(page, 'points');
});

test('groups dead letters by the innermost step', async (t) => {
  const page = await open(t, 'dead-letters');

  await see(page, 'disburse');
  await link(page, 'down').click();
  await link(page, ids.failed).click();

  await see(page, 'The cause is the step disburse');
});

const ACTIONS = [
  ['dead-letters?workflow=payout', 'dead-letters', /^Retry all/],
  ['dead-letters?step=disburse&error_code=down', 'dead-letters?error_code=down', /^Discard 1 selected/, 'select'],
  ['instances?workflow=idle', 'instances', /^Start/],
  ['instances?workflow=idle', 'instances', /^Cancel 1/, 'select'],
  ['instances?workflow=idle', 'instances?status=running', /^Act on all/],
  ['instances/IDLE', 'instances/FAILED', /^Cancel/],
  ['instances/FAILED', 'instances/FAILED?view=table', /^Restart/],
  ['workflows/idle', 'workflows/payout', /^Start/],
  ['tables/blocked?key=c1', 'tables/blocked?key=c2', /^Delete row/],
  ['rules/any', 'rules/any?tab=try', /^Delete/],
  ['schedules', 'schedules?other', /^Run/],
  ['pauses', 'pauses?other', /^Pause/],
  ['versions/1', 'versions/1?from=0', /^Roll back/],
  ['keys', 'keys?other', /key/],
  ['webhooks', 'webhooks?other', /webhook/],
  ['limits', 'limits?other', /limit/i],
];

for (const [from, to, action, select] of ACTIONS) {
  test(`closes the form ${action} of ${from} at ${to}`, async (t) => {
    const address = (path) => path.replace('IDLE', ids.idle).replace('FAILED', ids.failed);
    const page = await open(t, address(from));
    if (select) await page.getByLabel('Select all loaded rows').check();
    await page.getByRole('main').getByRole('button', { name: action }).first().click();
    await page.getByRole('dialog').waitFor();

    await visit(page, address(to));

    await page.getByRole('dialog').waitFor({ state: 'detached' });
  });
}
