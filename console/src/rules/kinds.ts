// The kinds of items in the catalog, each with the text from which a new one starts.
import { href } from '../shell/router.ts';

export const KINDS = {
  rule: {
    title: 'Rules',
    template: 'rule large_payment {\n  when amount > 1000\n  emit "large_payment" { amount: amount }\n}\n',
  },
  workflow: {
    title: 'Workflows',
    template:
      'workflow review {\n  input { payment: string }\n  steps {\n    task note: core.echo { text: input.payment }\n  }\n}\n',
  },
  decision: {
    title: 'Decision tables',
    template:
      'decision fee {\n  when { amount: decimal }\n  then { points: int }\n  hit first\n  row < 100 => 0\n  row any => 20\n}\n',
  },
  model: { title: 'Models', template: 'model fraud from "fraud.json" {\n  amount: amount,\n}\n' },
  window: { title: 'Windows', template: 'window per_card { key card  over 1h }\n' },
  table: { title: 'Tables', template: 'table blocked key card live\n' },
  schema: {
    title: 'Messages and schemas',
    template: 'schema Payment match type == "payment" {\n  type: string\n  amount: decimal\n}\n',
  },
  constant: { title: 'Constants', template: 'const LIMIT = 1000\n' },
  list: { title: 'Lists', template: 'list currencies = ["EUR", "USD"]\n' },
  macro: { title: 'Macros', template: 'macro is_round(value) = value % 100 == 0\n' },
  chain: { title: 'Chains', template: 'chain checks {\n  first_rule -> second_rule\n}\n' },
  schedule: { title: 'Schedules', template: 'schedule nightly "0 2 * * *" run review\n' },
  endpoint: { title: 'Endpoints', template: 'endpoint checkout {\n  verify stripe(secret("stripe_hook"))\n}\n' },
  connection: { title: 'Connections', template: 'connection payments {\n  url "https://pay.example/v1"\n}\n' },
};

export const FIRST_RULE = `rule large {
  when amount > 1000
  run review
}

workflow review {
  task note: core.echo { checked: true }
}`;

export const DMN_TEMPLATE = 'decision route from "loan.dmn" {\n}\n';

/** The catalog stores a `message` among the schemas. */
export const MESSAGE_TEMPLATE = KINDS.schema.template.replace('schema', 'message');

export type Kind = keyof typeof KINDS;

export function isKind(word: string | undefined): word is Kind {
  return word !== undefined && Object.hasOwn(KINDS, word);
}

export function itemPath(kind: string, id: string): string[] {
  return kind === 'rule' ? ['rules', id] : ['rules', kind, id];
}

export function itemLink(kind: string, id: string): string {
  return href(itemPath(kind, id));
}

/** Returns the watched folder from which an item comes; undefined if it comes from the API. */
export function folderOf(origin: string): string | undefined {
  return origin.startsWith('folder:') ? origin.slice('folder:'.length) : undefined;
}
