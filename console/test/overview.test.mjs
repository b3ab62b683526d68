// Tests the overview and a failed order, with the living system of `distric demo --stay`.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { flaws } from './drawing.mjs';
import { assertAccessible, button, openConsole, picture, see, startBrowser, startNode, until } from './harness.mjs';

let node;
let browser;

before(async () => {
  browser = await startBrowser();
  node = await startNode({ demo: true });
});

after(() => Promise.all([browser?.close(), node?.stop()]));

test('shows rates, findings and leaderships', async (t) => {
  const page = await openConsole(t, browser, node.url, node.key);
  const messages = page.locator('.chart').first();
  // The picture needs a longer line than the test.
  const wanted = process.env.CONSOLE_PICTURES ? 30 : 1;

  for (let count = 1; count <= wanted; count++) {
    const points = async () => (await messages.locator('polyline').last().getAttribute('points')).split(',').length - 1;
    await until(`the chart has ${count} points`, async () => (await points()) >= count);
  }

  await until('messages arrive', async () => parseFloat(await messages.locator('dd').first().innerText()) > 0);
  await see(page.getByRole('group', { name: 'Coordinators' }), 'tasks-0');
  await see(page, /No problems found|can be retried|by the accident/);
  await assertAccessible(page);
  await picture(page, 'overview', { docs: 'dark' });
});

test('shows an order whose payment provider is down', async (t) => {
  const failed = async () => (await node.call('GET', 'instances?business_key=order-3&status=failed')).instances[0];
  const order = await until('the third order has failed', failed);

  const page = await openConsole(t, browser, `${node.url}#/instances/${order.workflow_instance_id}`, node.key, {
    viewport: { width: 1366, height: 900 },
  });

  await see(page.getByRole('complementary', { name: 'Step charge' }), 'down for maintenance');
  await see(page, 'showing stock[');
  await see(page.getByTitle('charge failed'), 'answered 503');
  assert.deepEqual(await flaws(page), []);
  await picture(page, 'instance', { docs: 'light' });

  await page.getByRole('tab', { name: 'Timeline' }).click();
  await button(page, 'charge').click();
  await see(page.getByRole('complementary', { name: 'Step charge' }), 'down for maintenance');
  await button(page, 'Hide the details').click();
  await button(page, 'Unfold stock').click();
  assert.ok((await page.locator('.bars').first().boundingBox()).width > 640);
  await assertAccessible(page);
  await picture(page, 'demo-timeline');
});

test('shows 1 000 workers without scrolling, and moves between them with the arrow keys', async (t) => {
  const page = await openConsole(t, browser, `${node.url}#/versions`, node.key);
  const [real] = (await node.call('GET', 'cluster/nodes')).nodes;
  const workers = Array.from({ length: 1000 }, (_, n) => ({
    ...real,
    node_id: `w${n}`,
    node_type: 'worker',
    status: n === 1 ? 'failed' : 'active',
    current_load: n % 3,
    resources: { cores: 0, cpu_used_millicores: 500, memory_used_bytes: 25 * 2 ** 20, memory_limit_bytes: 0 },
  }));
  await page.route('**/cluster/nodes', (route) => route.fulfill({ json: { nodes: workers } }));

  await page.getByRole('link', { name: 'Overview' }).click();
  await page.getByTitle('w0: idle').press('ArrowRight');

  await see(page, '1 failed');
  await page.locator('.facts', { hasText: /w1\s*Status\s*failed/ }).waitFor();
  await page.locator('.facts', { hasText: /Memory\s*25 MiB/ }).waitFor();
  await page.locator('.facts', { hasText: real.version }).waitFor();
  assert.equal(await page.locator('.workers input').count(), 1000);
  assert.ok((await page.locator('.workers').boundingBox()).height < 400);
  await picture(page, 'workers');
});
