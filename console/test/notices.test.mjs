import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { addComponents, notices } from '../notices.mjs';

const folder = mkdtempSync(join(tmpdir(), 'distric-notices-'));
after(() => rmSync(folder, { recursive: true }));

function noticesOf(license, file, name = '@scope/inner') {
  const path = `node_modules/outer/node_modules/${name}`;
  mkdirSync(join(folder, path), { recursive: true });
  writeFileSync(join(folder, path, 'package.json'), JSON.stringify({ name, version: '1.0.0', license }));
  writeFileSync(join(folder, path, file), 'Copyright\r\nTerms\r\n');
  return notices('It', folder, ['src/main.ts', `${path}/a.js`, `${path}/lib/b.js`]);
}

test('lists each bundled package once, with its text', () => {
  assert.equal(
    noticesOf('MIT', 'LICENSE'),
    'It contains these npm packages.\n\n== @scope/inner 1.0.0 (MIT)\n\nCopyright\nTerms\n',
  );
});

test('refuses an unknown licence, and a missing text', () => {
  assert.throws(() => noticesOf('SSPL-1.0', 'LICENSE'), /'@scope\/inner' has the unknown licence 'SSPL-1.0'/);
  assert.throws(() => noticesOf(undefined, 'LICENSE'), /unknown licence ''/);
  assert.throws(() => noticesOf('MIT', 'README', 'bare'), /'bare' has no licence file/);
});

test('adds each package to the list of components once', () => {
  const product = { ref: 'jar', dependsOn: [] };
  const sbom = { metadata: { component: { 'bom-ref': 'jar' } }, components: [], dependencies: [product] };

  addComponents(sbom, noticesOf('MIT', 'LICENSE').repeat(2));

  const purl = 'pkg:npm/%40scope/inner@1.0.0';
  assert.deepEqual(
    sbom.components.map((it) => [it.purl, it.licenses]),
    [[purl, [{ license: { id: 'MIT' } }]]],
  );
  assert.deepEqual(product.dependsOn, [purl]);
});
