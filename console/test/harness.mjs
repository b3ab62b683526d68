// Starts a real node and a real browser for the tests of one file.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import axe from 'axe-core';
import { chromium } from 'playwright-core';

export const ROOT = join(import.meta.dirname, '../..');
const JAR = process.env.DISTRIC_JAR ?? join(ROOT, 'verticles/target/distric.jar');
const DEADLINE_MILLIS = 60_000;
const JVM_FLAGS = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xss2m', '-Xmx768m'];
// qa/create-cache writes this file.
const CACHE_FLAGS = existsSync(`${JAR}.options`) ? [`@${JAR}.options`] : [];
const FREE_PORTS = ['--grpc-port', '0', '--tcp-port', '0'];
const BROWSER_FLAGS = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

const tool = (name) => execFileSync(join(ROOT, 'config/tools', name), { encoding: 'utf8' }).trim();

/** Repeats a check until it returns a true value, and returns that value. */
export async function until(what, check) {
  for (const end = Date.now() + DEADLINE_MILLIS; Date.now() < end; await pause(50)) {
    const value = await check();
    if (value) return value;
  }
  assert.fail(`timed out waiting until ${what}`);
}

function requestsTo(url, sender) {
  /** Sends a request to `/api/v1/PATH` as administrator, and returns the text of the answer. */
  async function text(method, path, body, type = 'application/json') {
    const headers = { ...sender, 'Content-Type': type };
    const content = typeof body === 'object' ? JSON.stringify(body) : body;
    const response = await fetch(`${url}api/v1/${path}`, { method, headers, body: content });
    const answer = await response.text();
    assert.ok(response.ok, `${method} ${path}: ${answer}`);
    return answer;
  }
  const call = async (...request) => JSON.parse(await text(...request));
  return {
    text,
    call,
    /** Adds the items of a rule file to the catalog. */
    apply: (source) => call('POST', 'catalog', source, 'text/x-distric'),
    newKey: async (client, ...roles) => (await call('POST', 'tokens', { client, roles })).key,
  };
}

/** Starts a command of the jar, which ends with the tests at the latest. */
export function startJar(command) {
  // A node reads the variables DISTRIC_… as its configuration.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('DISTRIC_')));
  const child = spawn(tool('find-jdk'), [...JVM_FLAGS, ...CACHE_FLAGS, '-jar', JAR, ...command], { env });
  process.on('exit', () => child.kill('SIGKILL'));
  return child;
}

/** Starts `distric dev` with further flags, or with `demo: true` the living demo. */
export async function startNode({ flags = [], demo = false, port = 0, data } = {}) {
  const folder = data ?? (await mkdtemp(join(tmpdir(), 'distric-console-')));
  const command = demo ? ['demo', '--stay'] : ['dev', '--data', folder, ...FREE_PORTS];
  const child = startJar([...command, '--http-port', String(port), ...flags]);
  const exited = once(child, 'exit');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  const [url, keyFile] = await until('the node prints its console and the file of its key', () => {
    assert.equal(child.exitCode, null, output);
    const found = [/console +(http:\S+)\s/.exec(output)?.[1], /key +in (\S+)\s/.exec(output)?.[1]];
    return found.every(Boolean) && found;
  }).catch((error) => {
    child.kill('SIGKILL');
    throw error;
  });
  const key = (await readFile(keyFile, 'utf8')).trim();
  return {
    /** Ends with a slash. */
    url: new URL(url).href,
    key,
    ...requestsTo(new URL(url).href, { 'X-API-Key': key }),
    /** Returns the same functions for requests to a namespace. */
    in: (namespace) => requestsTo(new URL(url).href, { 'X-API-Key': key, Namespace: namespace }),
    /** Kills the node, and returns a function that starts another one with the same data and port. */
    async crash() {
      child.kill('SIGKILL');
      await exited;
      return () => startNode({ flags, port: new URL(url).port, data: folder });
    },
    async stop() {
      child.kill(demo ? 'SIGTERM' : 'SIGKILL');
      await exited;
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** Compiles the task plugin in test/NAME.java, and returns the flags with which a node loads it. */
export async function buildPlugin(name) {
  const jdk = dirname(await realpath(tool('find-jdk')));
  const plugins = join(import.meta.dirname, '../target/plugins');
  const classes = join(import.meta.dirname, '../target/plugin-classes');
  await mkdir(plugins, { recursive: true });
  await mkdir(join(classes, 'META-INF/services'), { recursive: true });
  await writeFile(join(classes, 'META-INF/services/io.distric.task.api.TaskPlugin'), name);
  execFileSync(join(jdk, 'javac'), [
    '-proc:none',
    '-cp',
    JAR,
    '-d',
    classes,
    join(import.meta.dirname, `${name}.java`),
  ]);
  execFileSync(join(jdk, 'jar'), ['--create', '--file', join(plugins, `${name}.jar`), '-C', classes, '.']);
  return ['--set', `execute.pluginsDir=${plugins}`];
}

export function startBrowser() {
  return chromium.launch({ executablePath: tool('find-chromium'), args: BROWSER_FLAGS });
}

/**
 * Opens a URL in a new browser session at the size of a laptop, and logs in if there is a key. The session ends with
 * the test `t`, which fails if a script has thrown an error or violated the content security policy.
 */
export async function openConsole(t, browser, url, key, options = {}) {
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 }, timezoneId: 'UTC', ...options });
  const page = await context.newPage();
  const errors = [];
  page.setDefaultTimeout(DEADLINE_MILLIS);
  page.on('pageerror', (error) => errors.push(error.stack));
  page.on('console', (message) => /Content Security Policy/i.test(message.text()) && errors.push(message.text()));
  t.after(async () => {
    await context.close();
    assert.deepEqual(errors, []);
  });
  await page.goto(url);
  if (key) await logIn(page, key);
  return page;
}

export async function logIn(page, key) {
  await page.getByLabel('Key', { exact: true }).fill(key);
  await button(page, 'Log in').click();
  await page.getByLabel('Key', { exact: true }).waitFor({ state: 'detached' });
}

export const button = (within, name) => within.getByRole('button', { name, exact: true });
export const link = (within, name) => within.getByRole('link', { name, exact: true });

/** Waits until an element with this text is visible. */
export const see = (within, text) => within.getByText(text).first().waitFor();

/** Goes to a page of the console, such as `instances?status=failed`, without loading the console again. */
export const visit = (page, path) => page.evaluate((hash) => (location.hash = hash), `#/${path}`);

const setTheme = (page, theme) => page.evaluate((it) => (document.documentElement.dataset.theme = it), theme);

/** Checks the page with all rules of axe, and its contrasts in the dark theme too. */
export async function assertAccessible(page) {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  for (const [theme, options] of [
    ['dark', { runOnly: ['color-contrast'] }],
    ['light', {}],
  ]) {
    await setTheme(page, theme);
    const { violations } = await page.evaluate((it) => window.axe.run({ ...it, resultTypes: ['violations'] }), options);
    const found = violations.map(({ id, nodes }) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`);
    assert.deepEqual(found, [], `${page.url()} in the ${theme} theme`);
  }
}

/**
 * Takes pictures on request. With CONSOLE_PICTURES=docs, writes those that have a `docs` theme to docs/operate/console-NAME.png.
 * With CONSOLE_PICTURES=FOLDER, writes all of them in both themes to that folder.
 */
export async function picture(page, name, { docs } = {}) {
  const folder = process.env.CONSOLE_PICTURES;
  if (!folder) return;
  for (const theme of folder === 'docs' ? [docs ?? []].flat() : ['dark', 'light']) {
    await setTheme(page, theme);
    const path = folder === 'docs' ? join(ROOT, `docs/operate/console-${name}.png`) : join(folder, `${name}-${theme}.png`);
    await page.screenshot({ path });
  }
  await setTheme(page, 'light');
}
