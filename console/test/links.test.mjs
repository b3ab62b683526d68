// Tests that a link opens exactly one approval or none, and that its form asks about a number with two meanings.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { assertAccessible, button, openConsole, picture, see, startBrowser, startNode, visit } from './harness.mjs';

const CATALOG = `
workflow claim {
  wait review: approval("answered") with { roles: ["finance"], separate: false, payload: { ok: "boolean", amount: "decimal", rate: "decimal" } }
    while { wait reminder: 2d }
  output { answer: review.result }
}
workflow rounds {
  repeat claims: until claims.round == 2 with { max: 2 } {
    wait review: approval("approved") with { roles: ["finance"], separate: false, show: { claim: claims.round * 4711 } }
  }
}
workflow lines {
  foreach lines: line in ["pen", "pencil"] with { parallel: 2 } {
    wait review: approval("approved") with { roles: ["finance"], separate: false, show: { line: line, shop: "a" } }
  }
}`;

let node;
let browser;

before(async () => {
  node = await startNode();
  browser = await startBrowser();
  await node.apply(CATALOG);
});

after(() => Promise.all([browser?.close(), node?.stop()]));

const open = (t, path) => openConsole(t, browser, `${node.url}#/${path}`, node.key);
const run = async (workflow, input = {}) => (await node.call('POST', `workflows/${workflow}/run`, input)).instances[0];
const shown = (page, text) => page.getByRole('complementary', { name: 'Answer' }).getByText(text, { exact: true }).waitFor();

async function assertNoForm(page, path, notice) {
  await visit(page, path);
  await see(page, notice);
  assert.equal(await button(page, 'Approve').count(), 0);
}

test('opens the wait of a link after the login, and none for a search', async (t) => {
  await run('claim', { id: 'claim-170' });
  const id = await run('claim', { id: 'claim-17' });
  const page = await open(t, `inbox/${id}/review`);

  await shown(page, 'claim-17');
  await assertNoForm(page, `inbox/${id}/rev`, 'This approval does not wait for you');
  await visit(page, 'inbox');
  await shown(page, 'claim-170');
  await visit(page, 'inbox?search=claim-17');
  await button(page, 'Approve').waitFor({ state: 'detached' });
});

test('opens only the round or element that a link names', async (t) => {
  const [rounds, lines] = [await run('rounds'), await run('lines')];
  const page = await open(t, `inbox/${rounds}/review?show.claim=4711`);

  await shown(page, '4711');
  await button(page, 'Approve').click();
  await see(page, '9422');
  await assertNoForm(page, `inbox/${rounds}/review?show.claim=4711`, 'This approval does not wait for you');
  await assertNoForm(page, `inbox/${rounds}/review`, 'This link does not name one approval');
  await visit(page, `inbox/${lines}/review?show.line=pen`);
  await shown(page, 'pen');
  await assertNoForm(page, `inbox/${lines}/review?show.shop=a`, 'This link does not name one approval');
});

test('asks which number 1.500 is', async (t) => {
  const id = await run('claim');
  const page = await open(t, `inbox/${id}/review`);

  await page.getByRole('textbox', { name: 'amount' }).fill('1.500');
  await page.getByRole('textbox', { name: 'rate' }).fill('1.125');
  await button(page, 'Approve').click();
  await assertAccessible(page);
  await picture(page, 'which-number');
  await button(page, '1500').click();
  await button(page, '1 with the decimals 125').click();
  await button(page, 'Approve').click();

  const { output } = await node.call('GET', `instances/${id}?wait=result`);
  assert.deepEqual(output.answer, { ok: true, amount: 1500, rate: 1.125 });
});
