// Searches the manual for the words that users of other products know.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import MiniSearch from 'minisearch';
import { find, INDEX_OPTIONS } from '../browser/ranking.js';
import { readPages } from '../src/pages.mjs';
import { searchIndex } from '../src/search-index.mjs';

const ROOT = new URL('../../', import.meta.url);
const RESULTS_READ = 3;

/** Each query, and the guide that answers it. */
const GUIDES = {
  throughput: 'operate/sizing',
  scalability: 'operate/sizing',
  RPO: 'operate/backups',
  SDK: 'connect/workers',
  'load shedding': 'operate/overload',
  'tumbling window': 'rules/windows',
  'data directory': 'reference/nodes',
  iteration: 'workflows/loops',
  orchestration: 'workflows/workflows',
  semaphore: 'workflows/starts',
  GDPR: 'operate/erasure',
  'right to be forgotten': 'operate/erasure',
  'exactly once': 'workflows/running-tasks',
  'human task': 'workflows/approvals',
  saga: 'workflows/undo',
  cron: 'workflows/schedules',
  'rate limit': 'workflows/running-tasks',
  'multi-tenancy': 'operate/namespaces',
  'blue-green': 'operate/moves',
  'canary release': 'rules/safe-changes',
  'durable execution': 'workflows/workflows',
  'durable timer': 'workflows/signals',
  'message correlation': 'workflows/signals',
  'fan-out': 'workflows/loops',
  debounce: 'workflows/starts',
  'dead letter queue': 'operate/failures',
  'circuit breaker': 'operate/pauses',
  RBAC: 'operate/access',
  'disaster recovery': 'operate/backups',
  'four eyes': 'rules/reviews',
  'task queue routing': 'workflows/fleet',
  'non-retryable error': 'workflows/running-tasks',
  'signal with start': 'workflows/signals',
  'time skipping test': 'reference/test-nodes',
  'with-items concurrency': 'workflows/loops',
  'key value store': 'rules/live-tables',
  'interval timer trigger': 'workflows/schedules',
  'rerun execution': 'operate/failures',
  'runbook automation': 'workflows/fleet',
  'external task': 'start/from-camunda',
  'process variables': 'start/from-camunda',
  'action alias': 'start/from-stackstorm',
  'node filter': 'start/from-stackstorm',
  'local activity': 'start/from-temporal',
};

const documents = readdirSync(new URL('docs/', ROOT), { recursive: true }).filter((path) => path.endsWith('.md'));
const paths = ['README.md', ...documents.map((path) => `docs/${path}`)].sort();
const { pages } = readPages({ paths, read: (path) => readFileSync(new URL(path, ROOT), 'utf8') });
const index = MiniSearch.loadJSON(searchIndex(pages), INDEX_OPTIONS);

for (const [query, guide] of Object.entries(GUIDES)) {
  test(`finds ${guide} for "${query}"`, () => {
    const first = find(index, query)
      .slice(0, RESULTS_READ)
      .map(({ address }) => address);
    assert.ok(first.includes(`docs/${guide}.html`), `the first results are: ${first.join(', ')}`);
  });
}
