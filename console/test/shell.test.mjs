// Tests the login, an empty node, a proxy with a path prefix, and large amounts of data.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { after, before, test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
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
  until,
  visit,
} from './harness.mjs';

const PREFIX = '/ops/distric/';

let node;
let browser;

before(async () => {
  node = await startNode();
  browser = await startBrowser();
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const open = (t, path, key = node.key) => openConsole(t, browser, `${node.url}#/${path}`, key);
const messages = (count, kind) => node.call('POST', 'messages', Array(count).fill({ kind }));

function scrollThrough(page, rows) {
  return until(`${rows} rows are loaded`, async () => {
    await page.locator('.table').evaluate((table) => table.scrollTo(0, table.scrollHeight));
    return (await page.locator(`[aria-rowindex="${rows + 1}"]`).count()) === 1;
  });
}

/** Starts a proxy that serves the node under a prefix. `cut` closes its WebSockets. */
async function startProxy(t) {
  const sockets = [];
  const forward = ({ url, method, headers }) => request(node.url + url.slice(PREFIX.length), { method, headers });
  const server = createServer((incoming, outgoing) => {
    if (!incoming.url.startsWith(PREFIX)) return outgoing.writeHead(404).end();
    const forwarded = forward(incoming).on('error', () => outgoing.destroy());
    incoming
      .pipe(forwarded)
      .on('response', (answer) => answer.pipe(outgoing.writeHead(answer.statusCode, answer.headers)));
  });
  server.on('upgrade', (incoming, client) => {
    const connect = (answer, upstream, head) => {
      const headers = Object.entries(answer.headers).map(([name, value]) => `${name}: ${value}\r\n`);
      client.write(`HTTP/1.1 101 Switching Protocols\r\n${headers.join('')}\r\n`);
      client.write(head);
      client.pipe(upstream).pipe(client);
      sockets.push(...[client, upstream].map((socket) => socket.on('error', () => socket.destroy())));
    };
    forward(incoming).on('upgrade', connect).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const cut = () => sockets.splice(0).forEach((socket) => socket.destroy());
  t.after(() => (cut(), server.close().closeAllConnections()));
  return { url: `http://127.0.0.1:${server.address().port}${PREFIX}`, cut };
}

test('logs in with a key, shows the first steps of an empty node, and logs out', async (t) => {
  const page = await open(t, '', null);
  await page.getByLabel('Key').fill('dk_wrong');
  await button(page, 'Log in').click();
  await page.getByRole('alert').waitFor();
  await assertAccessible(page);
  await picture(page, 'login');

  await logIn(page, node.key);
  const rule = await page.getByRole('group', { name: 'Rule', exact: true }).innerText();
  await assertAccessible(page);
  await picture(page, 'first-steps');
  await node.apply(rule);
  await page.getByText('First steps').waitFor({ state: 'detached' });
  assert.deepEqual((await node.call('POST', 'messages', { amount: 1500 })).matched, ['large']);

  await button(page, 'Log out').click();
  await button(page, 'Log in').waitFor();
  await page.reload();
  await button(page, 'Log in').waitFor();
});

test('keeps a form while the user logs in again', async (t) => {
  const { key, token_id: id } = await node.call('POST', 'tokens', { client: 'ann', roles: ['admin'] });
  await node.apply('workflow short { task one: core.noop }');
  const page = await open(t, 'instances?workflow=short', key);
  await button(page, 'Start a workflow').click();
  await page.getByRole('dialog').getByLabel('Input').fill('{"draft": 1}');

  await node.call('DELETE', `tokens/${id}`);
  await see(page, 'Your login has ended');
  await logIn(page, node.key);
  await button(page, 'Start').click();

  await page.getByRole('tab', { name: 'Input and output' }).click();
  await see(page, '"draft"');
});

test('works under a path prefix, with one WebSocket that resumes after a lost connection', async (t) => {
  await node.apply('rule ping { when kind == "ping"  run pong }  workflow pong { task one: core.noop }');
  const proxy = await startProxy(t);
  const page = await openConsole(t, browser, `${proxy.url}#/instances?workflow=pong`, node.key);
  await page.mouse.move(0, 0);
  const sockets = [];
  const subscribed = [];
  page.on('websocket', (socket) => sockets.push(socket.on('framereceived', ({ payload }) => subscribed.push(payload))));
  page.on('request', (it) => assert.ok(it.url().startsWith(proxy.url), it.url()));

  await page.reload();
  await until('the page follows events', () => subscribed.length > 0);
  await messages(1, 'ping');
  await see(page, /^1 instance$/);
  const resumed = page.waitForEvent('websocket').then((socket) => socket.waitForEvent('framesent'));
  proxy.cut();
  await messages(1, 'ping');

  assert.notEqual(JSON.parse((await resumed).payload).from, 'now');
  await see(page, /^2 instances$/);
  await link(page, 'pong').first().click();
  await see(page, 'core.noop');
  assert.equal(sockets.length, 2);
});

test('reports the real numbers if selected instances end before they are cancelled', async (t) => {
  await node.apply('rule hold { when kind == "hold"  run held }  workflow held { wait go: signal("go") }');
  const receipts = await messages(210, 'hold');
  const page = await open(t, 'instances?workflow=held');
  await scrollThrough(page, 210);

  await page.getByLabel('Select all loaded rows').check();
  for (const { instances } of receipts.slice(0, 7))
    await node.call('POST', `instances/${instances[0]}/signals`, { name: 'go' });
  await button(page, 'Cancel 210 selected').click();
  await page.getByLabel('Instances per second').fill('1000');
  await button(page.getByRole('dialog'), 'Cancel').click();

  await see(page, /^203 cancelled, 7 refused$/);
  assert.equal((await node.call('GET', 'instances?workflow=held&status=cancelled&limit=1000')).instances.length, 203);
});

/** Returns the processor time of the page while `work` runs, in seconds. Unlike a clock, it ignores other processes. */
async function busySeconds(page, work) {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  await work();
  const { metrics } = await session.send('Performance.getMetrics');
  return metrics.find((metric) => metric.name === 'TaskDuration').value;
}

test('draws a graph of 1 000 tasks', async (t) => {
  const tasks = Array.from({ length: 1000 }, (_, i) => ({
    id: `t${i}`,
    task: 'core.noop',
    after: i === 0 ? [] : [...new Set([`t${Math.floor((i - 1) / 5)}`, `t${Math.floor((i - 1) / 7)}`])],
  }));
  await node.call('POST', 'catalog', { workflows: [{ id: 'wide', tasks }] });
  const page = await open(t, 'schedules');

  const busy = await busySeconds(page, async () => {
    await visit(page, `instances/${(await node.call('POST', 'workflows/wide/run', {})).instances[0]}`);
    await page.waitForFunction(() => document.querySelectorAll('.graph-node.completed').length === 1000);
    await page.locator('[title="t999 completed"]').click();
    await page.locator('aside[aria-label="Step t999"]').waitFor();
  });

  t.diagnostic(`the page was busy for ${busy} s`);
  assert.ok(busy < 5, `${busy} s`);
  await picture(page, 'large');
});

test('stays usable at more than 1 000 events a second, and scrolls through 10 000 instances', async (t) => {
  await node.apply('rule flood { when kind == "flood"  run flood }  workflow flood { task one: core.noop }');
  const page = await open(t, 'instances?workflow=flood');
  await page.mouse.move(0, 0);
  await see(page, 'No instance matches');

  // Each instance causes two events for this page: 2 000 instances a second are 4 000 events.
  const began = Date.now();
  const busy = await busySeconds(page, async () => {
    for (let batch = 0; batch < 20; batch++) await Promise.all([messages(500, 'flood'), pause(250)]);
    await see(page, '200 instances, more when you scroll');
  });
  t.diagnostic(`20 000 events in ${Date.now() - began} ms, the page was busy for ${busy} s`);
  assert.ok(busy < 5, `at 1 000 events a second, the page would be busy for ${busy} of 20 s`);

  await page.reload();
  await scrollThrough(page, 10_000);
  assert.ok((await page.locator('tr').count()) < 100);
});
