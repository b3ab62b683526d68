// Tests the functions that shorten messages, errors and periods, without a browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { build } from 'esbuild';

const contents = ['decisions/fields', 'counts/scale', 'graph/chart'].map((it) => `export * from '../src/${it}.ts';`).join('');
const { outputFiles } = await build({ stdin: { contents, resolveDir: import.meta.dirname }, bundle: true, format: 'esm', write: false });
const bundle = `data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`;
const { automaticLength, mainFields, outcomeOf, readPreview, shortError } = await import(bundle);

test('takes only a leading field or the only field as the outcome', () => {
  const outcome = (reply) => outcomeOf(mainFields(reply))?.text;

  assert.equal(outcome({ kyc: 'passed', decision: 'manual_review_required' }), 'manual_review_required');
  assert.equal(outcome({ verdict: 'allow' }), 'allow');
  for (const reply of [{ kyc: 'ok', approved: false }, { price: 12, currency: 'EUR' }, { result: 0, status: 'ok' }, {}]) {
    assert.equal(outcome(reply), undefined);
  }
});

test('marks cut values and omitted fields', () => {
  const texts = (preview) => mainFields(readPreview(preview), preview.endsWith('…')).map((it) => it.text);
  const numbered = (length) => JSON.stringify({ ...Array(length).fill(7) });

  assert.deepEqual(texts('{"a":[1,2,3…'), ['[1,2,…', '…']);
  assert.deepEqual(texts('{"a":[{"b":1,"c…'), ['[{"b":1,…', '…']);
  assert.deepEqual(texts('{"a":[1,2],"b…'), ['[1,2]', '…']);
  assert.deepEqual(texts(numbered(12)).slice(11), ['7']);
  assert.deepEqual(texts(numbered(13)).slice(11), ['7', '…']);
});

test('keeps the first clause of a long error', () => {
  assert.equal(shortError('answered 503: busy'), 'answered 503: busy');
  assert.equal(shortError(`answered 503: ${'x'.repeat(130)}`), 'answered 503 …');
  assert.equal(shortError('x'.repeat(131)), `${'x'.repeat(128)} …`);
});

test('covers the first count at each second of the clock of the node', () => {
  for (let second = 0; second < 60; second++) {
    for (let passed = 0; passed < 180; passed++) {
      const spare = automaticLength(5, passed * 1000) - 5 - Math.floor((second + passed) / 60);
      assert.ok(spare >= 0 && spare <= 2, `${spare} spare minutes, ${passed} s after second ${second}`);
    }
  }
});
