// Tests that the console says why an instance has ended, and that each repair does what its dialog has announced.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before, test } from 'node:test';
import { assertAccessible, button, link, openConsole, picture, see, startBrowser, startNode, until, visit } from './harness.mjs';

const CATALOG = `
  workflow refund { steps {
    task hold: http.post { url: "URL/200" } undo { task free: http.post { url: "URL/200" } }
    commit
    wait settled: signal("settled") with { timeout: 1d }
  } }
  workflow order { steps {
    task charge: http.post { url: "URL/200" } undo { task repay: http.post { url: "URL/200" } }
    task ship: http.post { url: "URL/200" }
  } }
  workflow booking { steps {
    task room: core.echo undo { task free: core.echo }
    if input.full { fail sold_out: "full" } else { task card: core.fail { retryable: false } }
  } }
  workflow payouts { steps {
    foreach each: n in [1, 2] with { parallel: 2, keep_going: 2 } { task transfer: http.post { url: "URL/504" } }
  } }
  workflow batch { steps { foreach each: n in [1] { workflow money: payment } } }
  workflow watch { steps { wait end: signal("end") while { task poll: core.fail { retryable: false } } } }
  workflow payment { task charge: core.fail { code: "down", until_attempt: 1 } }
  workflow claim { steps { escalate review: "suspicious" } }
  workflow plain { task once: core.fail { code: input.code, until_attempt: 1 } }
  workflow idle { wait go: signal("go") }`;

const requests = [];
const partner = createServer((request, response) => {
  requests.push(request.url);
  response.writeHead(Number(request.url.slice(1))).end();
});
let node;
let browser;

before(async () => {
  await once(partner.listen(0, '127.0.0.1'), 'listening');
  [node, browser] = await Promise.all([startNode(), startBrowser()]);
  await node.apply(CATALOG.replaceAll('URL', `http://127.0.0.1:${partner.address().port}`));
});

after(() => Promise.all([browser?.close(), node?.stop(), partner.close()]));

const open = (t, path, key = node.key) => openConsole(t, browser, `${node.url}#/${path}`, key);
const instance = (id) => node.call('GET', `instances/${id}`);
const list = async (query) => (await node.call('GET', `instances?limit=1000&${query}`)).instances;
const run = async (workflow, input = {}, query = 'wait=result') =>
  (await node.call('POST', `workflows/${workflow}/run?${query}`, input)).instances[0];
const many = (length, ...start) => Promise.all(Array.from({ length }, () => run(...start)));
const sent = (path) => requests.filter((it) => it === path).length;
const dialog = (page) => page.getByRole('dialog');
const press = (page, name) => button(dialog(page), name).click();
const row = (page, name) => dialog(page).getByRole('row', { name }).first().waitFor();
const accept = (page) => dialog(page).getByLabel('I accept the marked effects').check();
const shows = (page, status) => page.locator('.page-head .badge', { hasText: status }).waitFor();

async function waitingRefund() {
  const id = await run('refund', {}, '');
  await until('the refund waits', async () => (await instance(id)).reason?.task_definition_id === 'settled');
  return id;
}

test('announces that a cancellation leaves a dead letter, names who cancelled, and asks before a retry', async (t) => {
  const id = await waitingRefund();
  const page = await open(t, `instances/${id}`, await node.newKey('olga', 'operator'));

  await button(page, 'Cancel').click();
  await row(page, 'the instance ends as failed, and is a dead letter');
  assert.doesNotMatch(await dialog(page).innerText(), /will be undone/);
  await assertAccessible(page);
  await picture(page, 'cancel');
  await press(page, 'Cancel the instance');

  await shows(page, 'failed');
  await link(page, 'cancelled by olga').waitFor();
  await see(page.getByRole('region', { name: 'Troubles' }), 'at hold');
  await assertAccessible(page);
  await picture(page, 'troubles');
  await button(page, 'Retry').click();
  await button(dialog(page), 'Retry').waitFor();
  assert.equal((await instance(id)).status, 'failed');
  await press(page, 'Close');

  await button(page, 'Discard').click();
  await row(page, /hold its effect is abandoned/);
  assert.ok(await button(dialog(page), 'Discard').isDisabled());
  await accept(page);
  await press(page, 'Discard');
  await see(page, 'it cannot be retried');
});

test('counts the cancellations that leave dead letters apart', async (t) => {
  const [first] = await Promise.all([waitingRefund(), waitingRefund(), waitingRefund()]);
  const page = await open(t, 'instances?workflow=refund&status=running');

  await page.getByLabel(`Select ${first}`).check();
  await button(page, 'Cancel 1 selected').click();
  await see(page, '0 would be cancelled, 1 would end as failed, 0 refused');
  await press(page, 'Cancel');
  await see(page, '0 cancelled, 1 ended as failed, 0 refused');
  await press(page, 'Close');
  await button(page, 'Act on all that match').click();
  await press(page, 'Cancel');
  await see(page, '0 would be cancelled, 2 would end as failed, 0 refused');
  await press(page, 'Cancel them');

  await see(page, '0 cancelled, 2 ended as failed, 0 refused');
});

test('restarts a completed instance only after its repeated effects are accepted', async (t) => {
  const id = await run('order');
  const page = await open(t, `instances/${id}`);

  await button(page, 'Restart').click();
  await row(page, 'charge its effect can happen twice (needs acceptance)');
  assert.ok(await button(dialog(page), 'Restart').isDisabled());
  await assertAccessible(page);
  await picture(page, 'repair', { docs: 'light' });
  await accept(page);
  await press(page, 'Restart');

  await until('the new instance is shown', () => !page.url().includes(id));
  await until('both have completed', async () => (await list('workflow=order&status=completed')).length === 2);
});

test('leaves out the instances whose effects are not accepted', async (t) => {
  await node.apply(`workflow mailing { steps { if input.send { task mail: http.post { url: "http://127.0.0.1:${partner.address().port}/201" } } } }`);
  await Promise.all([true, false, false].map((send) => run('mailing', { send })));
  const page = await open(t, 'instances?workflow=mailing&status=completed');

  await button(page, 'Act on all that match').click();
  await press(page, 'Restart');
  await see(page, /^2 would be restarted, 1 refused$/);
  await picture(page, 'restart-all');
  await accept(page);
  await see(page, /^3 would be restarted, 0 refused$/);
  await dialog(page).getByLabel('I accept').uncheck();
  await see(page, /^2 would be restarted, 1 refused$/);
  await press(page, 'Restart them');

  await see(page, /^2 restarted, 1 refused$/);
  assert.equal(sent('/201'), 1);
});

test('supplies a result on the page of an element, and says first that another element is sent again', async (t) => {
  const id = await run('payouts');
  const element = (await list(`parent=${id}`)).find((it) => it.parent_task === 'each[1]');
  const before = sent('/504');
  const page = await open(t, `instances/${element.workflow_instance_id}`);

  await button(page, 'Supply a result').click();
  await see(dialog(page), 'Supply a result for each[1].transfer');
  await dialog(page).getByLabel('Result').fill('{"status": 200}');
  await press(page, 'Dry run');
  await row(page, /^each\[0\].transfer is sent again/);
  assert.equal(sent('/504'), before);
  await press(page, 'Continue');

  await until('the other element is sent again', () => sent('/504') === before + 1);
});

test('repairs a step in a child of an element, and one in the block of a wait', async (t) => {
  const [batch, watch] = [await run('batch'), await run('watch')];
  const [child] = await list('workflow=payment');
  const page = await open(t, `instances/${child.workflow_instance_id}`);

  await button(page, 'Skip the step').click();
  await see(dialog(page), 'Skip each[0].money.charge');
  await press(page, 'Skip');
  await until('the parent has completed', async () => (await instance(batch)).status === 'completed');

  await visit(page, `instances/${watch}?step=poll`);
  await button(page.getByRole('complementary', { name: 'Step poll' }), 'Skip the step').click();
  await press(page, 'Skip');
  await shows(page, 'running');
});

test('leads from a failed child to the repair of its parent', async (t) => {
  const id = await run('batch');
  const page = await open(t, 'failures?workflow=payment');

  await link(page, 'down').click();
  await see(page, 'An instance leaves its cause when it is retried');
  await link(page, 'payment').first().click();
  await link(page, 'Repair that instance').click();
  await page.waitForURL(new RegExp(id));
  await visit(page, 'failures?workflow=payment');
  await link(page, 'down').click();
  await button(page, 'Act on all that match').click();
  await see(page, /^1 would be retried/);
  await press(page, 'Retry them');

  await until('the parent has completed', async () => (await instance(id)).status === 'completed');
});

test('tells intended ends from accidents, and links a restart to its successor', async (t) => {
  const [full] = await Promise.all([true, false, false].map((it) => run('booking', { full: it })));
  const page = await open(t, 'failures?workflow=booking');
  await see(page, /Recently: fail sold_out/);
  await visit(page, 'instances?workflow=booking');

  await page.getByLabel('Reason of the end').selectOption('An accident');
  await see(page, /^2 instances$/);
  await see(page, /^step card failed/);
  await assertAccessible(page);
  await picture(page, 'accidents');
  await page.getByLabel('Select all loaded rows').check();
  await button(page, 'Restart 2 selected').click();
  await press(page, 'Restart');
  await see(page, /^2 restarted, 0 refused$/);
  assert.equal(await dialog(page).getByRole('cell', { name: /^Successor/ }).getByRole('link').count(), 2);
  await picture(page, 'successors');
  await press(page, 'Close');

  await visit(page, `instances/${full}`);
  await link(page, 'fail sold_out').click();
  await see(page, /^1 instance$/);
  await node.call('POST', `instances/${full}/restart`, {});
  await page.getByLabel(`Select ${full}`).check();
  await button(page, 'Restart 1 selected').click();
  await see(page, /^0 would be restarted, 1 refused$/);
  assert.equal(await button(dialog(page), 'Restart').count(), 0);
});

test('draws an escalation, and filters the dead letters by it', async (t) => {
  const id = await run('claim');
  const page = await open(t, 'dead-letters?end_reason=escalate');

  await link(page, 'suspicious').click();
  await page.getByRole('cell', { name: 'escalate review' }).waitFor();
  await link(page, id).click();

  await see(page.locator('.graph-node.last'), 'escalates with "suspicious"');
  assert.equal(await button(page, 'Supply a result').count(), 0);
});

test('discards only the dead letters that the dry run has counted', async (t) => {
  await many(3, 'plain', { code: 'early' });
  const page = await open(t, 'dead-letters?workflow=plain&error_code=early');

  await button(page, 'Discard all').click();
  await see(page, /^3 would be discarded, 0 refused$/);
  await many(2, 'plain', { code: 'early' });
  await press(page, 'Discard them');

  await see(page, /^3 discarded, 0 refused$/);
  assert.equal((await node.call('GET', 'dead-letters/instances?error_code=early')).instances.length, 2);
});

test('notices that somebody else has discarded a dead letter', async (t) => {
  const [first, second] = await many(2, 'plain', { code: 'gone' });
  const page = await open(t, 'dead-letters?error_code=gone');

  await link(page, first).waitFor();
  await node.call('POST', 'dead-letters/discard', { instances: [first] });
  await link(page, first).waitFor({ state: 'detached' });
  await link(page, second).click();
  await button(page, 'Retry').waitFor();
  await node.call('POST', 'dead-letters/discard', { instances: [second] });

  await button(page, 'Retry').waitFor({ state: 'detached' });
});

test('shows the warning of a mistyped signal in its dry run', async (t) => {
  await run('idle', {}, '');
  const page = await open(t, 'instances?workflow=idle');

  await button(page, 'Act on all that match').click();
  await press(page, 'Signal');
  await dialog(page).getByLabel('Name').fill('og');
  await press(page, 'Dry run');

  await see(dialog(page).locator('.callout.warn'), /'og'/);
});
