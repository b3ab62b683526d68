// Shows the effects that the dry run of a move, a retry or a restart has found.
import { EFFECTS } from '../bulk/words.ts';
import type { Schema } from '../shell/api.ts';
import { formatTime } from '../ui/format.tsx';
import { Table, type Column } from '../ui/table.tsx';

type Effect = Schema<'MoveEffect'>;

function detailsOf({ detail, from, to }: Effect): string {
  return [detail, from && `from ${formatTime(from)}`, to && `to ${formatTime(to)}`].filter(Boolean).join(' ');
}

const COLUMNS: Column<Effect>[] = [
  { title: 'Step', width: 170, cell: (it) => it.step },
  { title: 'Effect', width: 190, cell: (it) => EFFECTS[it.kind] ?? it.kind },
  { title: 'Details', cell: detailsOf },
];

/** `none` is the text for a dry run without effects. */
export function DryRunEffects({ of = [], none }: { of: readonly Effect[] | undefined; none?: string }) {
  if (of.length === 0) return none ? <p class="callout neutral">{none}</p> : null;
  return (
    <div class="bulk">
      <Table label="Effects" columns={COLUMNS} rows={of} rowKey={(it) => of.indexOf(it)} />
    </div>
  );
}
