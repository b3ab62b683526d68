// Tests that the console works for a person who may not read data, and says what is hidden.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { assertAccessible, openConsole, see, startBrowser, startNode, visit } from './harness.mjs';

const MARK = 'maria_muster';
const CATALOG = `
table people key card live
workflow broken {
  task copy: core.echo { name: input.name }
  task pay: core.fail { code: "declined", message: input.name, retryable: false } after copy
}
workflow review { wait answer: signal("reviewed") with { roles: ["risk"] }  state { name: input.name } }`;

let node;
let browser;
let key;
let failed;

before(async () => {
  node = await startNode();
  browser = await startBrowser();
  await node.apply(CATALOG);
  [failed] = (await node.call('POST', 'workflows/broken/run?wait=result', { name: MARK })).instances;
  await node.call('POST', 'workflows/review/run', { name: MARK });
  ({ key } = await node.call('POST', 'tokens', {
    client: 'support',
    roles: ['operator', 'risk'],
    scope: { hide_data: true },
  }));
});

after(() => Promise.all([browser?.close(), node?.stop()]));

test('shows statuses and codes, and says that the data is hidden', async (t) => {
  const page = await openConsole(t, browser, `${node.url}#/instances/${failed}`, key);
  await see(page, 'Data is hidden from you.');
  for (const [path, text] of [
    [`instances/${failed}`, 'declined: [hidden]'],
    [`instances/${failed}?view=data`, 'Hidden, because you may not read data.'],
    ['dead-letters', 'One of the messages'],
    ['inbox', 'The data is hidden.'],
    ['decisions', 'This page is hidden'],
  ]) {
    await visit(page, path);
    await see(page, text);
    assert.doesNotMatch(await page.content(), new RegExp(MARK));
    await assertAccessible(page);
  }
});
