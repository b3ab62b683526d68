// Tests how operators find instances, act on filters, and repair single instances.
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

const LONG = '9007199254740993123';
const dunning = (grace, more = '') => `workflow dunning {
  key input.invoice // intended: R490
  labels { customer: input.customer, region: "eu" }
  ${more}
  wait end: signal("paid") ${more && 'after fee'} with { timeout: ${grace} }
  output { paid: end.result }
}`;
const trip = (task) => `workflow trip { key input.id with { on_running: "wait" }  task book: ${task} { code: "down", message: input.why } }`;
const CATALOG = `${dunning('1d')} ${trip('core.fail')}
  workflow stay { defaults { auto_undo: false }  task room: core.echo undo { task free: core.echo }  task card: core.fail after room }
  workflow outer { workflow inner: unserved }
  workflow unserved { task call: acme.missing }
  workflow pay {
    task note: core.echo { amount: input.amount }
    task charge: core.fail after note
    output { charged: charge.result }
  }`;

let node;
let browser;

before(async () => {
  [node, browser] = await Promise.all([startNode(), startBrowser()]);
  await node.apply(CATALOG);
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const open = (t, path, key = node.key) => openConsole(t, browser, `${node.url}#/${path}`, key);
const instance = (id) => node.call('GET', `instances/${id}`);
const run = async (workflow, input = {}, query = '') =>
  (await node.call('POST', `workflows/${workflow}/run?${query}`, input)).instances[0];
const fail = (workflow, input) => run(workflow, input, 'wait=result');
const invoices = (customer, count) =>
  Promise.all(
    Array.from({ length: count }, (_, index) => run('dunning', { customer, invoice: `${customer}-${index}` })),
  );
const count = async (query) => (await node.call('GET', `instances?limit=1000&${query}`)).instances.length;
const shows = (page, status) => page.locator('.page-head .badge', { hasText: status }).waitFor();
const dialog = (page) => page.getByRole('dialog');
const press = (page, name) => button(dialog(page), name).click();
const accept = (page) => dialog(page).getByLabel('I accept the marked effects').check();

async function enter(page, label, text) {
  await page.getByLabel(label, { exact: true }).fill(text);
  await page.keyboard.press('Enter');
}

test('finds instances by one text, by labels, and by their need of attention', async (t) => {
  const [[id]] = await Promise.all([invoices('ann', 2), invoices('anna', 1), run('outer')]);
  const page = await open(t, 'instances');
  await see(page, 'waits for a worker');
  await assertAccessible(page);
  await picture(page, 'reasons');

  await enter(page, 'Search', 'ANN');
  await see(page, /^3 instances$/);
  await enter(page, 'Search', id);
  await see(page, /^1 instance$/);
  await link(page, 'customer:ann').click();
  await see(page, /^2 instances$/);
  await button(page, 'More filters').click();
  await enter(page, 'Label', 'region:us');
  await button(page, 'Open').click();
  await see(page, 'No instance matches');
  await button(page, 'Remove the filter region:us').click();
  await see(page, /^2 instances$/);

  await button(page, 'Clear').click();
  await page.getByLabel('Needs attention').check();
  await link(page, 'dunning').first().waitFor({ state: 'detached' });
  await link(page, 'outer').click();
  await see(page.locator('.callout'), /of workflow 'unserved' waits for .*acme\.missing/);
  await link(page, 'Open this step').click();
  await page.getByRole('complementary', { name: 'Step call' }).waitFor();
});

test('acts on a filter only after a dry run with the same options', async (t) => {
  const [[id]] = await Promise.all([invoices('bo', 3), invoices('bob', 1)]);
  const page = await open(t, 'instances?label=customer:bo');

  await button(page, 'Act on all that match').click();
  await press(page, 'Signal');
  await dialog(page).getByLabel('Name').fill('paid');
  await press(page, 'Dry run');
  await button(page, 'Signal them').waitFor();
  await dialog(page).getByLabel('Payload').fill(LONG);
  await press(page, 'Dry run');
  await see(page, 'The action applies to 3 instances');
  assert.equal(await count('label=customer:bo&status=completed'), 0);
  await assertAccessible(page);
  await picture(page, 'dry-run');
  await press(page, 'Signal them');

  await see(page, /^3 signalled, 0 refused$/);
  assert.match(await node.text('GET', `instances/${id}`), new RegExp(`"paid": ?${LONG}`));
  assert.equal(await count('label=customer:bob&status=running'), 1);
});

test('finds a running action again and stops it, and lets a viewer only watch', async (t) => {
  await invoices('cy', 180);
  const page = await open(t, 'instances?label=customer:cy');
  const viewer = await open(t, 'schedules', await node.newKey('vera', 'viewer'));
  const refused = [];
  viewer.on('response', (response) => response.status() === 403 && refused.push(response.url()));

  await button(page, 'Act on all that match').click();
  await press(page, 'Cancel');
  await page.getByLabel('Instances per second').fill('1');
  await press(page, 'Cancel them');
  await button(page, 'Stop').waitFor();
  await visit(viewer, 'instances');
  await button(viewer, 'Show its progress').click();
  await viewer.getByRole('progressbar').waitFor();
  assert.equal(await viewer.getByRole('button', { name: /^(Stop|Act on all that match)$/ }).count(), 0);
  await press(page, 'Close');
  await button(page, 'Show its progress').click();
  await picture(page, 'progress');
  await press(page, 'Stop');

  await dialog(page).locator('.badge', { hasText: 'stopped' }).waitFor();
  const cancelled = await count('label=customer:cy&status=cancelled');
  assert.ok(cancelled < 180);
  await see(dialog(page), new RegExp(`^${cancelled} cancelled, 0 refused$`));
  await assertAccessible(page);
  assert.deepEqual(refused, []);
});

test('pauses an instance, and previews the move of one and of many', async (t) => {
  const [id] = await invoices('di', 3);
  await node.apply(dunning('9d', 'task fee: core.noop'));
  const page = await open(t, `instances/${id}`);

  await see(page, '1, latest is 2');
  await button(page, 'Pause').click();
  await dialog(page).getByLabel('Reason').fill('the customer has called');
  await press(page, 'Pause');
  await shows(page, 'paused');
  await see(page.locator('.callout'), 'the customer has called');
  await picture(page, 'paused');
  await visit(page, 'instances');
  await page.getByLabel('Paused', { exact: true }).check();
  await see(page, /^1 instance$/);
  await link(page, 'dunning').click();
  await button(page, 'Resume').click();
  await press(page, 'Resume');
  await button(page, 'Pause').waitFor();
  await button(page, 'Move').click();
  await page.getByRole('row', { name: 'fee is skipped' }).waitFor();
  await see(dialog(page), 'a timer changes');
  await assertAccessible(page);
  await picture(page, 'move');
  await page.getByLabel('New steps to run').fill('fee');
  await press(page, 'Dry run');
  await page.getByRole('row', { name: 'fee starts' }).waitFor();
  assert.equal((await instance(id)).workflow_version, 1);
  await press(page, 'Move');
  await page.locator('.graph-node[title="fee completed"]').waitFor();

  await visit(page, 'instances?workflow=dunning&label=customer:di');
  await button(page, 'Act on all that match').click();
  await press(page, 'Move');
  await see(page, /^2 would be moved, 1 unchanged, 0 refused$/);
  await page.getByRole('row', { name: /fee is skipped 2/ }).waitFor();
  await picture(page, 'move-all');
  await press(page, 'Move them');
  await see(page, /^2 moved, 1 unchanged, 0 refused$/);
});

test('gives a loop its carried value, and shows what a retry from the loop forgets', async (t) => {
  const tally = (carry) => `workflow tally {
    repeat r: until r.round == 2 with { max: 9 } { ${carry} wait w: signal("go") }
    task last: core.fail after r
  }`;
  await node.apply(tally(''));
  const id = await run('tally');
  await node.apply(tally('carry a: 0 then r.a  carry b: 0 then r.b'));
  const page = await open(t, `instances/${id}`);

  await button(page, 'Move').click();
  await see(dialog(page), "adds the carried value 'a'");
  await page.getByLabel('Carried values').fill('r.a=max(1, 2)\nr.b=3');
  await press(page, 'Dry run');
  await page.getByRole('row', { name: "r a carried value changes gets the value 'b'" }).waitFor();
  await press(page, 'Move');
  await dialog(page).waitFor({ state: 'detached' });
  for (let i = 0; i < 2; i++) await node.call('POST', `instances/${id}/signals`, { name: 'go' });
  await shows(page, 'failed');

  await visit(page, `instances/${id}?step=r`);
  await button(page, 'Retry from here').click();
  await page.getByRole('row', { name: /^r a carried value begins again.* r\.a/ }).waitFor();
  await assertAccessible(page);
  assert.equal((await instance(id)).status, 'failed');
  await accept(page);
  await press(page, 'Retry');
  await shows(page, 'running');
});

test('lists the effects that stand, and undoes them before a new start', async (t) => {
  const id = await fail('stay');
  const page = await open(t, `instances/${id}`);
  await see(page.locator('.callout'), /Not undone: room/);
  await button(page, 'Show the effects').click();
  await page.getByRole('row', { name: /room certain .* free/ }).waitFor();
  await assertAccessible(page);

  await button(page, 'Restart').click();
  await dialog(page).getByLabel('First run the undo tasks').check();
  await page.getByRole('row', { name: 'room will be undone by free' }).waitFor();
  await press(page, 'Restart');

  await until('the new instance is shown', () => !page.url().includes(id));
  const { status, standing_effects: effects } = await instance(id);
  assert.equal(status, 'cancelled');
  assert.ok(!effects.listed.some((it) => it.step === 'room'));
});

test('undoes a dead letter behind its point of no return, and tells of a skipped start', async (t) => {
  await node.apply(`workflow visit {
    key input.id with { once: 1d }
    steps { task room: core.echo undo { task free: core.echo }  commit  fail card: "declined" }
  }`);
  const id = await fail('visit', { id: 'v' });
  const page = await open(t, 'instances?workflow=visit');

  await button(page, 'Start a workflow').click();
  await dialog(page).getByLabel('Workflow').fill('visit');
  await dialog(page).getByLabel('Input').fill('{"id": "v", "nights": 2}');
  await press(page, 'Start');
  await see(page, /Nothing was started.* Its input differs/);

  await button(page, 'Undo').click();
  await dialog(page).getByRole('row', { name: /free/ }).first().waitFor();
  assert.equal((await instance(id)).status, 'failed');
  await press(page, 'Run the undos');
  await shows(page, 'cancelled');
  assert.deepEqual((await instance(id)).standing_effects.listed, []);
});

test('skips a step, supplies a result, and restarts with a changed input', async (t) => {
  const [skipped, supplied, replaced] = await Promise.all([1, 2, 3].map(() => fail('pay', `{"amount": ${LONG}}`)));
  const page = await open(t, `instances/${skipped}`);

  await button(page, 'Skip the step').click();
  await page.getByRole('row', { name: /^charge lacks values that later steps read/ }).waitFor();
  await accept(page);
  await press(page, 'Skip');
  await shows(page, 'completed');
  await visit(page, `instances/${skipped}?step=note`);
  await see(page.getByRole('group', { name: 'Input' }), LONG);

  await visit(page, `instances/${supplied}`);
  await button(page, 'Supply a result').click();
  await dialog(page).getByLabel('Result').fill(`{"id": ${LONG}}`);
  await press(page, 'Dry run');
  await press(page, 'Continue');
  await shows(page, 'completed');
  assert.match(await node.text('GET', `instances/${supplied}`), new RegExp(`"charged": ?\\{"id": ?${LONG}`));

  await visit(page, `instances/${replaced}`);
  await button(page, 'Restart').click();
  await button(dialog(page), 'Restart').waitFor();
  const input = dialog(page).getByLabel('Input');
  await input.fill((await input.inputValue()).replace('{', '{"fee": 1.25,'));
  await press(page, 'Dry run');
  await press(page, 'Restart');
  await until('the new instance is shown', () => !page.url().includes(replaced));
  const started = await node.text('GET', `instances/${page.url().split('/').at(-1)}`);
  assert.match(/"input":\{.*?\}/.exec(started)[0], new RegExp(`^(?=.*"fee": ?1.25)(?=.*"amount": ?${LONG})`));

  await visit(page, `instances/${replaced}`);
  await see(page, 'it cannot be retried');
  assert.equal(
    await page
      .locator('.page')
      .getByRole('button', { name: /retry|move|skip|restart|discard/i })
      .count(),
    0,
  );
});

test('filters dead letters, and moves and retries those that match', async (t) => {
  const tenants = ['acme', 'acme', 'lumen', 'lumen'];
  const ids = await Promise.all(tenants.map((it, index) => fail('trip', { id: `t-${index}`, why: `${it} is down` })));
  await node.apply('workflow trip { key input.id with { on_running: "wait" }  task book: core.fail { code: "down", until_attempt: 1 } }');
  const page = await open(t, 'dead-letters');

  await enter(page, 'Message contains', 'ACME');
  await page.getByRole('row', { name: /acme is down 2/ }).waitFor();
  await link(page, 'down').click();
  await page.getByRole('cell', { name: 't-1', exact: true }).waitFor();
  await assertAccessible(page);
  await picture(page, 'filtered-letters');
  await page.getByLabel('Failed before').fill('2020-01-01T00:00');
  await see(page, 'No dead letter matches');
  await page.getByLabel('Failed before').fill('');
  await button(page, 'Move and retry all').click();
  await press(page, 'Move and retry them');
  await see(page, /^2 moved and retried, 0 refused$/);
  await press(page, 'Close');
  await until('both have completed', async () => (await count('workflow=trip&status=completed')) === 2);

  await visit(page, `instances/${ids[2]}`);
  await button(page, 'Move and retry').waitFor();
  await picture(page, 'outdated');
  await button(page, 'Move and retry').click();
  await press(page, 'Move and retry');
  await shows(page, 'completed');

  await visit(page, 'dead-letters?search=t-3');
  await button(page, 'Discard all').click();
  await press(page, 'Discard them');
  await see(page, /^1 discarded, 0 refused$/);
});
