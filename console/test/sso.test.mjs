// Tests single sign-on in the browser, with a real OpenID provider.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp } from 'node:fs/promises';
import { createServer } from 'node:net';
import { basename, join } from 'node:path';
import { test } from 'node:test';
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

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

/** Starts the provider of the node's tests, and returns its issuer. */
async function startProvider(t, consoleUrl) {
  const cwd = join(import.meta.dirname, '../target/provider');
  const source = join(import.meta.dirname, '../../qa/system/src/test/node/provider');
  await cp(source, cwd, { recursive: true, filter: (path) => basename(path) !== 'node_modules' });
  execFileSync('npm', ['ci', '--omit=dev', '--ignore-scripts', '--no-audit', '--loglevel', 'error'], { cwd });
  const provider = spawn(process.execPath, ['provider.js', '--callback', `${consoleUrl}sso-callback`], { cwd });
  t.after(() => provider.kill());
  let output = '';
  provider.stdout.on('data', (text) => (output += text));
  return until('the provider is ready', () => /ready (\S+)\n/.exec(output)?.[1]);
}

/** Starts a node with a provider, and opens the inbox. `roles` is the value of `oidc.roles`. */
async function openInbox(t, roles) {
  const port = await freePort();
  const url = `http://127.0.0.1:${port}/`;
  const settings = [
    `console.url=${url}`,
    `oidc.issuer=${await startProvider(t, url)}`,
    'oidc.clientId=console',
    'oidc.clientSecret=secret-of-the-console',
    `oidc.roles=${roles}`,
  ];
  const node = await startNode({ port, flags: settings.flatMap((it) => ['--set', it]) });
  t.after(() => node.stop());
  const browser = await startBrowser();
  t.after(() => browser.close());
  const page = await openConsole(t, browser, `${url}#/inbox`);
  return { node, url, page, signOn: page.getByRole('link', { name: /^Log in with/ }) };
}

test('logs in a person who has roles only outside default', async (t) => {
  const { node, url, page, signOn } = await openInbox(t, 'fraud/viewer=staff,pay/viewer=staff');
  for (const name of ['fraud', 'pay', 'other']) await node.call('POST', 'namespaces', { name });

  await signOn.click();
  await button(page, 'maria').click();

  await page.waitForURL(`${url}#/@fraud/inbox`);
  await see(page.getByRole('banner'), 'Maria López');
  assert.deepEqual(await page.getByLabel('Namespace').getByRole('option').allInnerTexts(), ['fraud', 'pay']);
});

test('opens the approval of a link into a namespace after the sign-on', async (t) => {
  const { node, url, page, signOn } = await openInbox(t, 'pay/viewer=staff,pay/client=staff,pay/finance=staff');
  await node.call('POST', 'namespaces', { name: 'pay' });
  await node.in('pay').apply(`workflow bill {
    foreach lines: line in [4711, 4712] with { parallel: 2 } {
      wait review: approval("approved") with { roles: ["finance"], show: { line: line } }
    }
  }`);
  const [id] = (await node.in('pay').call('POST', 'workflows/bill/run', {})).instances;
  await page.goto('about:blank');
  await page.goto(`${url}#/@pay/inbox/${id}/review?show.line=4712`);

  await signOn.click();
  await button(page, 'maria').click();

  await see(page.getByRole('group', { name: 'To decide' }), '4712');
});

test('shows why a sign-on has failed, and returns to the page after a successful one', async (t) => {
  const { node, url, page, signOn } = await openInbox(t, 'viewer=staff,client=accounting,finance=accounting');

  await signOn.click();
  await button(page, 'cancel').click();
  await page.getByRole('alert').waitFor();
  await assertAccessible(page);
  await picture(page, 'sso');
  await signOn.click();
  await button(page, 'maria').click();

  await see(page, 'Nothing waits for you');
  await see(page.getByRole('banner'), 'Maria López');
  await link(page, 'Keys').waitFor({ state: 'detached' });

  await node.apply('workflow pay { wait ok: signal("approved") with { roles: ["finance"] } }');
  const [id] = (await node.call('POST', 'workflows/pay/run', {})).instances;
  const { token } = await (await page.request.get(`${url}login`)).json();
  const answer = { headers: { Authorization: `Bearer ${token}` }, data: { name: 'approved' } };
  await page.request.post(`${url}api/v1/instances/${id}/signals`, answer);
  await until('the answer has a name', async () => (await node.call('GET', `instances/${id}`)).tasks[0].answered_by);
  await visit(page, `instances/${id}?step=ok`);
  await see(page.getByRole('complementary', { name: 'Step ok' }), /Maria López [0-9a-f]{8}/);
});
