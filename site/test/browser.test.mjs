// Tests the site that scripts/site has built, in a browser and from file://.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import axe from 'axe-core';
import { chromium } from 'playwright-core';

const SITE = new URL('../../target/site/', import.meta.url);
const PHONE = { width: 375, height: 700 };
const SMALL_LAPTOP = { width: 1280, height: 720 };
const LAPTOP = { width: 1366, height: 768 };

const addresses = readdirSync(SITE, { recursive: true }).filter((path) => path.endsWith('.html'));
const source = (address) => readFileSync(new URL(address, SITE), 'utf8');
let browser;

before(async () => {
  const find = fileURLToPath(new URL('../../config/tools/find-chromium', import.meta.url));
  const executablePath = execFileSync(find, { encoding: 'utf8' }).trim();
  browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] });
});
after(() => browser.close());

/** Opens a page without a network. The test `t` fails if a script throws an error or a file cannot be loaded. */
async function open(t, address, options) {
  const context = await browser.newContext({ offline: true, viewport: LAPTOP, ...options });
  const page = await context.newPage();
  const errors = [];
  page.setDefaultTimeout(60_000);
  page.on('pageerror', (error) => errors.push(`${page.url()}: ${error.message}`));
  page.on('requestfailed', (request) => {
    // A browser aborts what it still loads, such as the icon, when it leaves a page.
    const { errorText } = request.failure();
    if (errorText !== 'net::ERR_ABORTED') errors.push(`${request.url()} cannot be loaded: ${errorText}`);
  });
  t.after(async () => {
    await context.close();
    assert.deepEqual(errors, []);
  });
  await page.goto(new URL(address, SITE).href);
  return page;
}

test('has each file that a page names', () => {
  const named = (address) =>
    [...source(address).matchAll(/<\w+ [^<>]*?(?:href|src)="([^"#:]+)["#]/g)].map(([, link]) =>
      fileURLToPath(new URL(link, new URL(address, SITE))),
    );
  const files = [...new Set(addresses.flatMap(named))];
  assert.ok(files.length > addresses.length);
  assert.deepEqual(
    files.filter((file) => !existsSync(file)),
    [],
  );
});

test('draws each picture', async (t) => {
  const page = await open(t, 'index.html', { viewport: PHONE });
  for (const address of addresses.filter((it) => source(it).includes('<pre class="mermaid"'))) {
    await page.goto(new URL(address, SITE).href);
    await page.locator('html[data-pictures]').waitFor();
    const drawn = await page.locator('pre.mermaid > svg').count();
    assert.equal(drawn, await page.locator('pre.mermaid').count(), `a picture of ${address} is not drawn`);
  }
});

test('shows the examples of the README and the manual without a scroll bar', async (t) => {
  const page = await open(t, 'index.html', { viewport: SMALL_LAPTOP });
  // All pages of the reference wrap their examples in the same way, so one stands for them.
  const manual = addresses.filter((it) => /^index\.html|^docs\/(?!reference\/|internals\/)|^docs\/reference\/tasks\./.test(it));
  const scrolled = [];
  for (const address of manual.filter((it) => source(it).includes('<figure'))) {
    await page.goto(new URL(address, SITE).href);
    const areCut = await page.locator('figure pre').evaluateAll((all) => all.map((it) => it.scrollWidth > it.clientWidth));
    if (areCut.includes(true)) scrolled.push(address);
  }
  assert.deepEqual(scrolled, []);
});

test('finds a section by a question, by a name and in spite of a typing error', async (t) => {
  const page = await open(t, 'docs/index.html');
  const first = page.locator('#results a').first();
  await page.keyboard.press('/');
  for (const [query, expected] of [
    ['How do I restore my backups?', /restor/i],
    ['compensaton', /compensat/i],
    ['DC-7005', /Demo has lost messages/],
  ]) {
    await page.getByRole('searchbox').fill(query);
    assert.match(await first.innerText(), expected);
  }
  const target = await first.getAttribute('href');
  await page.keyboard.press('Enter');
  await page.waitForURL(target);
});

test('fits a phone, and opens the navigation there', async (t) => {
  const page = await open(t, 'docs/index.html', { viewport: PHONE });
  const navigation = page.getByRole('navigation', { name: 'Manual' });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.width);
  assert.equal(await navigation.isVisible(), false);
  await page.getByRole('button', { name: 'Menu' }).click();
  await navigation.locator('summary').first().click();
  await navigation.locator('details[open] a').first().click();
  await page.locator('details [aria-current]').waitFor({ state: 'attached' });
});

test('is accessible in light and dark colours', async (t) => {
  const page = await open(t, 'index.html');
  await page.evaluate(axe.source);
  for (const colorScheme of ['light', 'dark']) {
    await page.emulateMedia({ colorScheme });
    const { violations } = await page.evaluate(() => axe.run({ runOnly: ['wcag2a', 'wcag2aa'], preload: false }));
    assert.deepEqual(
      violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`),
      [],
    );
  }
});
