// Tests what the console says about the effects of broken instances, and about the buttons that repair them.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before, test } from 'node:test';
import { assertAccessible, button, openConsole, picture, see, startBrowser, startNode, until, visit } from './harness.mjs';

const CATALOG = `
  workflow sale { steps {
    task charge: http.post { url: "URL/200" } undo { task refund: http.post { url: "URL/200" } }
    task ship: http.post { url: "URL/200" }
    task book: http.post { url: "URL/" + input.book }
  } }
  workflow cart { steps { workflow extra: sale { book: "504" } with { optional: true } } }
  workflow held { steps {
    task hold: http.post { url: "URL/200" } undo { task free: http.post { url: "URL/402" } }
    task ship: core.fail {}
  } }
  workflow doubtful {
    task hold: http.post { url: "URL/late" } undo { task free: http.post { url: "URL/402" } }
    foreach each: n in [1] {
      task charge: http.post { url: "URL/504" } with { timeout: 1h } undo { task refund: http.post { url: "URL/200" } }
    }
    on failure { compensate }
  }`;

const requests = [];
/** The responses to `/late`, which a test sends. */
const late = [];
const partner = createServer((request, response) => {
  requests.push(request.url);
  if (request.url === '/late') {
    late.push(response);
    return;
  }
  const status = Number(request.url.slice(1));
  response.writeHead(status).end(status === 200 ? '' : 'the carrier does not answer');
});
let node;
let browser;

before(async () => {
  await once(partner.listen(0, '127.0.0.1'), 'listening');
  [node, browser] = await Promise.all([startNode(), startBrowser()]);
  await node.apply(CATALOG.replaceAll('URL', `http://127.0.0.1:${partner.address().port}`));
});

after(() => Promise.all([browser?.close(), node?.stop(), partner.close()]));

const open = (t, path) => openConsole(t, browser, `${node.url}#/${path}`, node.key);
const run = async (workflow, input = {}, query = 'wait=result') =>
  (await node.call('POST', `workflows/${workflow}/run?${query}`, input)).instances[0];
const sent = (path) => requests.filter((it) => it === path).length;
const dialog = (page) => page.getByRole('dialog');

test('shows the dry run before each retry, and names the task that is sent again', async (t) => {
  const [doubtful, refused] = await Promise.all([run('sale', { book: '502' }), run('sale', { book: '400' })]);
  const page = await open(t, `instances/${doubtful}`);

  await button(page, 'Retry').click();
  await page.getByRole('row', { name: 'book is sent again with the same key' }).waitFor();
  await assertAccessible(page);
  await picture(page, 'retry');
  assert.equal(sent('/502'), 1);
  await button(dialog(page), 'Retry').click();
  await until('the request is repeated', () => sent('/502') === 2);
  await dialog(page).waitFor({ state: 'detached' });

  await visit(page, `instances/${refused}`);
  await see(page, 'answered 400');
  await button(page, 'Retry').click();
  await page.getByRole('row', { name: 'book starts' }).waitFor();
  assert.doesNotMatch(await dialog(page).innerText(), /sent again/);
  await button(dialog(page), 'Retry').click();
  await until('the refused request is repeated', () => sent('/400') === 2);

  await visit(page, 'dead-letters?workflow=sale&error_code=http_5xx');
  await page.getByRole('checkbox').last().check();
  await button(page, 'Retry 1 selected').click();
  await page.getByRole('row', { name: 'book is sent again with the same key' }).waitFor();
  await picture(page, 'retry-selected');
});

test('needs an acceptance for a retry from a step that has had its effect', async (t) => {
  const page = await open(t, `instances/${await run('sale', { book: '504' })}?step=ship`);

  await button(page, 'Retry from here').click();

  await page.getByRole('row', { name: 'ship its effect can happen twice (needs acceptance)' }).waitFor();
  assert.ok(await button(dialog(page), 'Retry').isDisabled());
});

test('keeps the advice apart, and tells certain effects from possible ones', async (t) => {
  const page = await open(t, `instances/${await run('sale', { book: '504' })}`);

  await see(page, 'Not undone: charge, ship; also book, which may or may not have happened.');
  assert.match(await page.locator('.callout.bad').first().innerText(), /does not answer$/);
  await see(page.getByRole('note'), /stop at the point of no return/);
  await see(page.getByRole('note'), /Undo reverses the effects/);
  assert.doesNotMatch(await page.locator('.page').innerText(), /distric instance/);
  await picture(page, 'advice');

  await button(page, 'Undo').click();
  await page.getByRole('row', { name: 'charge will be undone by refund' }).waitFor();
  await page.getByRole('row', { name: 'ship its effect is abandoned' }).waitFor();
  await page.getByRole('row', { name: 'book may have happened; if so, its effect is abandoned' }).waitFor();
  await assertAccessible(page);
  await picture(page, 'undo');

  await visit(page, 'dead-letters');
  await page.getByRole('row', { name: /Status 504 keywords: not, answer sale/ }).waitFor();
  await picture(page, 'kinds');
});

test('shows the troubles of an optional child that is half done', async (t) => {
  const page = await open(t, `instances/${await run('cart')}`);

  const troubles = page.getByRole('region', { name: 'Troubles' });
  await see(troubles, 'Effect in doubt at extra.book');
  await see(troubles, 'Effect remains at extra.charge');
  await picture(page, 'half-done');

  await page.getByRole('tab', { name: /^Effects/ }).click();
  await page.getByRole('row', { name: /extra.charge certain .* refund/ }).waitFor();
});

test('names the wait beside a failed undo, and offers no repair yet', async (t) => {
  const id = await run('doubtful', {}, '');
  const hasFailed = async () => JSON.stringify(await node.call('GET', `instances/${id}`)).includes('answered 504');
  await until('the failed charge', async () => late.length > 0 && (await hasFailed()));
  // The last result is undone first.
  late.pop().writeHead(200).end();
  const page = await open(t, `instances/${id}`);

  await see(page, /step 'each\[0\].refund' waits for the time limit/);
  await see(page.getByRole('note'), 'Wait until the instance has failed');
  await picture(page, 'waiting-undo');

  assert.equal(await button(page, 'Retry').count(), 0);
});

test('offers to skip the failed undo, and not the step that has caused it', async (t) => {
  const page = await open(t, `instances/${await run('held')}`);

  await button(page, 'Skip the step').click();

  await see(dialog(page), 'Skip free');
  await page.getByRole('row', { name: 'hold its effect is abandoned (needs acceptance)' }).waitFor();
});

test('explains the buttons to an operator who may not read data', async (t) => {
  const id = await run('sale', { book: '504' });
  const { key } = await node.call('POST', 'tokens', { client: 'support', roles: ['operator'], scope: { hide_data: true } });

  const page = await openConsole(t, browser, `${node.url}#/instances/${id}`, key);

  await see(page.getByRole('note'), /Undo reverses the effects/);
  assert.doesNotMatch(await page.getByRole('note').innerText(), /hidden/);
  assert.doesNotMatch(await page.locator('.page').innerText(), /does not answer/);
});
