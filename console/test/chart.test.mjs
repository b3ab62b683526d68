// Tests the flow chart of a workflow with steps, and the templates of the new items.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { flaws, labels } from './drawing.mjs';
import { assertAccessible, link, openConsole, picture, see, startBrowser, startNode, until, visit } from './harness.mjs';

const CONDITION = 'if (input.amount > 5000 and input.id != "a-regular-customer") or input.amount > 20000';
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
}
workflow booking {
  defaults { auto_undo: true }
  steps {
    // intended: R532
    wait open: signal("withdrawn") with { ends_with_steps: true } while {
      task book: core.noop undo { task release: core.noop }
      wait paid: signal("paid") with { timeout: 1ms }
    }
    if open.signal is present { finish withdrawn: { outcome: "withdrawn" } }
  }
}
workflow nested {
  input { a: boolean  b: boolean }
  steps {
    task try: core.fail with { optional: true, retry: { attempts: 1 } }
    if input.a {
      if input.b { finish both: { early: true } }
    }
    task last: core.noop
  }
  output { early: false }
}`;
const BEGINNING = [CONDITION, 'yes', 'no', 'parallel', 'undo'];
const LOOP = ['if size > 1', 'yes', 'no', 'end of these steps'];
const WAITS = ['in time', 'time-out after 1ms', 'time-out after 4d: fails'];
const ENDING = ['all have ended', 'commit: point of no return', ...WAITS, 'end'];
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

const run = async (workflow, input) => (await node.call('POST', `workflows/${workflow}/run`, input)).instances[0];
const instance = (id) => node.call('GET', `instances/${id}`);
const pathOf = async (page) => (await labels(page, '.taken')).join(', ');

test('a workflow and its instance are drawn as they are written', async (t) => {
  const page = await openConsole(t, browser, `${node.url}#/workflows/order`, node.key, TALL);
  await see(page, 'all have ended');
  await picture(page, 'chart');
  assert.deepEqual(await labels(page, '[data-kind]'), [...BEGINNING, ...LOOP, ...ENDING, 'on failure']);
  await assertAccessible(page);

  const id = await run('order', { id: 'o-1', amount: 20 });
  await until('the order is late', async () => (await instance(id)).reason?.task_definition_id === 'late');
  await visit(page, `instances/${id}`);
  await page.getByTitle('late waiting').waitFor();
  await page.getByTitle('shipping timed out').waitFor();
  await page.getByTitle('freight completed').click();
  await page.getByRole('complementary', { name: 'Step freight' }).waitFor();
  await see(page, 'showing parcels[1]');
  await picture(page, 'chart-instance');
  assert.equal(
    await pathOf(page),
    `${CONDITION}, no, parallel, charge, parcels, if size > 1, yes, freight, end of these steps, ` +
      'all have ended, commit: point of no return, shipping, time-out after 1ms, late',
  );
  assert.deepEqual(await flaws(page), []);
  await assertAccessible(page);

  await page.getByRole('tab', { name: 'Timeline' }).click();
  const timeline = page.getByRole('table').first();
  await see(timeline, 'late');
  await picture(page, 'chart-timeline');
  assert.doesNotMatch(await timeline.innerText(), /commit|time-out after|if input/);
});

async function openEnded(t, workflow, input) {
  const id = await run(workflow, input);
  await until(`${workflow} has ended`, async () => /completed|compensated|failed/.test((await instance(id)).status));
  return openConsole(t, browser, `${node.url}#/instances/${id}`, node.key);
}

test('the path leads into a block, to the time-out and to the undo', async (t) => {
  const page = await openEnded(t, 'booking', {});

  await see(page.getByTitle('paid failed'), 'failed: timeout');
  await picture(page, 'chart-undone');
  await page.getByRole('complementary', { name: 'Step open[while]' }).waitFor();
  assert.equal(await pathOf(page), 'open, book, undo, release, paid, time-out after 1ms: fails');
  assert.deepEqual(await flaws(page), []);
  await assertAccessible(page);
});

test('the path has only the branches that the steps prove', async (t) => {
  for (const [b, path] of [
    [true, 'try, if input.a, yes, if input.b, yes, both'],
    [false, 'try, if input.a, last'],
  ]) {
    const page = await openEnded(t, 'nested', { a: true, b });

    await page.getByTitle('try failed').waitFor();
    assert.equal(await pathOf(page), path);
  }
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
