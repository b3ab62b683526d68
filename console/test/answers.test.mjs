// Tests that an answer reaches only the wait that the user has seen, and that a restart pays nothing twice unasked.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { assertAccessible, button, openConsole, picture, see, startBrowser, startNode, until } from './harness.mjs';

const CATALOG = `
workflow claim {
  wait refund: signal("approved") with { roles: ["claims"] }
  wait voucher: signal("approved") with { roles: ["claims"] }
  wait gift: signal("approved") with { roles: ["claims"] }
}
workflow build {
  wait deposit: signal("approved") with { roles: ["building"], separate: false }
  wait rest: signal("approved") after deposit with { roles: ["building"] }
}
workflow expenses {
  repeat claims: until claims.round == 2 with { max: 2 } {
    wait review: approval("approved") with { roles: ["finance"], show: { amount: claims.round * 4711, why: input.why } }
  }
}
rule booked { when booked == true  emit "booked" }
workflow account {
  repeat life: until life.round == 9 with { max: 9 } {
    carry total: 0 then life.total + 1
    wait paid: signal("paid")
    task book: message.send { message: { booked: true } } after paid
    task tell: core.fail { code: "down", retryable: false } after book
  }
}`;

let node;
let browser;

before(async () => {
  node = await startNode();
  browser = await startBrowser();
  await node.apply(CATALOG);
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const open = (t, path, key = node.key) => openConsole(t, browser, `${node.url}#/${path}`, key);
const inbox = async (t, role) => open(t, 'inbox', await node.newKey(role, 'client', 'viewer', role));
const run = async (workflow, input = {}) => (await node.call('POST', `workflows/${workflow}/run`, input)).instances[0];
const instance = (id) => node.call('GET', `instances/${id}`);
const waiting = async (id) => (await instance(id)).awaited_signals?.map((it) => it.task_definition_id);

test('answers the chosen one of several waits for the same signal', async (t) => {
  const id = await run('claim');
  const page = await inbox(t, 'claims');

  await page.getByRole('button', { name: /voucher/ }).click();
  await button(page, 'Approve').click();
  await see(page, 'Your answer was sent');
  assert.deepEqual(await waiting(id), ['refund', 'gift']);

  await page.goto(`${node.url}#/instances/${id}`);
  await button(page, 'Signal').click();
  await page.getByRole('dialog').getByLabel('Step').selectOption({ label: 'gift' });
  await button(page, 'Send').click();
  await see(page, 'The signal approved was sent');
  assert.deepEqual(await waiting(id), ['refund']);
});

test('does not give a late answer to the next wait', async (t) => {
  const id = await run('build');
  const page = await inbox(t, 'building');
  // A colleague answers while the request of the page is on its way.
  await page.route('**/signals', async (route) => {
    await node.call('POST', `instances/${id}/signals`, { name: 'approved', step: 'deposit' });
    await route.continue();
  });

  await button(page, 'Approve').click();

  await see(page, 'Your answer was not used');
  assert.equal(await button(page, 'Approve').count(), 0);
  assert.deepEqual(await waiting(id), ['rest']);
});

test('shows the values of each round in the inbox and in the audit log', async (t) => {
  const why = `${'taxi '.repeat(60)}<b>and a yacht</b>`;
  await run('expenses', { why });
  const page = await inbox(t, 'finance');
  const question = page.getByRole('group', { name: 'To decide' });

  await see(question, '4711');
  await see(question, why);
  await picture(page, 'shown');
  await button(page, 'Approve').click();
  await see(question, '9422');

  await until('the answer is recorded', async () => (await node.text('GET', 'audit?after=0')).includes('yacht'));
  const audit = await open(t, 'audit');
  await button(audit.getByRole('row', { name: /yacht/ }), 'Show').click();
  await see(audit.getByRole('dialog'), '"amount":4711');
  await assertAccessible(audit);
  await picture(audit, 'record');
});

test('names uncounted effects, and lets a restart take a withheld signal', async (t) => {
  const id = await run('account');
  const page = await open(t, `instances/${id}`);
  const headers = { 'X-API-Key': node.key, 'Idempotency-Key': 'payment-1', 'Content-Type': 'application/json' };
  await fetch(`${node.url}api/v1/instances/${id}/signals`, { method: 'POST', headers, body: '{"name": "paid"}' });

  await see(page, /do not include their rounds: life\[\d\]\.book/);
  await button(page, 'Restart').click();
  await see(page.getByRole('dialog'), 'its signal is not sent again');
  await page.getByLabel('Take signals again').check();
  await picture(page, 'withheld');
  await page.getByLabel('I accept the marked effects').check();
  const restart = page.waitForResponse((it) => /"resend_signals":true.*"dry_run":false/.test(it.request().postData() ?? ''));
  await button(page.getByRole('dialog'), 'Restart').click();

  assert.equal((await restart).status(), 200);
});
