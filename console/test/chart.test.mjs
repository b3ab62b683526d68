// Tests the flow chart of a workflow with steps, and the templates of the new items.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { assertAccessible, link, openConsole, picture, see, startBrowser, startNode, visit } from './harness.mjs';

const CONDITION = 'if input.amount > 5000 and input.id != "a-regular-customer" or input.amount > 20000';
const CATALOG = `
workflow order {
  input { id: string  amount: decimal }
  steps {
    ${CONDITION} {
      finish refused: { outcome: "refused" }
    }
    parallel {
      task charge: core.noop undo { task refund: core.noop }
      foreach parcels: size in [1, 2] {
        if size > 1 { task freight: core.noop } else { task post: core.noop }
      }
    }
    commit
    wait shipping: signal("shipped") with { timeout: 1ms } on timeout {
      wait late: signal("shipped") with { timeout: 4d }
    }
  }
  on failure { task alarm: core.noop }
}`;
const BEGINNING = [CONDITION, 'yes', 'no', 'parallel'];
const LOOP = ['if size > 1', 'yes', 'no', 'end of parcels'];
const ENDING = ['all have ended', 'commit', 'in time', 'on timeout', 'end'];
const TALL = { viewport: { width: 1366, height: 1300 } };

let node;
let browser;

before(async () => {
  node = await startNode();
  browser = await startBrowser();
  await node.apply(CATALOG);
});

after(async () => {
  await browser?.close();
  await node?.stop();
});

/** Returns the texts of the signs that are not cut off. */
function wholeSigns(page) {
  return page
    .locator('.graph-sign')
    .evaluateAll((signs) =>
      signs
        .filter((it) => it.scrollWidth <= it.clientWidth && it.scrollHeight <= it.clientHeight)
        .map((it) => it.textContent.replaceAll('\n', ' ')),
    );
}

test('a workflow and its instance are drawn as they are written', async (t) => {
  const page = await openConsole(t, browser, `${node.url}#/workflows/order`, node.key, TALL);
  await see(page, 'all have ended');
  await picture(page, 'chart');
  assert.deepEqual(await wholeSigns(page), [...BEGINNING, ...LOOP, ...ENDING, 'on failure']);
  await assertAccessible(page);

  const receipt = await node.call('POST', 'workflows/order/run', { id: 'o-1', amount: 20 });
  await visit(page, `instances/${receipt.instances[0]}`);
  await page.getByTitle('late waiting').waitFor();
  await page.getByTitle('shipping timed out').waitFor();
  await picture(page, 'chart-instance');
  assert.deepEqual(await wholeSigns(page), [...BEGINNING, ...ENDING]);
  const names = await page.locator('.graph-node .strong').allTextContents();
  assert.deepEqual(names, ['refused', 'charge', 'parcels', 'shipping', 'late']);

  await page.getByRole('tab', { name: 'Timeline' }).click();
  const timeline = page.getByRole('table').first();
  await see(timeline, 'late');
  await picture(page, 'chart-timeline');
  assert.doesNotMatch(await timeline.innerText(), /commit|on timeout|if input/);
});

test('a new message and a new workflow begin with a valid text', async (t) => {
  const page = await openConsole(t, browser, `${node.url}#/rules?kind=schema`, node.key);
  await link(page, 'New message').click();
  await see(page, 'message Payment match');
  await see(page, 'create schema Payment');

  await visit(page, 'rules/new/workflow');
  await see(page, 'steps {');
  await see(page, 'create workflow review');
});
