// Tests that the page of an instance shows the failures in its loops, their times, and long logs.
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { assertAccessible, button, link, openConsole, picture, see, startBrowser, startNode, until, visit } from './harness.mjs';

const CATALOG = `
workflow patch_all {
  foreach each: host in input.hosts with { parallel: 10 } {
    task patch: host.patch { host: host } with { optional: true }
  }
}
workflow waves {
  foreach wave: group in input.groups {
    foreach each: host in group { workflow one: patch_one { host: host } }
  }
}
workflow patch_one { task patch: host.patch { host: input.host } with { optional: true } }
workflow many {
  foreach each: n in input.numbers with { parallel: 200 } {
    task check: core.fail if n == 7 with { optional: true }
  }
}
workflow rounds {
  repeat r: until r.n >= 30 with { max: 50 } {
    carry n: 0 then r.n + 1
    task a: core.echo { n: r.n }
    wait gate: signal("go") after a if r.n == 13 or r.n == 20
    task b: core.fail after a if r.n == 15 with { optional: true }
  }
}
workflow patch_few {
  // intended: R529
  wait window: signal("go") with { timeout: 1ms, optional: true }
  foreach each: host in input.hosts { task patch: host.patch { host: host } with { optional: true } }
}
workflow deploy { task install: host.install {} with { timeout: 10m } }`;

const COMMANDS = {
  'host.patch': 'case $DISTRIC_INPUT_HOST in web017|web142|web188) echo "dpkg lock held" >&2; exit 3;; esac',
  'host.install': String.raw`
printf '\033[1;32mOK\033[0m\033[K step %s Unpacking libexample (1.2.3-4) over (1.2.3-3) <b>x</b>\n' $(seq 3000) >&2
for gate in one two three; do
  until [ -e ../$gate ]; do sleep 0.1; done
  printf '\033]0;title\007passed \033[48;5;32;38;5;196m%s\n' $gate
done`,
};
const HOSTS = Array.from({ length: 200 }, (_, index) => `web${String(index + 1).padStart(3, '0')}`);

let folder;
let node;
let browser;

before(async () => {
  folder = await mkdtemp(join(tmpdir(), 'distric-commands-'));
  const commands = join(folder, 'commands');
  await mkdir(commands, { mode: 0o755 });
  for (const [name, script] of Object.entries(COMMANDS)) {
    await writeFile(join(commands, `${name}.sh`), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }
  // Hundreds of sandboxes would take minutes.
  const trusted = ['--set', 'execute.isolatedCommands=requested'];
  node = await startNode({ flags: ['--set', `execute.commandsDir=${commands}`, ...trusted] });
  browser = await startBrowser();
  await node.apply(CATALOG);
});

after(async () => {
  await Promise.all([browser?.close(), node?.stop()]);
  await rm(folder, { recursive: true, force: true });
});

const run = async (workflow, input = {}) => (await node.call('POST', `workflows/${workflow}/run`, input)).instances[0];
const open = (t, id, key = node.key) => openConsole(t, browser, `${node.url}#/instances/${id}`, key);
const rows = (page, name) => page.getByRole('table', { name }).locator('tbody tr[aria-rowindex]');
const note = (page) => page.locator('.failed-elements');

async function completed(workflow, input) {
  const id = await run(workflow, input);
  await until(`${workflow} has ended`, async () => (await node.call('GET', `instances/${id}?wait=result`)).completed_at);
  return id;
}

async function assertUsable(page, name) {
  await assertAccessible(page);
  await picture(page, name);
  const laptop = page.viewportSize();
  await page.setViewportSize({ width: 390, height: 844 });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  await picture(page, `${name}-phone`);
  await page.setViewportSize(laptop);
}

test('shows failed optional steps outside of their instance, with a message and their cases', async (t) => {
  await completed('patch_few', { hosts: ['web001', 'web017', 'web142', 'web188'] });
  const page = await openConsole(t, browser, node.url, node.key);
  const cause = page.getByRole('list', { name: 'Causes of failures' }).getByRole('listitem');

  await see(cause, 'dpkg lock held');
  assert.match(await cause.innerText(), /patch_few · optional step patch.*3 failed/s);
  await assertUsable(page, 'optional-overview');
  for (const path of ['workflows', 'instances']) {
    await visit(page, path);
    await see(page, '3 optional steps of patch_few failed');
    await assertUsable(page, `optional-${path}`);
  }
  await link(page, 'See why').click();
  await cause.getByRole('link').first().click();

  await see(page, /^3 instances$/);
  await see(page, /each\[1\]\.patch failed: .*dpkg lock held/);
  await picture(page, 'optional-cases');
});

test('names three failed hosts among 200, and leads to their logs', async (t) => {
  const page = await open(t, await completed('patch_all', { hosts: HOSTS }));

  await see(page.locator('.graph-node.bad'), '3 of 200 failed');
  assert.deepEqual(await note(page).getByRole('link').allInnerTexts(), ['web017', 'web142', 'web188']);
  await picture(page, 'failed-hosts');
  await button(page, 'Show the errors').click();
  await see(page, '200 elements');
  const third = await rows(page, 'Elements').nth(2).innerText();
  assert.match(third, /each\[187\] web188\s+step failed\s+patch .*dpkg lock held\s+\S+\s+[\d.]+ m?s/);
  await page.getByLabel('Search the loop').fill('WEB14');
  await see(page, '10 elements');
  await assertUsable(page, 'elements');
  await link(page, 'patch').click();
  await see(page.locator('.log'), 'dpkg lock held');
});

test('finds a failure in the child workflow of an inner loop, also with hidden data', async (t) => {
  const id = await completed('waves', { groups: [['web001'], ['web016', 'web017']] });
  const { key } = await node.call('POST', 'tokens', { client: 'support', roles: ['viewer'], scope: { hide_data: true } });

  const page = await open(t, id);
  await link(note(page), 'web017').click();
  await see(page.locator('.log'), 'dpkg lock held');

  const hidden = await open(t, `${id}?view=loops`, key);
  await link(note(hidden), 'wave[1]').waitFor();
  assert.doesNotMatch(await hidden.content(), /web017|dpkg/);
});

test('finds an early failure in more elements than the page loads', async (t) => {
  const page = await open(t, await completed('many', { numbers: Array.from({ length: 10_500 }, (_, n) => n) }));

  await link(note(page), '7').waitFor();
  await see(page, 'only the newest 10 000');
  await button(page, 'Show the errors').click();
  await see(page, '10 001 elements');
  assert.ok((await rows(page, 'Elements').count()) < 100);
});

test('unfolds the rounds of a running loop, and tells waiting from working', async (t) => {
  const id = await run('rounds');
  const page = await open(t, `${id}?view=timeline`);
  const row = (name) => rows(page, 'Timeline').filter({ has: link(page, name) });

  await button(page, 'Unfold r').click();
  await button(page, 'Unfold r[13]').click();
  await row('gate').locator('.idle').waitFor();
  assert.equal(await row('gate').locator('.bars .info').count(), 0);
  assert.equal(await row('a').locator('.bars .info').count(), 1);
  await node.call('POST', `instances/${id}/signals`, { name: 'go' });

  await row('r[13]').getByRole('img', { name: 'completed' }).waitFor();
  await row('r[15]').getByRole('img', { name: 'step failed' }).waitFor();
  await button(page, 'Failed first').click();
  await see(rows(page, 'Timeline').nth(1), 'r[15] {"n":15}');
  await button(page, 'Slowest first').click();
  await see(rows(page, 'Timeline').nth(1), /r\[(13|20)\]/);
  await assertUsable(page, 'rounds');
});

test('follows, colours, searches and downloads both outputs of a command', async (t) => {
  const page = await open(t, await run('deploy'));
  const lines = page.getByRole('group', { name: 'Lines' });
  const pass = (gate) => writeFile(join(folder, gate), '');

  await button(page, 'Open the log (3 000 lines)').click();
  await pass('one');
  await see(lines.locator('.ansi-red'), 'one');
  assert.ok(await lines.evaluate((it) => it.scrollTop > 0 && it.scrollHeight - it.scrollTop - it.clientHeight < 2));
  await see(lines.locator('.ansi-green.ansi-bold'), 'OK');
  await picture(page, 'live-log');

  await lines.evaluate((it) => it.scrollTo(0, 0));
  await see(lines, 'OK step 1 Unpacking libexample (1.2.3-4) over (1.2.3-3) <b>x</b>');
  await pass('two');
  await see(page, '3 002 lines');
  assert.equal(await lines.evaluate((it) => it.scrollTop), 0);

  await page.getByLabel('Search the log').fill('ok step 1500 unpacking libexample (');
  await see(page, '1 of 3 002 lines');
  await assertUsable(page, 'log-search');
  await button(lines, '1500').click();
  await see(lines, 'step 1501 ');

  await pass('three');
  await see(page.locator('.page-head'), 'completed');
  await page.reload();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()]);
  const saved = (await readFile(await download.path(), 'utf8')).trimEnd().split('\n');
  assert.equal(saved.length, 3003);
  assert.match(saved[0], /Z info OK step 1 Unpacking/);
  assert.match(saved.at(-1), /Z debug passed three$/);
});
