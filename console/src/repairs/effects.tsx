// Shows the effects that a dry run has found, for one instance or summed for many.
import type { Schema } from '../shell/api.ts';
import { href } from '../shell/router.ts';
import { formatCount, formatTime } from '../ui/format.tsx';
import { Icon } from '../ui/icon.tsx';
import { Table, type Column } from '../ui/table.tsx';

/** With a `count`, it stands for the same effect in that many instances. */
export type Effect = Omit<Schema<'MoveEffect'>, 'kind'> & { kind: string; count?: number; examples?: string[] };

const WORDS: Record<string, string> = {
  input: 'an input changes',
  parameters: 'an approved task changes',
  violation: 'the input does not fit',
  key: 'the old business key stays',
  timer: 'a timer changes',
  fire: 'a timer fires at once',
  skip: 'is skipped',
  start: 'starts',
  complete: 'completes',
  fail: 'fails',
  cancel: 'is cancelled',
  undo: 'its undo changes',
  remain: 'its effect stays',
  abandon: 'its effect is abandoned',
  carry: 'a carried value changes',
  missing: 'a value is missing',
  unfit: 'lacks values that later steps read',
  forget: 'forgets its progress',
  reset: 'a carried value begins again',
  doubt: 'is in doubt',
  repeat: 'its effect can happen twice',
  resend: 'is sent again with the same key',
  compensate: 'will be undone',
  keep: 'its instance stays',
  outdated: 'its instance keeps the old input',
  uncounted: 'stands, but one loop has not counted it',
  withheld: 'its signal is not sent again',
  refusal: 'a refusal runs its block, although its effect is possible',
  futile: 'fails again',
  trouble: 'makes the instance a dead letter',
  end: 'the instance ends',
  more: 'further effects are not listed',
};

const EXAMPLES_MAX = 3;

export const needsAcceptance = (effect: Effect) => effect.needs_acceptance === true;

/** Sums the effects of several instances as the node does for a filter: without the numbers of elements and rounds. */
export function summed(all: readonly { workflow_instance_id: string; effects?: readonly Effect[] }[]): Effect[] {
  const found = all.flatMap(({ workflow_instance_id: id, effects = [] }) =>
    effects.map((it) => ({ id, effect: { ...it, step: it.step?.replace(/\[\d+\]/g, ''), from: undefined, to: undefined } })),
  );
  return [...Map.groupBy(found, (it) => JSON.stringify(it.effect)).values()].flatMap((same) => {
    const ids = [...new Set(same.map((it) => it.id))];
    return same.slice(0, 1).map(({ effect }) => ({ ...effect, count: ids.length, examples: ids.slice(0, EXAMPLES_MAX) }));
  });
}

function wordsOf({ kind, certain }: Effect): string {
  const words = WORDS[kind] ?? kind;
  return certain === false ? `may have happened; if so, ${words}` : words;
}

function detailsOf({ kind, detail, from, to }: Effect): string {
  if (kind === 'compensate' && detail) return `by ${detail}`;
  if (kind === 'end' && detail) return `as ${detail}${detail === 'failed' ? ', and is a dead letter' : ''}`;
  if (kind === 'trouble' && detail) return detail.replaceAll('_', ' ');
  return [detail, from && `from ${formatTime(from)}`, to && `to ${formatTime(to)}`].filter(Boolean).join(' ');
}

const isGrave = (effect: Effect) => needsAcceptance(effect) || (effect.kind === 'end' && effect.detail === 'failed');

function Words({ of }: { of: Effect }) {
  if (!isGrave(of)) return <>{wordsOf(of)}</>;
  return (
    <span class="attention toned bad">
      {needsAcceptance(of) && <Icon name="alert" />}
      {wordsOf(of)}
      {needsAcceptance(of) && <span class="unseen"> (needs acceptance)</span>}
    </span>
  );
}

export function Examples({ ids = [] }: { ids: readonly string[] | undefined }) {
  return (
    <span class="labels">
      {ids.map((id, index) => (
        <a key={id} href={href(['instances', id])} target="_blank" aria-label={`Instance ${id}`}>
          #{index + 1}
        </a>
      ))}
    </span>
  );
}

const COLUMNS: Column<Effect>[] = [
  { title: 'Step', width: 160, cell: (it) => it.step },
  { title: 'Effect', width: 230, cell: (it) => <Words of={it} /> },
  { title: 'Details', cell: detailsOf },
];

const SUM_COLUMNS: Column<Effect>[] = [
  ...COLUMNS,
  { title: 'Instances', width: 84, right: true, cell: (it) => formatCount(it.count ?? 1) },
  { title: 'Examples', width: 130, cell: (it) => <Examples ids={it.examples} /> },
];

/** The grave effects come first, because a long table scrolls. */
export function Effects({ of }: { of: readonly Effect[] }) {
  if (of.length === 0) return null;
  const rows = of.toSorted((a, b) => Number(isGrave(b)) - Number(isGrave(a)));
  const columns = of.some((it) => it.count !== undefined) ? SUM_COLUMNS : COLUMNS;
  return <Table wrap label="Effects" columns={columns} rows={rows} rowKey={(it) => of.indexOf(it)} />;
}
