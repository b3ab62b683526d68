// Reads an outage: a bank fails for three reasons, and another workflow compensates its failures.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before, test } from 'node:test';
import { assertAccessible, button, link, openConsole, picture, see, startBrowser, startNode, until, visit } from './harness.mjs';

const CUSTOMERS = ['Alder', 'Birch', 'Cedar'];
const CAUSES = [
  { status: 503, count: 120, kind: 'Status 503', text: (n) => `service unavailable, trace a${n}f` },
  { status: 410, count: 50, kind: 'Status 410', text: () => 'this API is retired, use /v2/charges' },
  { status: 402, count: 30, kind: 'Status 402', text: (n) => `card 4556${n} of ${CUSTOMERS[n % 3]} declined` },
];

let recovered = false;
const bank = createServer((request, response) => {
  const [status, n] = request.url.split('/').slice(-2).map(Number);
  response.writeHead(recovered ? 200 : status, { 'Content-Type': 'application/json' });
  response.end(JSON.stringify({ error: CAUSES.find((it) => it.status === status).text(n) }));
});

let node;
let browser;
const beginnings = new Map();

const instances = async (query) => (await node.call('GET', `instances?limit=1000&${query}`)).instances;
const reach = (count, query) => until(`${count} have ${query}`, async () => (await instances(query)).length === count);
const send = (length, message) => node.call('POST', 'messages', Array.from({ length }, (_, n) => message(n)));
const open = (t, path, options) => openConsole(t, browser, `${node.url}#/${path}`, node.key, options);
const causes = (page) => page.getByRole('list', { name: 'Causes of failures' }).getByRole('listitem');

before(async () => {
  await once(bank.listen(0, '127.0.0.1'), 'listening');
  browser = await startBrowser();
  node = await startNode();
  await node.apply(`
    rule idle { when idle is present  run sale }
    rule orders { when status is present  run order { id: id, status: status, n: n } }
    rule sales { when sale is present  run sale }
    workflow order {
      key input.id // intended: R490
      task charge: http.post { url: "http://127.0.0.1:${bank.address().port}/v1/charges/\${input.status}/\${input.n}" }
        with { retry: { attempts: 1 } }
    }
    workflow sale {
      task charge: core.echo { step: "charge" } undo { task refund: core.echo { step: "refund" } }
      fail reserve: "stock_down" after charge
      on failure { compensate }
    }`);
  for (const { status, count } of CAUSES) {
    await send(count, (n) => ({ id: `order-${status}-${n}`, status, n }));
    await reach(count, `status=failed&search=order-${status}`);
    const [first] = (await instances(`search=order-${status}`)).map((it) => it.completed_at).sort();
    beginnings.set(status, first.slice(0, 19).replace('T', ' '));
  }
  await send(40, (sale) => ({ sale }));
  await reach(40, 'status=compensated');
});

after(() => Promise.all([browser?.close(), node?.stop(), bank.close()]));

test('shows each cause with its beginning on the first page, and lists the cases of a bar', async (t) => {
  const page = await open(t, '');

  for (const { status, count, kind } of CAUSES) {
    const text = await causes(page).filter({ has: link(page, kind) }).innerText();
    assert.match(text, new RegExp(`order · step charge.*\\s+${count} failed\\s+since ${beginnings.get(status)}`, 's'));
  }
  assert.match(await causes(page).filter({ hasText: 'sale · step reserve' }).innerText(), /40 compensated/);
  assert.equal(await causes(page).count(), 4);
  await see(page, /Recently: .*this API is retired/);
  await picture(page, 'outage', { docs: 'light' });
  await button(page, '1 hour').click();
  await see(page, 'Failures in the last hour');
  await page.getByTitle('The catalog changed').first().waitFor();
  const bar = page.getByRole('group', { name: 'Status 410 over time' }).getByRole('link').last();
  const [, count] = /(\d+) failed$/.exec(await bar.getAttribute('title'));
  await assertAccessible(page);
  await bar.click();

  await see(page, new RegExp(`^${count} instances?$`));
  assert.equal(await page.getByRole('row', { name: /order-410-/ }).count(), Number(count));
  await picture(page, 'outage-cases');
});

test('begins the charts with the first counts, and draws the bars to their scale', async (t) => {
  const page = await open(t, '');
  const chart = page.locator('.count-chart', { hasText: '240 matched' });

  await see(page, /Failures in the last (\d+ )?minute/);
  const { empty, scale, title, percent } = await chart.evaluate((it) => ({
    empty: [...it.querySelector('.count-bars').children].findIndex((bar) => bar.title),
    scale: [...it.querySelectorAll('.count-scale span')].map((label) => Number(label.textContent)),
    title: it.querySelector('.count-bars a').title,
    percent: parseFloat(it.querySelector('.count-bars i').style.height),
  }));

  assert.ok(empty <= 3, `${empty} empty bars come first`);
  assert.deepEqual(scale.slice(1), [scale[0] / 2, 0]);
  assert.ok(title.endsWith(`: ${Math.round((scale[0] * percent) / 100)} matched`), title);
});

test('looks further back after a day without counts, and chooses again after a click', async (t) => {
  let idle = true;
  const page = await open(t, 'versions');
  await page.route(/counts\?.*minutes=(1440|43200)&/, (route) => {
    if (!idle) return route.continue();
    const bar_minutes = Number(new URL(route.request().url()).searchParams.get('bar_minutes'));
    const totals = bar_minutes === 60 ? { failed: [0, 1, ...Array(60).fill(0)] } : {};
    return route.fulfill({ json: { bar_minutes, totals } });
  });

  await visit(page, 'failures');

  await see(page, 'Failures in the last 3 days');
  await see(page, 'per 3 hours');
  await picture(page, 'outage-days');
  idle = false;
  await button(page, 'Auto: 3 days').click();
  await see(page, /Failures in the last \d+ minutes/);
});

test('chooses the period of a workflow by its own counts', async (t) => {
  const page = await open(t, 'failures');
  await see(page, /Auto: \d+ minutes/);
  const json = { bar_minutes: 1, totals: { failed: Array(90).fill(1) } };
  await page.route(/counts\?.*workflow=sale&minutes=1440&/, (route) => route.fulfill({ json }));

  await visit(page, 'failures?workflow=sale');

  await see(page, 'Auto: 2 hours');
  await see(page, 'Failures in the last 2 hours');
});

test('separates the dead letters of one error code, and acts only on the chosen cause', async (t) => {
  const page = await open(t, 'dead-letters');

  await button(page, 'Last hour').click();
  for (const { status, count, kind } of CAUSES) {
    await page.getByRole('row', { name: new RegExp(`${kind}.* ${count} ${beginnings.get(status)}`) }).waitFor();
  }
  await see(page, '40 instances failed and got compensated');
  await assertAccessible(page);
  await picture(page, 'outage-letters');
  await link(page.getByRole('row', { name: /retired/ }), 'http_4xx').click();
  await see(page, /Latest message: .*use \/v2\/charges/);
  await button(page, 'Retry all').click();

  await see(page.getByRole('dialog'), '50 would be retried, 0 refused');
});

test('sorts the rules by their matches, and leads from a bar to its messages', async (t) => {
  const page = await open(t, 'rules');

  await button(page, 'Most matches').click();
  await page.getByRole('row').nth(1).filter({ hasText: /^orders.*200/ }).waitFor();
  assert.deepEqual(await page.locator('td:first-child').allInnerTexts(), ['orders', 'sales', 'idle']);
  await assertAccessible(page);
  await picture(page, 'outage-rules');
  await page.getByRole('group', { name: 'Matches of sales' }).getByRole('link').last().click();

  await page.waitForURL(/decisions\?rule=sales&since=.+&before=/);
});

test('keeps statuses and counts on the screen of a phone', async (t) => {
  const page = await open(t, '', { viewport: { width: 390, height: 844 } });

  for (const [path, cell] of [
    ['overview', page.getByText('120 failed')],
    ['instances', page.getByRole('cell', { name: 'compensated' }).first()],
    ['dead-letters', page.getByRole('cell', { name: '120', exact: true })],
    ['workflows', link(page, 'Dead letters of order: 200')],
  ]) {
    await visit(page, path);
    const { x, width } = await cell.boundingBox();
    assert.ok(x + width <= 390, path);
    assert.ok(await page.locator('main').evaluate((it) => it.scrollWidth <= 390), path);
    await picture(page, `phone-${path}`);
  }
});

test('counts compensated instances, and restarts them together', async (t) => {
  const page = await open(t, 'workflows');
  await node.apply('workflow sale { task charge: core.echo {} }');

  await link(page, 'Failed of order: 200').waitFor();
  await assertAccessible(page);
  await picture(page, 'outage-workflows');
  await link(page, 'Compensated of sale: 40').click();
  await causes(page).waitFor();
  await assertAccessible(page);
  await causes(page).getByRole('link').first().click();
  await button(page, 'Act on all that match').click();
  await button(page.getByRole('dialog'), 'Restart').click();
  await button(page, 'Restart them').click();

  await see(page, '40 restarted, 0 refused');
  await reach(40, 'workflow=sale&status=completed');
});

test('shows a limited key only its workflows, without the kinds of messages', async (t) => {
  const scope = { hide_data: true, workflows: ['order'] };
  const { key } = await node.call('POST', 'tokens', { client: 'support', roles: ['viewer'], scope });

  const page = await openConsole(t, browser, `${node.url}#/failures`, key);

  await see(causes(page), '80 failed');
  assert.equal(await causes(page).count(), 2);
  assert.doesNotMatch(await page.content(), /declined|retired|compensated/);
  for (const path of ['counts?of=matches', 'instances?error_kind=other', 'dead-letters?by_kind=true']) {
    assert.equal((await fetch(`${node.url}api/v1/${path}`, { headers: { 'X-API-Key': key } })).status, 403, path);
  }
});

test('says why a cause has no instances after their retry', async (t) => {
  const page = await open(t, 'failures?workflow=order');
  recovered = true;
  for (const it of await instances('search=order-402')) await node.call('POST', `instances/${it.workflow_instance_id}/retry`, {});
  await reach(30, 'workflow=order&status=completed');

  await link(page, 'Status 402').click();

  await see(page, 'An instance leaves its cause when it is retried');
  await assertAccessible(page);
  await picture(page, 'outage-retried');
  await link(page, 'All instances of order').click();
  await page.getByRole('row', { name: /order-402-.*completed/ }).first().waitFor();
});
