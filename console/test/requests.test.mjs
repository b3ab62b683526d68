// Tests that an operator finds the requests that nothing has used, and that approvers see the signals that wait.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { assertAccessible, button, link, openConsole, picture, see, startBrowser, startNode, until, visit } from './harness.mjs';

const CATALOG = `
  rule pay { when type == "payment"  signal order.paid { amount: amount } with { key: order } }
  workflow order { wait payment: signal("paid") }
  workflow claim { steps {
    wait check: signal("approved") with { roles: ["claims"], separate: false }
    wait objection: signal("withdrawn") with { timeout: 1d }
  } }
  workflow invoice { key input.number with { once: 1d }  task note: core.echo }
  workflow flaky { task once: core.fail { until_attempt: 1 } }`;

let node;
let browser;

before(async () => {
  [node, browser] = await Promise.all([startNode(), startBrowser()]);
  await node.apply(CATALOG);
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const open = (t, path, key = node.key) => openConsole(t, browser, `${node.url}#/${path}`, key, { viewport: { width: 1280, height: 720 } });
const dialog = (page) => page.getByRole('dialog');
const press = (page, name) => button(dialog(page), name).click();
const run = async (workflow, key) => (await node.call('POST', `workflows/${workflow}/run?business_key=${key}`, {})).instances[0];
const status = async (id) => (await node.call('GET', `instances/${id}`)).status;
const payment = (order, amount = 10) => ({ type: 'payment', order, amount });
const listed = async (query = '') => (await node.call('GET', `dead-letters/requests?limit=1000&${query}`)).requests;

async function pay(...payments) {
  const known = (await listed()).length;
  await node.call('POST', 'messages', payments);
  await until('the payments are listed', async () => (await listed()).length === known + payments.length);
}

test('finds a payment that came too late, leads to its order, and delivers it to the restart', async (t) => {
  const order = await run('order', 'A-17');
  await node.call('POST', `instances/${order}/cancel`);
  await pay(payment('A-17', 49.95));
  const page = await open(t, 'overview', await node.newKey('olga', 'operator'));
  await link(page, '1 dead letter').click();
  await button(page, 'Last hour').click();
  await see(page, 'Only the workflow and the key filter these requests.');
  await visit(page, 'dead-letters?search=A-17');
  await link(page, 'Signal paid: unmatched').waitFor();
  await assertAccessible(page);
  await picture(page, 'request-causes');
  await link(page, 'Signal paid: unmatched').click();
  await link(page, 'Signal paid').waitFor();
  await assertAccessible(page);
  await picture(page, 'requests');
  await link(page, 'Signal paid').click();
  await see(page.getByRole('group', { name: 'Payload' }), '49.95');
  await see(page.getByRole('row', { name: /order · A-17/ }), 'cancelled');
  await assertAccessible(page);
  await picture(page, 'request');

  await button(page, 'Deliver again').click();
  await press(page, 'Deliver');
  await see(dialog(page), '0 delivered, 1 refused');
  await assertAccessible(page);
  await picture(page, 'refused-request');
  await press(page, 'Close');
  await link(page, 'order · A-17').click();
  await page.getByRole('note', { name: 'Unused requests' }).waitFor();
  await picture(page, 'instance-with-request');
  const successor = (await node.call('POST', `instances/${order}/restart`, {})).workflow_instance_id;
  await link(page.getByRole('note', { name: 'Unused requests' }), 'Signal paid').click();
  await button(page, 'Deliver again').click();
  await press(page, 'Deliver');

  await see(dialog(page), '1 delivered, 0 refused');
  await press(page, 'Close');
  await see(page, 'This request has left the list');
  await until('the order is paid', async () => (await status(successor)) === 'completed');
});

test('delivers the selected requests, and discards only those that it has counted', async (t) => {
  await pay(payment('B-1'), payment('B-2'), payment('B-3'));
  const order = await run('order', 'B-1');
  const page = await open(t, 'dead-letters/requests?kind=signal');
  for (const name of [/B-1/, /B-2/]) await page.getByRole('row', { name }).getByRole('checkbox').check();

  await button(page, 'Deliver 2 selected').click();
  await press(page, 'Deliver');
  await see(dialog(page), '1 delivered, 1 refused');
  await see(dialog(page).getByRole('table'), 'B-2');
  await press(page, 'Close');
  await button(page, 'Discard all').click();
  await see(dialog(page), 'Discard 2 requests');
  await pay(payment('B-4'));
  await press(page, 'Discard');

  await see(dialog(page), '2 discarded, 0 refused');
  assert.deepEqual((await listed()).map((it) => it.business_key), ['B-4']);
  await until('the order is paid', async () => (await status(order)) === 'completed');
});

test('shows the input of a skipped start, but not to a user who may not read data', async (t) => {
  for (const total of [100, 4711]) await node.call('POST', 'workflows/invoice/run', { number: 'R-1', total });
  const [{ id }] = await listed('kind=start');
  const { key } = await node.call('POST', 'tokens', { client: 'auditor', roles: ['viewer'], scope: { hide_data: true } });

  const page = await open(t, `dead-letters/requests/${id}`);
  const hidden = await open(t, `dead-letters/requests/${id}`, key);

  await see(page.getByRole('group', { name: 'Payload' }), '4711');
  await link(page, 'invoice · R-1').waitFor();
  await see(hidden, 'Hidden, because you may not read data.');
  assert.doesNotMatch(await hidden.locator('main').innerText(), /4711|Discard/);
  await visit(hidden, 'dead-letters');
  await link(hidden, 'Start: input_differs').waitFor();
});

test('shows a withdrawal to the approver, and on the page of the instance', async (t) => {
  const claim = await run('claim', 'C-1');
  const page = await open(t, 'inbox');
  await button(page, 'Approve').waitFor();
  const note = page.getByRole('note', { name: 'Waiting signals' });

  await node.call('POST', `instances/${claim}/signals`, { name: 'withdrawn', payload: { why: 'found it' } });

  await see(note, 'found it');
  await see(page, 'Has arrived: withdrawn');
  await assertAccessible(page);
  await picture(page, 'withdrawal');
  await link(page, 'Open the instance').click();
  await page.getByRole('tab', { name: 'Graph' }).waitFor();
  await see(note, 'withdrawn');
  await assertAccessible(page);
});

test('continues a delivery and follows a retry after the node has crashed', async (t) => {
  const keys = Array.from({ length: 250 }, (_, n) => `D-${n}`);
  await node.call('POST', 'dead-letters/requests/discard', { ids: (await listed()).map((it) => it.id) });
  await pay(...keys.map((it) => payment(it)));
  for (const key of keys) await run('order', key);
  await Promise.all(keys.slice(0, 20).map(() => node.call('POST', 'workflows/flaky/run?wait=result', {})));
  const [page, retrying] = [await open(t, 'dead-letters/requests'), await open(t, 'dead-letters?workflow=flaky')];
  await button(retrying, 'Retry all').click();
  await retrying.getByLabel('Instances per second').fill('1');
  await button(page, 'Deliver all').click();
  await see(dialog(page), 'Deliver 250 requests');
  await press(retrying, 'Retry them');
  await see(dialog(retrying), 'The cluster runs the action.');
  let batches = 0;
  let restart;
  await page.route('**/requests/deliver', async (route) => {
    if (++batches === 2) restart = await node.crash();
    await route.continue();
  });

  await press(page, 'Deliver');
  await see(dialog(page), 'The node does not answer');
  await see(dialog(page), '200 delivered, 0 refused, 50 left');
  node = await restart();
  await press(page, 'Continue');

  await see(dialog(page), '250 delivered, 0 refused');
  await see(dialog(retrying), /^completed$/);
  assert.deepEqual(await listed(), []);
  assert.deepEqual((await node.call('GET', 'dead-letters')).causes, []);
  await until('all orders are paid', async () => (await node.call('GET', 'instances?workflow=order&status=running')).instances.length === 0);
});
